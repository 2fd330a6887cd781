/**
 * Two builds of the same thing would write to the same folder, so the second waits for the first. The lock is no file:
 * it ends with its process, however that ends.
 */
import { once } from "node:events";
import { mkdir, stat } from "node:fs/promises";
import { connect } from "node:net";
import { delay } from "../../base/abort";
import { cacheFolder } from "../../host/cache";
import { takeLock } from "../../vm/node/folder-lock";
import type { Reporter } from "./reporter";
import { stageOfFolder, stageWords } from "./stage-words";

/** Milliseconds. */
const POLL = 200;

async function addressOf(name: string): Promise<string> {
    const { dev, ino } = await stat(cacheFolder(), { bigint: true });
    return `\0drydock-${dev}-${ino}-${name.slice(-60)}`;
}

/** `name`: of a folder in the cache. undefined: another build has the lock. */
export async function tryBuildLock(name: string): Promise<{ close(): void } | undefined> {
    // stages are built on Linux only; elsewhere there is nobody to wait for
    if (process.platform !== "linux") return { close: () => undefined };
    await mkdir(cacheFolder(), { recursive: true });
    return takeLock(await addressOf(name));
}

/** Whether some process has the lock. It is not taken for the test, so no build has to wait. The cache must exist. */
export async function isBuildLocked(name: string): Promise<boolean> {
    if (process.platform !== "linux") return false;
    const socket = connect(await addressOf(name));
    try {
        await once(socket, "connect");
        return true;
    } catch {
        return false; // nobody listens
    } finally {
        socket.destroy();
    }
}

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
