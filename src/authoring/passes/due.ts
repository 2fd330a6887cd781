/** Which lessons must be solved: those without a valid recorded pass. */
import { english } from "../../shared/i18n/translate";
import { describeStanding, type Standing } from "./pass";

export interface Due {
    lesson: string;
    due: boolean;
    /** "has no recorded pass" */
    why: string;
}

export const dueOf = (lesson: string, standing: Standing): Due => ({
    lesson,
    due: standing.kind !== "valid",
    why: describeStanding(standing),
});

/** For people: what is solved and what is left out, each with its reason. */
export function dueTable(all: readonly Due[]): string {
    const width = Math.max(...all.map(({ lesson }) => lesson.length), 0);
    const lines = (some: readonly Due[]): string =>
        some.map(({ lesson, why }) => `  ${lesson.padEnd(width)}  ${why}\n`).join("");
    const [solved, left] = [all.filter(({ due }) => due), all.filter(({ due }) => !due)];
    return [
        `Solving ${solved.length} of ${english("{count} {count, plural, one {lesson} other {lessons}}", { count: all.length })}:\n${lines(solved)}`,
        left.length === 0 ? "" : `Left out:\n${lines(left)}`,
    ].join("");
}
