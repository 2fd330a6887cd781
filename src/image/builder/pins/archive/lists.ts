/** The signed lists of a suite, without apt or gpg. They are kept in the pool, by their hashes. */
import { constants, copyFile, mkdtemp, readFile, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";
import { DrydockError, messageOf } from "../../../../shared/errors";
import { decompress } from "../../formats/compression";
import { readDeb } from "../../formats/deb-file";
import type { ArchiveFile, SuiteLists } from "../debian";
import { unreachableAdvice } from "./download-error";
import { parseFileLine } from "./pinned-files";
import { Pool, type PoolContext } from "./pool";
import { FINGERPRINTS, verifyRelease } from "./signature";
import { fieldOf, parsePackages, parseSources } from "./stanzas";
import { withoutCredentials, type Failure } from "./transport";

export interface ListsContext extends Omit<PoolContext, "isMirror"> {
    fingerprints?: readonly string[];
}

const SOURCES = "main/source/Sources";
const KEYRING = "debian-archive-keyring";

/** These files are read before their signature can be checked. Debian's lists expand to 57 MB. */
const MAX_LIST_BYTES = 256 << 20;
/** For InRelease and the keyring's package, which have less than 1 MB. */
const MAX_SMALL_FILE_BYTES = 16 << 20;

/**
 * Uses the first mirror whose lists carry Debian's signature. Rejects with "image.no-mirror", or with the first
 * mirror's "image.mirror-unreachable", "image.download-damaged" or "image.unknown-signature".
 */
export async function openLists(suite: string, architecture: string, context: ListsContext): Promise<SuiteLists> {
    const failures: DrydockError[] = [];
    for (const mirror of await context.mirrors()) {
        try {
            return await openMirror(mirror, suite, architecture, context);
        } catch (thrown) {
            if (!(thrown instanceof DrydockError)) throw thrown;
            failures.push(thrown);
        }
    }
    const [first] = failures as [DrydockError];
    throw new DrydockError(first.code, failures.map(failure => failure.message).join("\n"), first.advice);
}

/** The text of the suite's InRelease file, not verified. */
export async function fetchRelease(mirror: string, suite: string, context: ListsContext): Promise<string | Failure> {
    const { transport, log, signal } = context;
    const folder = await mkdtemp(join(tmpdir(), "drydock-release-"));
    try {
        const transfer = { path: `dists/${suite}/InRelease`, to: join(folder, "InRelease") };
        const failures = await transport(mirror, [transfer], { log, signal });
        const failure = failures.get(transfer.path);
        if (failure) return failure;
        if ((await stat(transfer.to)).size > MAX_SMALL_FILE_BYTES)
            return { kind: "damaged", reason: "its InRelease is too large" };
        return await readFile(transfer.to, "utf8");
    } finally {
        await rm(folder, { recursive: true, force: true });
    }
}

async function openMirror(
    mirror: string,
    suite: string,
    architecture: string,
    context: ListsContext,
): Promise<SuiteLists> {
    const shown = withoutCredentials(mirror);
    const noList = (why: string) =>
        new DrydockError(
            "image.mirror-unreachable",
            `The Debian mirror ${shown} did not provide a package list for ${suite}: ${why}`,
            unreachableAdvice(context.log),
        );
    // a file that the mirror's own lists name is not a replaced version when it is missing
    const ofMirror: PoolContext = { ...context, mirrors: async () => [mirror], isMirror: async () => false };
    const pool = new Pool(ofMirror);
    function listIn(release: string, name: string): ArchiveFile {
        const listed = (fieldOf(release, "SHA256")?.split("\n") ?? []).map(parseFileLine);
        const file = [".xz", ".gz", ""].flatMap(ending => listed.filter(({ path }) => path === name + ending))[0];
        if (!file || !/^[0-9a-f]{64}$/.test(file.sha256)) throw noList(`its InRelease does not name ${name}`);
        return { ...file, path: `dists/${suite}/${file.path}` };
    }
    async function download(file: ArchiveFile, maxBytes: number): Promise<string> {
        if (file.bytes > maxBytes) throw noList(`its ${posix.basename(file.path)} is too large`);
        return (await pool.get([file]))[0]!;
    }
    async function read(file: ArchiveFile): Promise<string> {
        const compressed = await readFile(await download(file, MAX_LIST_BYTES));
        try {
            return (await decompress(compressed, MAX_LIST_BYTES)).toString();
        } catch (thrown) {
            throw noList(`its ${posix.basename(file.path)} cannot be read. ${messageOf(thrown)}`);
        }
    }

    const inRelease = await fetchRelease(mirror, suite, context);
    if (typeof inRelease !== "string") throw noList(inRelease.reason);
    // The keys are in a package of the suite itself. Nothing is trusted yet, so only the pinned ones are taken from it.
    const packageList = `main/binary-${architecture}/Packages`;
    const claimed = listIn(inRelease, packageList);
    const packages = parsePackages(await read(claimed));
    const keyring = packages.get(KEYRING)?.file;
    const keys =
        keyring &&
        /^[0-9a-f]{64}$/.test(keyring.sha256) &&
        (await keysIn(await download(keyring, MAX_SMALL_FILE_BYTES)));
    const verified = keys && (await verifyRelease(inRelease, keys, context.fingerprints ?? FINGERPRINTS));
    if (!verified || fieldOf(verified, "Codename") !== suite || listIn(verified, packageList).sha256 !== claimed.sha256)
        throw new DrydockError(
            "image.unknown-signature",
            `The package list at ${shown} is not one that Debian has signed for ${suite}.`,
            "Set another mirror with DRYDOCK_DEBIAN_MIRROR.",
        );

    let sources: Promise<string> | undefined;
    return {
        packages,
        sources: async name => parseSources(await (sources ??= read(listIn(verified, SOURCES))), name),
        async fetch(files, folder) {
            const work = join(folder, ".download");
            for (const [at, path] of (await new Pool(ofMirror, work).get(files)).entries())
                await copyFile(path, join(folder, posix.basename(files[at]!.path)), constants.COPYFILE_FICLONE);
            await rm(work, { recursive: true, force: true });
        },
    };
}

/** The keyring that ends in .gpg is a link to the one that ends in .pgp. */
async function keysIn(deb: string): Promise<Buffer | undefined> {
    for (const { path, node } of (await readDeb(deb, MAX_SMALL_FILE_BYTES)).entries)
        if (node.kind === "file" && path.startsWith(`/usr/share/keyrings/${KEYRING}.`)) return node.data;
    return undefined;
}
