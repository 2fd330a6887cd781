/** A lock for all threads and processes that use a folder. */
import { until } from "../async/abort";
import { folderId, tryLock } from "./process-lock";

/** Milliseconds. A point is written in a second or two; a holder that needs this long is stuck. */
const PATIENCE = 300_000;

/** The folder must exist. Rejects with "base.timeout" if the lock stays taken. */
export async function withFolderLock<T>(folder: string, work: () => Promise<T>): Promise<T> {
    const name = `folder-${await folderId(folder)}`;
    const held = await until(() => tryLock(name), {
        every: 20,
        timeout: PATIENCE,
        what: `The release of ${folder} by another machine`,
    });
    try {
        return await work();
    } finally {
        held.close();
    }
}
