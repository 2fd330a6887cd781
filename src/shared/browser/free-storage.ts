/** How much more the browser lets this site store. */
import { secureContext } from "./secure-context";
import { storageName } from "./site";

const GIB = 2 ** 30;

/**
 * Bytes; undefined if the browser does not say. So that private windows cannot be detected, Chrome reports the usage plus
 * a whole number of GiB, even on a full disk: https://chromestatus.com/feature/4977371751645184
 */
export function freeBytesIn({ quota, usage = 0 }: StorageEstimate): number | undefined {
    if (quota === undefined) return undefined;
    const free = Math.max(0, quota - usage);
    return free > 0 && free % GIB === 0 ? undefined : free;
}

/** A result is a multiple of `limit` divided by this. */
const STEPS = 32;

/**
 * Bytes that a file can have, if that is less than `limit`; undefined if it is not, or the browser cannot tell. The
 * quota is enforced when a file is extended, so nothing has to be written.
 */
export async function measureFreeBytes(limit: number): Promise<number | undefined> {
    const folder = await secureContext.privateFiles?.().catch(() => undefined);
    if (!folder) return undefined;
    const name = storageName("storage-probe");
    try {
        const file = await folder.getFileHandle(name, { create: true });
        let step = STEPS;
        while (step > 0 && !(await canGrow(file, Math.floor((limit * step) / STEPS)))) step--;
        return step === STEPS ? undefined : Math.floor((limit * step) / STEPS);
    } catch (thrown) {
        return isQuotaError(thrown) ? 0 : undefined; // Safari has createWritable only since version 26
    } finally {
        await folder.removeEntry(name).catch(() => undefined); // it is empty, if it exists
    }
}

async function canGrow(file: FileSystemFileHandle, bytes: number): Promise<boolean> {
    const stream = await file.createWritable();
    try {
        await stream.truncate(bytes);
        return true;
    } catch (thrown) {
        if (isQuotaError(thrown)) return false;
        throw thrown;
    } finally {
        await stream.abort();
    }
}

const isQuotaError = (thrown: unknown): boolean =>
    thrown instanceof DOMException && thrown.name === "QuotaExceededError";
