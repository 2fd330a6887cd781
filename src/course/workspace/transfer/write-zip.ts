/** The workspace as a zip. */
import { Zip, ZipDeflate, ZipPassThrough } from "fflate";
import type { Bytes } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import { inParallel } from "../../../shared/async/parallel";
import { msg, sentences } from "../../../shared/i18n/message";
import type { Listing } from "../workspace";
import { folderAmong, GENERATED, largest, totalSize } from "./incoming";

/** Compose names containers, networks and volumes after the folder, so it is called as in the guest. */
const TOP = "workspace";

/** The zip is built in the page's memory, beside the machine's. `entries`: files and folders. */
export const DOWNLOAD_LIMITS = { bytes: 100 << 20, entries: 10_000 };

/** Only an entry that is marked as made on Unix has a mode. */
const UNIX = 3;

/** Reads under way at once: each waits for the guest. */
const READS = 4;

export interface WorkspaceZip {
    file: File;
    /** How many it holds. */
    files: number;
    /** Names of the folders that were left out: "node_modules". */
    leftOut: string[];
    /** Paths of links and special files, whose content the agent does not report, and of files that were gone. */
    skipped: string[];
}

/** Rejects with "transfer.empty", "transfer.too-many" and "transfer.too-large". */
export async function writeZip(
    listing: Listing,
    onProgress: (done: number, total: number) => void,
): Promise<WorkspaceZip> {
    const leftOut = new Set(listing.entries.flatMap(entry => folderAmong(GENERATED, entry) ?? []));
    const entries = listing.entries.filter(entry => !folderAmong(GENERATED, entry));
    const files = entries.filter(({ kind }) => kind === "file");
    requireLimits(entries, files);
    const skipped = entries.filter(({ kind }) => kind === "link" || kind === "other").map(({ path }) => path);

    const pieces: Bytes[] = [];
    const zip = new Zip((error, piece) => {
        if (error) throw error;
        pieces.push(piece as Bytes);
    });
    const put = (entry: ZipPassThrough | ZipDeflate, mode: number, bytes: Uint8Array) => {
        entry.os = UNIX;
        entry.attrs = mode * 2 ** 16;
        zip.add(entry);
        entry.push(bytes, true);
    };
    put(new ZipPassThrough(`${TOP}/`), 0o040755, new Uint8Array());
    for (const { path, kind, mode } of entries)
        if (kind === "folder") put(new ZipPassThrough(`${TOP}/${path}/`), 0o040000 | (mode & 0o777), new Uint8Array());
    let done = 0;
    await inParallel(READS, files, async ({ path, mode }) => {
        try {
            const bytes = await listing.read(path, DOWNLOAD_LIMITS.bytes);
            put(new ZipDeflate(`${TOP}/${path}`), 0o100000 | (mode & 0o777), bytes);
            onProgress(++done, files.length);
        } catch (thrown) {
            if (!(thrown instanceof DrydockError) || thrown.code !== "agent.not-found") throw thrown;
            skipped.push(path); // a running program has removed it since
        }
    });
    zip.end();
    const file = new File(pieces, `${TOP}.zip`, { type: "application/zip" });
    return { file, files: done, leftOut: [...leftOut].sort(), skipped };
}

function requireLimits(entries: Listing["entries"], files: Listing["entries"]): void {
    const advice = msg("Move what you do not need out of {folder}, and try again.", { folder: `/${TOP}` });
    if (entries.length === 0)
        throw new DrydockError(
            "transfer.empty",
            msg("The workspace has no files to download."),
            msg("Create or add some."),
        );
    if (entries.length > DOWNLOAD_LIMITS.entries)
        throw new DrydockError(
            "transfer.too-many",
            msg("The workspace has more than {limit, number} files and folders, which is the limit of a download.", {
                limit: DOWNLOAD_LIMITS.entries,
            }),
            advice,
        );
    if (totalSize(files) > DOWNLOAD_LIMITS.bytes)
        throw new DrydockError(
            "transfer.too-large",
            msg("The workspace has more than {megabytes} MB of files, which is the limit of a download.", {
                megabytes: DOWNLOAD_LIMITS.bytes >> 20,
            }),
            sentences(advice, largest(files)),
        );
}
