/**
 * Lessons that have shared a VM go on sharing it after a reload: each resumes from its newest checkpoint, whichever lesson
 * saved that. A lesson's own checkpoint remains, for when that one is gone.
 */
import { profileStorage } from "../../../shared/browser/profile";
import { DrydockError } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import { localKey } from "../../../shared/storage/local-format";
import type { KeptPoint } from "../../../machine/checkpoints";
import { lessonsWithNotes, readNote, writeNote, type Takeover } from "./last-checkpoint";
import type { VmRecord } from "./vm-record";

/** The lesson that has saved the VM in which the student has last worked. */
const LAST_KEY = "drydock.last-machine";

/** The lesson's takeover, if it is of this VM. */
export function takeoverOf(lesson: string, vm: VmRecord): Takeover | undefined {
    const takeover = readNote(lesson)?.takeover;
    return takeover?.from !== undefined && vm.own.has(takeover.from) ? takeover : undefined;
}

/** The VM goes from one of these lessons to the other. Written at once, since the page may be reloaded before a save ends. */
export function noteShared(lessons: readonly string[], vm: VmRecord): void {
    quietly(() => {
        for (const lesson of lessons) {
            const note = readNote(lesson) ?? { before: [] };
            const latest = vm.latest.get(lesson);
            const over = latest?.lesson === lesson ? latest.id : (note.takeover?.over ?? latest?.id);
            writeNote(lesson, { ...note, takeover: { from: vm.newest, over } });
        }
    });
}

/** The VM has been saved: all lessons that share it resume from `point` now. */
export function noteSaved(point: KeptPoint, vm: VmRecord): void {
    quietly(() => {
        for (const lesson of lessonsWithNotes()) {
            const takeover = takeoverOf(lesson, vm);
            if (!takeover) continue;
            const over = lesson === point.lesson ? point.id : takeover.over;
            writeNote(lesson, { ...readNote(lesson)!, takeover: { from: point.id, over } });
        }
    });
}

/** The newest checkpoint of the VM that the student works in; undefined: it has none. */
export function noteLastVm(point: KeptPoint | undefined): void {
    quietly(() => {
        const storage = profileStorage();
        if (point) storage.setItem(localKey(storage, LAST_KEY), point.lesson);
        else storage.removeItem(localKey(storage, LAST_KEY));
    });
}

/** What to tell, once, if a page opens the lesson in another VM than the student has last worked in. */
export function otherVmNotice(lesson: string, from: KeptPoint | undefined): DrydockError | undefined {
    return quietly(() => {
        const note = readNote(lesson);
        if (note?.takeover && isMissing(note.takeover, from)) {
            writeNote(lesson, { ...note, takeover: undefined });
            return from ? otherVm(from) : notCarriedOver();
        }
        const storage = profileStorage();
        const last = storage.getItem(localKey(storage, LAST_KEY));
        return last === null || last === (from?.lesson ?? lesson) ? undefined : otherVm(from);
    });
}

/** The lesson was to resume from another lesson's checkpoint, and has fallen back on `resumed`. */
const isMissing = ({ from, over }: Takeover, resumed: KeptPoint | undefined): boolean =>
    (from === undefined || from !== over) && (!resumed || resumed.id === over);

/** Where the browser stores nothing, the next save reports that. */
function quietly<T>(work: () => T): T | undefined {
    try {
        return work();
    } catch (thrown) {
        console.warn("Could not record which lessons share the machine.", thrown);
        return undefined;
    }
}

/** The code of the notice that is no problem. */
export const OTHER_VM = "point.other-machine";

const otherVm = (from: KeptPoint | undefined): DrydockError =>
    new DrydockError(
        OTHER_VM,
        from
            ? msg("This lesson resumes with the containers and images that were last saved for it.")
            : msg("This lesson starts on a fresh machine."),
        msg("Your previous lesson's containers and images are saved for when you return to it."),
    );

const notCarriedOver = (): DrydockError =>
    new DrydockError(
        "point.not-carried-over",
        msg(
            "This is a fresh machine: the containers and images from your previous lesson were not saved for this one.",
        ),
        msg("Look for them in that lesson, or in its checkpoints. Your files and progress are not affected."),
    );
