/** Debian's archive, through the pool in the cache. Nothing is asked of a mirror before a file is missing. */
import { constants, copyFile } from "node:fs/promises";
import { join, posix } from "node:path";
import { ARCHITECTURE, SUITE, type ArchiveFile, type Debian, type SuiteLists, type Versions } from "../debian";
import { today, type ImageLock } from "../lock";
import { findMirrors } from "../mirrors";
import { versionGone } from "./download-error";
import { fetchRelease, openLists, type ListsContext } from "./lists";
import { parseFileLine, pinOf } from "./pinned-files";
import { Pool } from "./pool";
import { hostTransport, type TransferContext, type Transport } from "./transport";

export interface DebianOptions extends TransferContext {
    /** Has the hashes of the files. For any other version, they come from the signed lists. */
    lock?: Pick<ImageLock, "date"> & { debian: Pick<ImageLock["debian"], "files"> };
    /** Of the keys that may sign the lists; Debian's when left out. */
    fingerprints?: readonly string[];
    transport?: Transport;
}

export function openDebian({ lock, fingerprints, transport = hostTransport, log, signal }: DebianOptions): Debian {
    // packages may have been added to the lock after its date
    const days = lock ? [lock.date, today()] : [today()];
    const mirrors = remembered(() => findMirrors({ log, signal }, days));
    const context: ListsContext = { log, signal, transport, fingerprints, mirrors: () => mirrors("") };
    const isMirror = remembered(async mirror => typeof (await fetchRelease(mirror, SUITE, context)) === "string");
    const pool = new Pool({ ...context, isMirror });
    const lists = remembered((suite): Promise<SuiteLists> => openLists(suite, ARCHITECTURE, context));

    async function locate(versions: Versions): Promise<ArchiveFile[]> {
        const files: ArchiveFile[] = [];
        const gone: string[] = [];
        for (const [name, version] of Object.entries(versions)) {
            const line = lock?.debian.files[pinOf(name, version)];
            const offered = line ? undefined : (await lists(SUITE)).packages.get(name);
            if (line) files.push(parseFileLine(line));
            else if (offered?.version === version) files.push(offered.file);
            else gone.push(`${name} ${version} (the mirror has ${offered?.version ?? "none"})`);
        }
        if (gone.length > 0) throw versionGone(gone);
        return files;
    }

    async function copy(files: readonly ArchiveFile[], folder: string): Promise<void> {
        for (const [at, path] of (await pool.get(files)).entries())
            await copyFile(path, join(folder, posix.basename(files[at]!.path)), constants.COPYFILE_FICLONE);
    }

    return {
        files: async versions => pool.get(await locate(versions)),
        download: async (versions, folder) => copy(await locate(versions), folder),
        lists: (suite = SUITE) => lists(suite),
    };
}

function remembered<T>(make: (key: string) => Promise<T>): (key: string) => Promise<T> {
    const made = new Map<string, Promise<T>>();
    return key => made.get(key) ?? made.set(key, make(key)).get(key)!;
}
