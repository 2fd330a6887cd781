import { expect, test } from "vitest";
import { PROJECT, rightFiles } from "../../../../class/project-course";
import { START } from "../test-class";
import { DAY, HIDDEN, mark, push, resultOf, runTests, setUp } from "./project-class";

test("the board's results and statistics go by a project's tests and marks", async () => {
    const { room, ada, folder } = await setUp();
    const { instructor } = room;
    await push(folder, { ...rightFiles, FAILS: "hidden" });
    await runTests(instructor);
    const statistics = async () => (await instructor.call("board/statistics", { lesson: PROJECT })).steps;
    const passed = async () => (await statistics()).map(step => step.passed);
    expect(await passed()).toEqual([2, 2, 0, 0]);

    await mark(instructor, { points: 0 });
    expect((await resultOf(room, ada))!.steps).toMatchObject({
        build: { test: { status: "passed" } },
        report: { isMarkedDown: true },
        [HIDDEN]: { test: { status: "failed", title: "It does not run as root" } },
    });
    expect(await statistics()).toMatchObject([
        { passed: 2, failures: [] },
        { passed: 2, failures: [] },
        { passed: 0, failures: [] },
        { passed: 0, title: "It does not run as root", failures: [{ code: "test.failed", students: 2 }] },
    ]);

    await mark(instructor, { points: 5 });
    await mark(instructor, { points: 5 }, { step: HIDDEN });
    expect(await passed()).toEqual([2, 2, 2, 0]);
    await mark(instructor, { points: 20 }, { step: HIDDEN });
    expect(await passed()).toEqual([2, 2, 2, 2]);

    await instructor.call("board/project-settings", { lesson: PROJECT, latePercent: 10, isIndividual: false });
    room.clock.now = START + 2 * DAY + 1;
    await push(folder, { FAILS: "" });
    const { pushes } = await instructor.call("board/submitted", { student: ada.view.student, lesson: PROJECT });
    expect(pushes).toMatchObject([
        { daysLate: 0, cost: 0 },
        { daysLate: 2, cost: 20 },
    ]);
});
