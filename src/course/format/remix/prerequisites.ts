/** Notes on what a borrowed lesson or step builds on, but the remix leaves out or puts later. */
import type { Problem } from "../lesson";
import type { LessonCopy } from "./lesson-copy";

type Note = Pick<Problem, "code" | "message" | "advice">;

const orAssume = (what: string): string =>
    `or list ${what} under "assumes" in remix.yaml if students can do without it.`;

/** `order`: the ids of the remix's lessons. `original`: before any change. */
export function lessonNotes(
    id: string,
    original: LessonCopy,
    order: readonly string[],
    assumed: readonly string[],
): Note[] {
    return original.prerequisites.flatMap(other => {
        const at = order.indexOf(other);
        if (assumed.includes(other) || (at >= 0 && at < order.indexOf(id))) return [];
        return {
            code: "lesson.missing-prerequisite",
            message: `${id} builds on ${other}, which ${at < 0 ? "this course lacks" : "comes later"}.`,
            advice: `Put that lesson before it, ${orAssume("it")}`,
        };
    });
}

/** For a step that is among those left out. */
export function stepNote(
    id: string,
    step: string,
    original: LessonCopy,
    { without, assumed }: { without: readonly string[]; assumed: readonly string[] },
): Note | undefined {
    const needing = original.steps.find(
        other => other.id !== undefined && !without.includes(other.id) && original.needsOf(other.id).includes(step),
    );
    if (!needing || assumed.includes(`${id}#${step}`)) return undefined;
    const { title } = original.steps.find(one => one.id === step)!;
    return {
        code: "lesson.missing-prerequisite",
        message: `In ${id}, "${needing.title}" needs "${title}", which is left out.`,
        advice: `Put the step back, ${orAssume(`${id}#${step}`)} Prove or \`solve\` shows whether they can.`,
    };
}
