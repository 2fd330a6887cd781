import { rename } from "node:fs/promises";
import { delay } from "../async/abort";

/** Milliseconds between attempts, for a minute in all. */
const PAUSE = 250;
const ATTEMPTS = 240;

/**
 * Windows refuses to rename an open file, or a folder that has one, and its virus scanner opens every new file. So this
 * waits there. A folder must not exist at `to`: Windows reports that with the same code.
 */
export async function renameWithRetry(from: string, to: string): Promise<void> {
    for (let attempt = 1; ; attempt++) {
        try {
            return await rename(from, to);
        } catch (thrown) {
            const isBusy = ["EPERM", "EACCES", "EBUSY"].includes((thrown as NodeJS.ErrnoException).code ?? "");
            if (process.platform !== "win32" || !isBusy || attempt === ATTEMPTS) throw thrown;
            await delay(PAUSE);
        }
    }
}
