/** What the class fails at, grouped by step and by the kind of failure. */
import type { Board } from "../../../../classroom/api/feed";
import { hasPassed } from "../../../../classroom/api/model";

export interface FailureGroup {
    key: string;
    lesson: string;
    step: string;
    /** Students who have not passed the step, and whose last failure there is this one. */
    students: number[];
    /** Students who had it as their last failure, and have passed since. */
    resolved: number;
    /** What their checks said, the most frequent first. */
    messages: { text: string; count: number }[];
}

export function tally(texts: readonly string[]): { text: string; count: number }[] {
    const counts = new Map<string, number>();
    for (const text of texts) counts.set(text, (counts.get(text) ?? 0) + 1);
    return [...counts]
        .map(([text, count]) => ({ text, count }))
        .sort((one, other) => other.count - one.count || (one.text < other.text ? -1 : 1));
}

/** In one lesson, or without `lessonId` in all. Those that hold up the most students come first. */
export function commonFailures({ results }: Board, lessonId: string | undefined): FailureGroup[] {
    const groups = new Map<string, Omit<FailureGroup, "messages"> & { said: string[] }>();
    for (const { student, lesson, steps } of results.filter(one => (lessonId ?? one.lesson) === one.lesson))
        for (const [step, result] of Object.entries(steps)) {
            if (!result.lastFailure) continue;
            const key = JSON.stringify([lesson, step, result.lastFailure.code]);
            const group = groups.get(key) ?? { key, lesson, step, students: [], resolved: 0, said: [] };
            groups.set(key, group);
            group.said.push(result.lastFailure.message);
            if (hasPassed(result)) group.resolved++;
            else group.students.push(student);
        }
    return [...groups.values()]
        .map(({ said, ...group }) => ({ ...group, messages: tally(said) }))
        .sort((one, other) => other.students.length - one.students.length || other.resolved - one.resolved);
}
