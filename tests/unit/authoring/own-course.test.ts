/** What Drydock's own course promises beyond the linter's rules. */
import { expect, test } from "vitest";
import { passFile, readPasses } from "../../../src/authoring/passes/pass-file";
import { blocksOf } from "../../../src/authoring/prose/blocks";
import { lessonsFolder } from "../../../src/authoring/read-lessons";
import { chooseLessons } from "../../../src/authoring/solve-choice";
import { solveActions } from "../../../src/lesson/solve-script";

const lessons = (await chooseLessons([], [])).lessons.map(({ lesson }) => lesson);
const passes = readPasses(passFile(lessonsFolder));

test("each part ends with a challenge, but for the data systems, whose lessons share no cluster", () => {
    const last = new Map(lessons.map(lesson => [lesson.id.split("/")[0], lesson]));
    last.delete("data");
    expect([...last.values()].map(({ id, challenge }) => [id, challenge])).toEqual(
        [...last.keys()].map(part => [`${part}/challenge`, true]),
    );
});

test.each(lessons.map(lesson => [lesson.id, lesson] as const))("%s", (id, lesson) => {
    const blocks = blocksOf(lesson);
    const withoutBlocks = lesson.steps.filter((_step, index) => blocks[index]!.text.length === 0);
    const recorded = passes[id];
    const ownWork = recorded && "ownWork" in recorded ? (recorded.ownWork ?? []) : [];
    expect(
        withoutBlocks.filter(step => ownWork.includes(step.id)),
        "a step without blocks that clicking and guessing did not pass in the recorded run",
    ).not.toEqual([]);
    const written = lesson.steps.filter(step => {
        const acts = solveActions(step.solve).some(({ kind }) => kind !== "answer");
        return acts && (withoutBlocks.includes(step) || ownWork.includes(step.id));
    });
    expect(
        written.filter(({ wrong }) => !wrong).map(step => step.id),
        "steps without a shortcut that must fail",
    ).toEqual([]);
    if (!lesson.challenge) expect(lesson.steps.some(({ observe }) => observe)).toBe(true);
});
