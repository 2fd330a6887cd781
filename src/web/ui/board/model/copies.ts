/** Flagged work, as the board lists it for a decision. */
import type { Board } from "../../../../classroom/api/feed";
import type { BoardStudent, Result } from "../../../../classroom/api/model";
import { flagSentences, isDoubt, type CopyFlag } from "../../../../classroom/hand-in/copy-flags";

type Students = ReadonlyMap<number, Pick<BoardStudent, "name">>;

/** An assistant's board lacks the students of other sections. */
export const withNames = (flags: Result["flags"], students: Students): CopyFlag<string>[] =>
    (flags ?? []).map(flag => ({
        ...flag,
        others: flag.others.map(id => students.get(id)?.name ?? "a student outside your sections"),
    }));

/** Also those that stay refused after their flag has gone. */
export const flaggedSteps = ({ flags = [], steps }: Result): string[] => [
    ...new Set([...flags.flatMap(flag => flag.steps), ...Object.keys(steps).filter(id => steps[id]!.copy)]),
];

export const isHeldAsCopy = ({ steps }: Result): boolean =>
    Object.values(steps).some(({ copy, override }) => copy === "held" && !override);

const doubts = ({ flags = [] }: Result): NonNullable<Result["flags"]> => flags.filter(isDoubt);

export const isUndecided = (result: Result): boolean =>
    doubts(result).some(({ steps }) =>
        steps.some(id => {
            const step = result.steps[id];
            return !step?.override && (step?.copy === undefined || step.copy === "held");
        }),
    );

export interface FlaggedStudent {
    student: number;
    /** The first that needs a decision, if any does. */
    lesson: string;
    sentences: string[];
    state: "held" | "undecided" | "decided";
}

const STATES = ["held", "undecided", "decided"] as const;

/** A restored backup affects many lessons, so there is one entry for each student. Held marks come first. */
export function flaggedStudents({ results, lessons }: Board, students: Students): FlaggedStudent[] {
    const byStudent = new Map<number, Result[]>();
    for (const result of results.filter(one => doubts(one).length > 0))
        byStudent.set(result.student, [...(byStudent.get(result.student) ?? []), result]);
    const titles = new Map(lessons.map(({ id, title }) => [id, title]));
    return [...byStudent]
        .map(([student, own]): FlaggedStudent => {
            const held = own.find(isHeldAsCopy);
            const open = held ?? own.find(isUndecided);
            return {
                student,
                lesson: (open ?? own[0]!).lesson,
                sentences: flagSentences(
                    own.map(result => ({
                        name: `"${titles.get(result.lesson) ?? result.lesson}"`,
                        flags: withNames(doubts(result), students),
                    })),
                ),
                state: held ? "held" : open ? "undecided" : "decided",
            };
        })
        .sort((one, other) => STATES.indexOf(one.state) - STATES.indexOf(other.state));
}
