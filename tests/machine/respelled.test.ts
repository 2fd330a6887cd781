/** Lessons solved on the real engine with their solutions respelled: proves that the spellings really do the same. */
// @module-tag slow
import { expect, test } from "vitest";
import { packsOfLesson } from "../../src/authoring/lesson-packs";
import { chooseLessons } from "../../src/authoring/solve/solve-choice";
import { runSolution } from "../../src/authoring/solver/solve-run";
import { openTarget } from "../../src/authoring/solve/solve-target";
import { respell } from "../unit/course/checks/respell";
import { nativeIfPossible } from "./machine";

const FOLDERS = ["lessons/01-containers/02-lifecycle", "lessons/02-images/03-instructions"];
const { lessons } = await chooseLessons([], FOLDERS);

const idOf = (name: string) => `$(docker inspect -f '{{.Id}}' ${name})`;

test.each(lessons.map(({ lesson }) => [lesson.id, lesson] as const))("%s", { timeout: 900_000 }, async (id, lesson) => {
    // a pack would need an @packs comment, or the test passes only where an earlier build has left it in the cache
    expect(packsOfLesson(lesson)).toEqual([]);
    const steps = lesson.steps.map(step => ({
        ...step,
        wrong: [],
        solve: step.solve.map(line => respell(line, id, idOf).line),
    }));
    expect(steps.map(({ solve }) => solve)).not.toEqual(lesson.steps.map(({ solve }) => solve));
    const target = await openTarget(lesson, { native: nativeIfPossible });
    try {
        const reports = await runSolution({ ...lesson, steps }, target);
        expect(reports.map(({ problem }) => problem)).toEqual(steps.map(() => undefined));
    } finally {
        await target.close();
    }
});
