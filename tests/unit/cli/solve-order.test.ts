import { setTimeout } from "node:timers/promises";
import { expect, test, vi } from "vitest";
import * as solver from "../../../src/authoring/solve/solve-lesson";
import { resultsOf } from "../../../src/authoring/solver/solve-run";
import { solve } from "../../../src/cli/commands/solve";
import * as setUp from "../../../src/cli/set-up";
import { reuseOwnCourse } from "../authoring/cached-course";

reuseOwnCourse();

test("a lesson is finished before the next one gets the VM", async () => {
    const order: string[] = [];
    for (const step of ["setUp", "ensurePacks", "setUpUnlessFixed"] as const) vi.spyOn(setUp, step).mockResolvedValue();
    vi.spyOn(solver, "solveLesson").mockImplementation(async (lesson, _how, _news, options) => {
        for (const run of ["solution", "text"]) order.push(await options!.inRoom!(() => setTimeout(200, run)));
        const results = resultsOf(lesson, []);
        return {
            lesson: lesson.id,
            seconds: 0,
            lostMachines: 0,
            steps: [],
            results,
            prose: [],
            passed: true,
            ranIn: "vm",
        };
    });
    await solve.run(["images/flask", "images/layers"]);
    expect(order).toEqual(["solution", "text", "solution", "text"]);
});
