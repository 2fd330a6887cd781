/** What Drydock's own course promises beyond the linter's rules. */
import { expect, test } from "vitest";
import { ownWorkProblems, stepsWithoutBlocks } from "../../suites/jobs/own-work";
import { lessonsToSolve } from "./cached-course";

// own-drills.test.ts has the rules for drills
const lessons = lessonsToSolve().filter(({ drill, project }) => !drill && !project);
const projects = lessonsToSolve().filter(({ project }) => project);

test.each(["ship", "pipeline", "kv-store"])("the project %s has hidden items, a report and three samples", name => {
    const { steps, samples } = projects.find(({ id }) => id === `projects/${name}`)!;
    expect(steps.filter(({ hiddenItem }) => hiddenItem).length).toBeGreaterThan(0);
    expect(steps.filter(({ manual }) => manual).map(({ id }) => id)).toEqual(["report"]);
    expect(steps.reduce((sum, { points }) => sum + points, 0)).toBe(100);
    expect(samples).toHaveLength(3);
});

test("each part ends with a challenge, but for those whose lessons share no system", () => {
    const last = new Map(lessons.map(lesson => [lesson.id.split("/")[0], lesson]));
    for (const part of ["production", "algorithms"]) last.delete(part);
    expect([...last.values()].map(({ id, challenge }) => [id, challenge])).toEqual(
        [...last.keys()].map(part => [part === "kubernetes" ? "kubernetes/exam" : `${part}/challenge`, true]),
    );
});

// the job that solves a lesson asks the same of the steps that its run showed to be the student's own work
test.each(lessons.map(lesson => [lesson.id, lesson] as const))("%s", (_id, lesson) => {
    expect(ownWorkProblems(lesson, stepsWithoutBlocks(lesson))).toEqual([]);
    if (!lesson.challenge) expect(lesson.steps.some(({ observe }) => observe)).toBe(true);
});

test("a lesson that clicking and guessing complete is refused, and so is own work without a wrong answer", () => {
    const flask = lessons.find(({ id }) => id === "images/flask")!;
    expect(ownWorkProblems(flask, [])).toEqual([expect.stringContaining("a step without blocks")]);
    const unguarded = { ...flask, steps: flask.steps.map(step => ({ ...step, wrong: undefined })) };
    const [first] = flask.steps;
    expect(ownWorkProblems(unguarded, [first!.id])).toContain(
        `the step ${first!.id} needs a wrong answer that must fail`,
    );
});
