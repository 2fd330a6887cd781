/** The board for a projector. The components get only this, so none of them can let a name slip. */
import type { Board } from "../../../../classroom/api/feed";
import type { Result, StepResult } from "../../../../classroom/api/model";
import { removerOf } from "../../../../classroom/api/name-remover";
import { hasUnverified } from "./unverified";

export const anonymousName = (student: number): string => `Student ${student}`;

/** Returns a function that replaces the students' names with "…"; see `removerOf`. */
export const nameRemover = (
    { students, settings }: Board,
    lessonWords: readonly string[] = [],
): ((text: string) => string) =>
    removerOf(
        [...students, ...settings.roster].map(({ name }) => name),
        lessonWords,
    );

/**
 * Without names and without anything that a student or the instructor wrote, since any of it may hold a name. A failure
 * says which check failed, not what it found. Typed predictions stay, with names removed; see `spreadOf` for rare ones.
 */
export function anonymous(board: Board, lessonWords: readonly string[] = []): Board {
    const withoutNames = nameRemover(board, lessonWords);
    const mapValues = <T>(record: Record<string, T>, change: (value: T) => T) =>
        Object.fromEntries(Object.entries(record).map(([key, value]) => [key, change(value)]));
    const step = ({ lastFailure, override, verdict, copy: _, ...rest }: StepResult): StepResult => {
        const describes = withoutNames(lastFailure?.describes ?? "");
        // such a check describes its question by an id
        const message = lastFailure?.code.startsWith("answer.")
            ? "A question is not answered correctly."
            : `Not met: ${describes}`;
        return {
            ...rest,
            ...(lastFailure && { lastFailure: { ...lastFailure, describes, message } }),
            ...(override && { override: { ...override, note: "" } }),
            ...(verdict && { verdict: { status: verdict.status } }),
        };
    };
    // who may have copied is not for the room, even by number
    const result = ({ flags: _flags, held: _held, ...one }: Result): Result => ({
        ...one,
        ...((hasUnverified(one, "held") || Object.values(one.steps).some(({ unmarked }) => unmarked)) && {
            held: true,
        }),
        steps: mapValues(one.steps, step),
        predictions: mapValues(one.predictions, withoutNames),
    });
    return {
        settings: { ...board.settings, roster: board.settings.roster.map(() => ({ entry: "", name: "" })) },
        lessons: board.lessons,
        drills: board.drills,
        students: board.students.map(({ team: _team, teamId: _id, ...student }) => ({
            ...student,
            name: anonymousName(student.id),
            entry: null,
            hand: student.hand && { ...student.hand, message: "" },
        })),
        results: board.results.map(result),
        reports: board.reports.map(report => ({ ...report, message: "", results: [] })),
    };
}
