/** Whether the browser may delete the student's work by itself, and one warning if so. */
import { t } from "../../../shared/i18n/translate";
import { secureContext } from "../../../shared/browser/secure-context";
import type { Readable } from "../../../shared/state/store";
import type { LessonState } from "../../../course/runner/runner";
import type { KeptValues } from "../../../shared/storage/saved-values";
import { LONG_SHOWN_MILLISECONDS, type Notices } from "../../ui/common/notices.svelte";

const WARNED = "drydock.storage-warned";

/** Safari, and every browser on iOS. */
const isWebKit = (): boolean => navigator.vendor === "Apple Computer, Inc.";

/**
 * In a sentence; undefined if the browser keeps the site's data. `ask`: requests that first, for which Firefox prompts
 * the student. Never rejects.
 */
export async function storageRisk({ ask }: { ask: boolean }): Promise<string | undefined> {
    try {
        if (await (ask ? secureContext.persistStorage?.() : secureContext.storagePersisted?.())) return undefined;
    } catch (thrown) {
        console.warn("The browser does not say whether it keeps this site's data.", thrown);
    }
    if (isWebKit() && !matchMedia("(display-mode: standalone)").matches)
        return t("Safari deletes your progress, files and downloads if you do not use this site for seven days.");
    return t("This browser may delete your progress, files and downloads when the disk is nearly full.");
}

/** Warns once in this browser, when there is something to lose: a finished lesson or, on Safari's deadline, one step. */
export function warnAboutStorage(
    lesson: Readable<Pick<LessonState, "finished" | "steps">>,
    { kept, notices, backUp }: { kept: KeptValues; notices: Pick<Notices, "say">; backUp(): void },
): void {
    const wasWarned = (): boolean => kept.read(WARNED, "note of a warning", text => text) !== undefined;
    if (wasWarned()) return;
    const stop = lesson.subscribe(({ finished, steps }) => {
        if (!finished && !(isWebKit() && Object.values(steps).some(({ kind }) => kind === "passed"))) return;
        stop();
        void storageRisk({ ask: true }).then(risk => {
            if (risk === undefined || wasWarned()) return;
            kept.write(WARNED, new Date().toISOString());
            notices.say(risk, { label: t("Back up"), run: () => backUp() }, LONG_SHOWN_MILLISECONDS);
        });
    });
}
