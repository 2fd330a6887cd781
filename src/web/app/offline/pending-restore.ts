/**
 * A backup is restored after a reload, before any lesson is open: an open one would save over it, and the seed may change.
 * This is the part that every visit asks.
 */
import { siteStorage } from "../../../shared/browser/site";

const KEY = "drydock.restore";

export function noteRestore(): void {
    siteStorage(sessionStorage).setItem(KEY, "1");
}

/** True once after `noteRestore` in this tab. */
export function takeRestoreNote(): boolean {
    try {
        const storage = siteStorage(sessionStorage);
        const noted = storage.getItem(KEY) !== null;
        if (noted) storage.removeItem(KEY);
        return noted;
    } catch {
        return false; // where a site's data is blocked, nothing was noted
    }
}
