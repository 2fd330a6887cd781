/** Compilers that the build downloads for this host. They are kept in the cache's `toolchains`, each under its version. */
import { existsSync } from "node:fs";
import { mkdir, rm } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { delay } from "../../../shared/async/abort";
import { handBack } from "../../../shared/node/hand-back";
import { cacheFolder } from "../../../shared/node/cache";
import { renameWithRetry } from "../../../shared/node/rename-with-retry";
import { folderId, tryLock, type ProcessLock } from "../../../shared/process-locks/process-lock";

/** Milliseconds. */
const POLL = 200;

/** The tool's folder. If it is missing, `download` gets an empty folder and resolves to the one in it that is kept. */
export async function downloadedTool(
    name: string,
    { signal }: { signal?: AbortSignal },
    download: (work: string) => Promise<string>,
): Promise<string> {
    const folder = resolve(cacheFolder(), "toolchains", name);
    if (existsSync(folder)) return folder;
    await mkdir(dirname(folder), { recursive: true });
    const lock = `${await folderId(dirname(folder))}-${name}`;
    // without a time limit: the holder may be downloading 100 MB over a slow line
    let held: ProcessLock | undefined;
    while (!(held = await tryLock(lock))) await delay(POLL, signal);
    const work = `${folder}.part`;
    try {
        if (existsSync(folder)) return folder;
        await rm(work, { recursive: true, force: true });
        await mkdir(work);
        await renameWithRetry(await download(work), folder);
        await handBack(folder);
    } finally {
        await rm(work, { recursive: true, force: true }).finally(() => held.close());
    }
    return folder;
}
