/**
 * Which kept machine a lesson goes on in. Small, because the first script asks. What is noted does not depend on the
 * clock, nor on being written in time: a point that is kept after the note counts more than what the note says.
 */
import { profileStorage } from "../../../shared/browser/profile";
import type { Lesson } from "../../../course/format/lesson";
import type { KeptPoint, KeptPoints } from "../../../machine/checkpoints";

const KEY = "drydock.machine:";
const SET_ASIDE = ".set-aside";

/** Notes of release 318b8ed have this form without the field. */
const VERSION = 1;

/** How the `lesson` of the studio's checkpoints begins. No lesson can resume from one. */
export const OF_DRAFT = "draft:";

export interface MachineNote {
    /** The point that the machine started from; undefined: it was a fresh one. */
    from?: string | undefined;
    /** Points of earlier machines. */
    before: readonly string[];
    /** The student wants files and progress of that moment, too. */
    back?: boolean;
    takeover?: Takeover | undefined;
}

/** The lesson shares its VM with others, so its newest containers and images may be in a checkpoint of one of those. */
export interface Takeover {
    /** That VM's newest checkpoint; undefined: it could not be saved. */
    from?: string | undefined;
    /** The lesson's own checkpoint, which that VM continues. If the lesson has got another since, the takeover is void. */
    over?: string | undefined;
}

export const lessonsWithNotes = (): string[] =>
    profileStorage()
        .keys()
        .filter(key => key.startsWith(KEY) && !key.endsWith(SET_ASIDE))
        .map(key => key.slice(KEY.length));

/** A note that is damaged or newer is copied aside, and the lesson resumes from its newest checkpoint. */
export function readNote(lesson: string): MachineNote | undefined {
    try {
        const text = profileStorage().getItem(KEY + lesson);
        if (text === null) return undefined;
        const note = parseNote(text);
        if (!note) profileStorage().setItem(KEY + lesson + SET_ASIDE, text);
        return note ?? { before: [] };
    } catch (thrown) {
        console.warn("Could not look up the lesson's last checkpoint.", thrown);
        return undefined;
    }
}

function parseNote(text: string): MachineNote | undefined {
    try {
        const { version = VERSION, ...note } = JSON.parse(text) as MachineNote & { version?: number };
        return version === VERSION && Array.isArray(note.before) ? note : undefined;
    } catch {
        return undefined; // not a JSON object
    }
}

/** undefined removes it. Throws where the browser keeps nothing. */
export function writeNote(lesson: string, note: MachineNote | undefined): void {
    if (note) profileStorage().setItem(KEY + lesson, JSON.stringify({ version: VERSION, ...note }));
    else profileStorage().removeItem(KEY + lesson);
}

/** The point from which the lesson's machine goes on; `open` is called only if something was kept. Never rejects. */
export async function lastPoint(lesson: string, open: () => Promise<KeptPoints>): Promise<KeptPoint | undefined> {
    const note = readNote(lesson);
    if (!note) return undefined;
    try {
        return choosePoint(lesson, note, await (await open()).list());
    } catch (thrown) {
        console.warn("Could not load the checkpoints.", thrown);
        return undefined;
    }
}

/** A note may name the checkpoint of another lesson, whose VM this one took over. */
export const resumesIn = (
    { id, cluster, project }: Pick<Lesson, "id" | "cluster" | "project">,
    point: Pick<KeptPoint, "lesson">,
): boolean => !(cluster || project) || point.lesson === id;

/** As `lastPoint`, if the lesson can resume from it. */
export async function resumePoint(
    lesson: Pick<Lesson, "id" | "cluster" | "project">,
    open: () => Promise<KeptPoints>,
): Promise<KeptPoint | undefined> {
    const point = await lastPoint(lesson.id, open);
    return point && resumesIn(lesson, point) ? point : undefined;
}

/** `points`: newest first. */
export function choosePoint(
    lesson: string,
    { from, before, back, takeover }: MachineNote,
    points: readonly KeptPoint[],
): KeptPoint | undefined {
    const noted = points.find(({ id }) => id === from);
    if (back) return noted;
    const own = points.find(point => point.lesson === lesson && !before.includes(point.id)) ?? noted;
    if (own && own.id !== takeover?.over) return own;
    return points.find(({ id }) => id === takeover?.from) ?? own;
}
