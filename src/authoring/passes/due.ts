/** Which lessons must be solved: those without a valid recorded pass. */
import type { Lesson } from "../../lesson/lesson";
import { changesSince, type Pass } from "./pass";
import type { Passes } from "./pass-file";

export interface Due {
    lesson: string;
    due: boolean;
    /** "has no recorded pass" */
    why: string;
}

export function dueOf(lesson: string, recorded: Passes[string] | undefined, current: Pass): Due {
    if (!recorded) return { lesson, due: true, why: "has no recorded pass" };
    if (!("ranIn" in recorded)) return { lesson, due: true, why: "its pass was recorded by an earlier Drydock" };
    const changes = changesSince(recorded, current);
    return changes.length > 0
        ? { lesson, due: true, why: `changed since its recorded pass: ${changes.join("; ")}` }
        : { lesson, due: false, why: "nothing has changed since its recorded pass" };
}

/** The first run types the solution, and each further run the next alternative of every step that `accepts` one, and the next variant. */
export const runsForAlternatives = ({ steps, variants = {} }: Pick<Lesson, "steps" | "variants">): number =>
    Math.max(1, ...steps.map(({ accepts = [] }) => 1 + accepts.length), ...Object.values(variants));

/** For people: what is solved and what is left out, each with its reason. */
export function dueTable(all: readonly Due[]): string {
    const width = Math.max(...all.map(({ lesson }) => lesson.length), 0);
    const lines = (some: readonly Due[]): string =>
        some.map(({ lesson, why }) => `  ${lesson.padEnd(width)}  ${why}\n`).join("");
    const [solved, left] = [all.filter(({ due }) => due), all.filter(({ due }) => !due)];
    return [
        `Solving ${solved.length} of ${all.length} lessons:\n${lines(solved)}`,
        left.length === 0 ? "" : `Left out:\n${lines(left)}`,
    ].join("");
}
