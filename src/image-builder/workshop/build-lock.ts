/**
 * Two builds of the same thing would write to the same folder, so the second waits for the first. The lock is no file:
 * it ends with its process, however that ends.
 */
import { mkdir, stat } from "node:fs/promises";
import { delay } from "../../base/abort";
import { cacheFolder } from "../../host/cache";
import { takeLock } from "../../vm/node/folder-lock";
import type { Reporter } from "./reporter";

/** Milliseconds. */
const POLL = 200;

/** `name`: of a folder in the cache. undefined: another build has the lock. */
export async function tryBuildLock(name: string): Promise<{ close(): void } | undefined> {
    // stages are built on Linux only; elsewhere there is nobody to wait for
    if (process.platform !== "linux") return { close: () => undefined };
    await mkdir(cacheFolder(), { recursive: true });
    const { dev, ino } = await stat(cacheFolder(), { bigint: true });
    return takeLock(`\0drydock-${dev}-${ino}-${name.slice(-60)}`);
}

export async function withBuildLock<T>(
    name: string,
    { report, signal }: { report: Pick<Reporter, "note">; signal?: AbortSignal },
    work: () => Promise<T>,
): Promise<T> {
    let held = await tryBuildLock(name);
    if (!held) report.note(`  another build is making ${name}; waiting for it`);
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
