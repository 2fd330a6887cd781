/** What Drydock's own course promises about the work that a student does unaided. */
import { blocksOf } from "../../../src/authoring/solver/prose/blocks";
import type { Lesson } from "../../../src/course/format/lesson";
import { solveActions } from "../../../src/course/format/solve-script";

export function stepsWithoutBlocks(lesson: Lesson): string[] {
    const blocks = blocksOf(lesson);
    return lesson.steps.filter((_step, index) => blocks[index]!.text.length === 0).map(({ id }) => id);
}

/** `ownWork`: ids of the steps that clicking and guessing did not pass in a run by the lesson's text. */
export function ownWorkProblems(lesson: Lesson, ownWork: readonly string[]): string[] {
    if (lesson.project) return []; // all of it is own work, and its samples are its wrong answers
    // a drill's block only shows its symptom
    const withoutBlocks = lesson.drill ? lesson.steps.map(({ id }) => id) : stepsWithoutBlocks(lesson);
    const unguarded = lesson.steps.filter(
        ({ id, solve, wrong }) =>
            !wrong &&
            (withoutBlocks.includes(id) || ownWork.includes(id)) &&
            solveActions(solve).some(({ kind }) => kind !== "answer"),
    );
    return [
        ...(withoutBlocks.some(id => ownWork.includes(id))
            ? []
            : ["it needs a step without blocks that clicking and guessing do not pass"]),
        ...unguarded.map(({ id }) => `the step ${id} needs a wrong answer that must fail`),
    ];
}
