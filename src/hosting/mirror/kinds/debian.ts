/**
 * "debian/…" and "debian-security/…": Debian's archive, unchanged, so that apt can check Debian's signature. The mirror
 * follows the hashes from InRelease through the lists to each package.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createReadStream } from "node:fs";
import { readFile } from "node:fs/promises";
import { pipeline } from "node:stream";
import { createGunzip } from "node:zlib";
import { DrydockError } from "../../../shared/errors";
import { ARCHITECTURE, SUITE } from "../../../image/builder/pins/debian";
import { isMissing, notMirrored } from "../../../sandbox/internet/mirror/mirror";
import { noSuchFile, textContent, type Resolver, type Source } from "../source";

export function debian(source: Source): Resolver {
    const { client } = source;
    /** A package's path does not say which suite lists it: those that apt has asked for are searched, the latest first. */
    const suites = new Set([`debian-security/dists/${SUITE}-security`, `debian/dists/${SUITE}`]);

    /** The security archive lies beside the main one. */
    const addressOf = (path: string) => client.upstream.url.slice(0, -1) + path.slice("debian".length);

    const release = (suite: string) =>
        source.changing(`${suite}/InRelease`, async () => {
            const { body } = await client.get(addressOf(`${suite}/InRelease`));
            const check = async (file: string) => {
                if (!/^Origin: Debian( Backports)?$/m.test(await readFile(file, "utf8")))
                    throw notMirrored("The mirror serves only Debian's own archive, and its upstream is another.");
            };
            return { body, check };
        });

    /** By path below the suite. */
    const hashesOf = async (suite: string): Promise<Map<string, string>> => {
        const lines = (await readFile(await release(suite), "utf8")).matchAll(/^ ([0-9a-f]{64}) +\d+ (\S+)$/gm);
        return new Map([...lines].map(([, sha256, name]) => [name!, sha256!]));
    };

    const byHash = (path: string, sha256: string) =>
        source.fixed(sha256, () => source.verified(addressOf(path), "sha256", sha256));

    /** A file with a line "<path> <sha256>" for each package; undefined if the suite has no such list. */
    const packagesOf = async (suite: string, component: string, port: string): Promise<string | undefined> => {
        const hashes = await hashesOf(suite);
        // gzip first: xz needs a program
        for (const packing of ["gz", "xz"]) {
            const name = `${component}/binary-${port}/Packages.${packing}`;
            const sha256 = hashes.get(name);
            if (!sha256) continue;
            const table = await unlessMissing(
                source.fixed(`packages ${sha256}`, async () => {
                    const list = await byHash(`${suite}/${name}`, sha256);
                    const text = packing === "gz" ? gunzip(list) : unxz(list);
                    return textContent(await tableOf(text));
                }),
            );
            if (table) return table;
        }
        return undefined;
    };

    return async path => {
        if (!/^[\w.+~/-]+$/.test(path)) throw noSuchFile();
        const [, suite, name] = /^(debian(?:-security)?\/dists\/[a-z-]+)\/(.+)$/.exec(path) ?? [];
        if (suite && name === "InRelease") {
            const file = await release(suite);
            suites.delete(suite);
            suites.add(suite);
            return file;
        }
        if (suite && name) {
            const hashes = await hashesOf(suite);
            const sha256 = /\/by-hash\/SHA256\/([0-9a-f]{64})$/.exec(name)?.[1] ?? hashes.get(name);
            if (!sha256) throw noSuchFile();
            return byHash(path, sha256);
        }
        const [, archive, file, component] =
            /^(debian(?:-security)?)\/(pool\/(?:updates\/)?([a-z-]+)\/.+\.deb)$/.exec(path) ?? [];
        if (!file || !component) throw noSuchFile();
        // a package for "all" is in the list of each architecture
        const port = file.endsWith("_i386.deb") ? "i386" : ARCHITECTURE;
        return source.fixed(path, async () => {
            for (const one of [...suites].reverse().filter(one => one.startsWith(`${archive}/`))) {
                const table = await unlessMissing(packagesOf(one, component, port));
                const lines = table === undefined ? Buffer.alloc(0) : await readFile(table);
                const at = lines.indexOf(`\n${file} `);
                const start = at + file.length + 2;
                if (at >= 0)
                    return source.verified(addressOf(path), "sha256", lines.toString("ascii", start, start + 64));
            }
            throw notMirrored(`No list of Debian for ${port} has this file. Run apt-get update.`);
        });
    };
}

const unlessMissing = <T>(work: Promise<T>): Promise<T | undefined> =>
    work.catch((thrown: unknown) => {
        if (isMissing(thrown)) return undefined;
        throw thrown;
    });

/** Of a decompressed list, and of one of its stanzas. The mirror does not check their signature, so they may be anything. */
const MAX_LIST_BYTES = 256 << 20;
const MAX_STANZA_BYTES = 1 << 20;

/** The list has over 50 MB, so it is read in pieces. */
async function tableOf(packages: AsyncIterable<Buffer>): Promise<string> {
    const pieces: Buffer[] = [];
    const add = (stanzas: string[]) => {
        const field = (stanza: string, pattern: RegExp) => pattern.exec(stanza)?.[1] ?? "";
        const lines = stanzas
            .filter(one => one.includes("Filename: "))
            .map(one => `\n${field(one, /^Filename: (\S+)$/m)} ${field(one, /^SHA256: (\S+)$/m)}`);
        pieces.push(Buffer.from(lines.join("")));
    };
    let [rest, bytes] = ["", 0];
    for await (const chunk of packages) {
        const stanzas = (rest + chunk.toString("latin1")).split("\n\n");
        rest = stanzas.pop()!;
        bytes += chunk.length;
        if (bytes > MAX_LIST_BYTES || rest.length > MAX_STANZA_BYTES)
            throw new DrydockError(
                "mirror.unreadable",
                "The upstream's list of Debian's packages is too large to be genuine.",
                "Whoever runs the server must check its Debian mirror.",
            );
        add(stanzas);
    }
    add([rest]);
    return Buffer.concat(pieces).toString();
}

/** Unlike `pipe`, this closes the file when the reader stops early. An error reaches the reader through the stream. */
const gunzip = (file: string): AsyncIterable<Buffer> =>
    pipeline(createReadStream(file), createGunzip(), () => undefined);

async function* unxz(file: string): AsyncGenerator<Buffer> {
    const xz = spawn("xz", ["--decompress", "--stdout", file], { stdio: ["ignore", "pipe", "ignore"] });
    const ended = once(xz, "close").catch((thrown: unknown) => [thrown]);
    yield* xz.stdout as AsyncIterable<Buffer>;
    const [status] = (await ended) as unknown[];
    if (status !== 0)
        throw new DrydockError(
            "mirror.no-xz",
            "The mirror could not unpack a list of Debian's packages.",
            "Whoever runs the server must install xz.",
            { cause: status },
        );
}
