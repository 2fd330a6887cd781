/**
 * Two builds of the same thing would write to the same folder, so the second waits for the first. The lock
 * ends with its process, however that ends.
 */
import { mkdir } from "node:fs/promises";
import { delay } from "../../../shared/async/abort";
import { folderId, isLocked, tryLock, type ProcessLock } from "../../../shared/process-locks/process-lock";
import { cacheFolder } from "../../../shared/node/cache";
import type { Reporter } from "./reporter";
import { stageOfFolder, stageWords } from "./stage-words";

/** Milliseconds. */
const POLL = 200;

const lockName = async (name: string): Promise<string> => `${await folderId(cacheFolder())}-${name.slice(-60)}`;

/** `name`: of a folder in the cache. undefined: another build has the lock. */
export async function tryBuildLock(name: string): Promise<ProcessLock | undefined> {
    await mkdir(cacheFolder(), { recursive: true });
    return tryLock(await lockName(name));
}

/** The cache must exist. */
export const isBuildLocked = async (name: string): Promise<boolean> => isLocked(await lockName(name));

export async function withBuildLock<T>(
    name: string,
    { report, signal }: { report: Pick<Reporter, "note">; signal?: AbortSignal },
    work: () => Promise<T>,
): Promise<T> {
    let held = await tryBuildLock(name);
    if (!held) report.note(`  ${stageWords(stageOfFolder(name))} (waiting for another build)`);
    while (!held) {
        await delay(POLL, signal);
        held = await tryBuildLock(name);
    }
    try {
        return await work();
    } finally {
        held.close();
    }
}
