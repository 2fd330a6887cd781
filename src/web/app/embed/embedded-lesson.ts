/** Which lessons can be embedded, and how much of one. */
import type { Lesson, Step } from "../../../course/format/lesson";
import { courseOf, isExamLesson, PLAYGROUND } from "../../../course/format/lesson-address";
import { DrydockError } from "../../../shared/errors";
import type { Setup } from "../../embed/protocol";
import type { Lessons } from "../courses/lessons";
import type { Config } from "../startup/config";

const refusal = (code: string, message: string): DrydockError =>
    new DrydockError(code, message, "The page's author has to choose another lesson or step.");

/**
 * The lesson with the chosen step last, after only those that it needs. Rejects with "embed.no-lesson", "embed.no-step",
 * and as `Lessons.load` does.
 */
export async function embeddedLesson(
    lessons: Pick<Lessons, "load">,
    config: Pick<Config, "courses" | "unlisted">,
    { lesson: id = PLAYGROUND, step: stepId }: Pick<Setup, "lesson" | "step">,
): Promise<Lesson> {
    const absent = refusal("embed.no-lesson", `This site has no lesson "${id}" that can be embedded.`);
    const course = courseOf(id);
    const isListed = course === undefined || (config.courses.includes(course) && !config.unlisted?.includes(course));
    if (!isListed || isExamLesson(id)) throw absent;
    const { lesson: common } = await lessons.load(id).catch((thrown: unknown) => {
        throw thrown instanceof DrydockError && thrown.code === "lesson.missing" ? absent : thrown;
    });
    // each start of a drill draws its cause
    const lesson = common.drill ? (await lessons.load(id, undefined, String(Math.random()))).lesson : common;
    if (lesson.challenge || lesson.timed)
        throw refusal("embed.no-lesson", "Challenges and timed lessons cannot be embedded.");
    if (lesson.project) throw refusal("embed.no-lesson", "Projects cannot be embedded.");
    const step = stepId === undefined ? lesson.steps[0] : lesson.steps.find(one => one.id === stepId);
    if (!step && stepId !== undefined) {
        const ids = lesson.steps.map(one => one.id).join(", ") || "none";
        throw refusal("embed.no-step", `"${id}" has no step "${stepId}". Its steps: ${ids}.`);
    }
    if (!step) return lesson;
    const earlier = neededBy(step, lesson.steps);
    if (earlier.length > 0 && lesson.withheld)
        throw refusal("embed.no-step", `"${step.id}" needs earlier steps, whose solutions are not published.`);
    return { ...lesson, practice: true, steps: [...earlier, step] };
}

/** In the lesson's order. */
function neededBy(step: Step, steps: readonly Step[]): Step[] {
    const needed = new Set(step.needs);
    // a set's iterator also visits what is added meanwhile
    for (const id of needed) for (const need of steps.find(one => one.id === id)?.needs ?? []) needed.add(need);
    return steps.filter(({ id }) => needed.has(id));
}
