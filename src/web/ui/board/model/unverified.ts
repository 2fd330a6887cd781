/** Passes that no replay has confirmed, as the board lists them for a decision. */
import { english } from "../../../../shared/i18n/translate";
import type { Board } from "../../../../classroom/api/feed";
import type { Result, StepResult } from "../../../../classroom/api/model";

export const hasUnverified = (result: Result | undefined, state?: StepResult["unverified"]): boolean =>
    Object.values(result?.steps ?? {}).some(({ unverified }) => (state ? unverified === state : unverified));

/** Whether the server replays challenges. */
export const replays = ({ settings }: Board): boolean => settings.verifying !== undefined;

export const isQueued = ({ settings }: Board, { student, lesson }: Result): boolean =>
    settings.verifying?.queue.some(one => one.student === student && one.lesson === lesson) ?? false;

/** What an instructor should know before releasing an exam with these lessons, as sentences. */
export function releaseNotes(board: Board, lessons: readonly string[]): string[] {
    const results = board.results.filter(({ lesson }) => lessons.includes(lesson));
    const note = (test: (result: Result) => boolean, what: string): string[] => {
        const count = new Set(results.filter(test).map(({ student }) => student)).size;
        return count === 0
            ? []
            : [`${english("{count} {count, plural, one {student has} other {students have}}", { count })} ${what}.`];
    };
    const hasStep = (test: (step: StepResult) => boolean) => (result: Result) =>
        Object.values(result.steps).some(step => !step.override && test(step));
    return [
        ...note(one => hasUnverified(one, "held") && isQueued(board, one), "a mark held until its replay is done"),
        ...note(
            one => hasUnverified(one, "held") && !isQueued(board, one),
            "a mark that is not verified, and is held until you decide",
        ),
        ...note(
            hasStep(({ copy }) => copy === "held"),
            "a mark held as a possible copy",
        ),
        ...note(one => hasUnverified(one, "accepted"), "a mark that counts without verification"),
        ...note(
            hasStep(({ verdict }) => verdict?.status === "failed"),
            "a step that failed verification",
        ),
    ];
}
