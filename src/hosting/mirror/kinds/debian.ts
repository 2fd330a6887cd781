/**
 * "dists/…" and "pool/…" of Debian's main or security archive, unchanged, so that apt can check Debian's signature. The
 * mirror follows the hashes from InRelease through the lists to each package.
 */
import { readFile } from "node:fs/promises";
import { decompress } from "../../../image/builder/formats/compression";
import { ARCHITECTURE, SUITE } from "../../../image/builder/pins/debian";
import { isMissing, notMirrored } from "../../../sandbox/internet/mirror/mirror";
import { DrydockError } from "../../../shared/errors";
import { noSuchFile, textContent, type Resolver, type Source } from "../source";

export function debian(source: Source): Resolver {
    const { client } = source;
    /** A package's path does not say which suite lists it: those that apt has asked for are searched, the latest first. */
    const suites = new Set([client.kind === "debian-security" ? `dists/${SUITE}-security` : `dists/${SUITE}`]);

    const release = (suite: string) =>
        source.changing(`${suite}/InRelease`, async () => {
            const { body } = await client.get(`${suite}/InRelease`);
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
        source.fixed(sha256, () => source.verified(path, "sha256", sha256));

    /** A file with a line "<path> <sha256>" for each package; undefined if the suite has no such list. */
    const packagesOf = async (suite: string, component: string, port: string): Promise<string | undefined> => {
        const hashes = await hashesOf(suite);
        // xz first: it is the one that apt has fetched
        for (const packing of ["xz", "gz"]) {
            const name = `${component}/binary-${port}/Packages.${packing}`;
            const sha256 = hashes.get(name);
            if (!sha256) continue;
            const table = await unlessMissing(
                source.fixed(`packages ${sha256}`, async () =>
                    textContent(await tableOf(await byHash(`${suite}/${name}`, sha256))),
                ),
            );
            if (table) return table;
        }
        return undefined;
    };

    return async path => {
        if (!/^[\w.+~/-]+$/.test(path)) throw noSuchFile();
        const [, suite, name] = /^(dists\/[a-z-]+)\/(.+)$/.exec(path) ?? [];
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
        const component = /^pool\/(?:updates\/)?([a-z-]+)\/.+\.deb$/.exec(path)?.[1];
        if (!component) throw noSuchFile();
        // a package for "all" is in the list of each architecture
        const port = path.endsWith("_i386.deb") ? "i386" : ARCHITECTURE;
        return source.fixed(path, async () => {
            for (const one of [...suites].reverse()) {
                const table = await unlessMissing(packagesOf(one, component, port));
                const lines = table === undefined ? Buffer.alloc(0) : await readFile(table);
                const at = lines.indexOf(`\n${path} `);
                const start = at + path.length + 2;
                if (at >= 0) return source.verified(path, "sha256", lines.toString("ascii", start, start + 64));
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

const unusable = (cause?: unknown): DrydockError =>
    new DrydockError(
        "mirror.unreadable",
        "The upstream's list of Debian's packages is damaged, or too large to be genuine.",
        "Whoever runs the server must check its Debian mirror.",
        { cause },
    );

/** A list has over 50 MB, so only one stanza at a time becomes a string. */
async function tableOf(file: string): Promise<string> {
    const list = await decompress(await readFile(file), MAX_LIST_BYTES).catch((thrown: unknown) => {
        throw unusable(thrown);
    });
    const lines: string[] = [];
    for (let start = 0; start < list.length;) {
        const blank = list.indexOf("\n\n", start);
        const end = blank < 0 ? list.length : blank;
        if (end - start > MAX_STANZA_BYTES) throw unusable();
        const stanza = list.toString("latin1", start, end);
        const [path, sha256] = [/^Filename: (\S+)$/m, /^SHA256: (\S+)$/m].map(field => field.exec(stanza)?.[1]);
        if (path && sha256) lines.push(`\n${path} ${sha256}`);
        start = end + 2;
    }
    return lines.join("");
}
