import { expect, test } from "vitest";
import { PROJECT, rightFiles } from "../../../../class/project-course";
import { START } from "../test-class";
import { DAY, cloneFor, push, setUp, submitted, resultOf, runTests } from "./project-class";

test("a change of team leaves a closed project alone, and near-identical work is flagged", async () => {
    const { room, ada, ben, cem, folder } = await setUp();
    const essay = Array.from({ length: 200 }, (_, index) => `word${index}`).join(" ");
    const red = await push(folder, { ...rightFiles, "REPORT.md": essay });
    const own = await push(await cloneFor(room, cem), { ...rightFiles, "REPORT.md": `Mine. ${essay}` });
    await runTests(room.instructor);
    expect((await resultOf(room, cem))!.flags).toMatchObject([
        { kind: "similar", others: [ada.view.student, ben.view.student] },
    ]);
    await room.instructor.call("board/decide-copy", {
        student: ada.view.student,
        lesson: PROJECT,
        decision: "refused",
    });
    expect([(await resultOf(room, ben))!.earned, (await resultOf(room, cem))!.earned]).toEqual([0, 80]);

    room.clock.now = START + 2 * DAY;
    await room.instructor.call("board/team", { students: [cem.view.student], team: "Red" });
    expect((await submitted(cem))!.commit).toBe(own);
    await room.instructor.call("board/team", { students: [cem.view.student], team: "Red", retroactive: true });
    expect((await submitted(cem))!.commit).toBe(red);
});
