import { expect, test } from "vitest";
import { ESSAY, PROJECT as lesson, rightFiles } from "../../../../class/project-course";
import { progressIn } from "../../../../class/students";
import { viewOf } from "../exams/exam-class";
import { START } from "../test-class";
import { cloneFor, DAY, mark, ownWork, push, resultOf, runTests, setUp, submitted } from "./project-class";

/** Red has pushed a day late, and Cem's section has three more days. Both are marked. */
async function markedClass() {
    const scene = await setUp();
    const { room, cem, folder } = scene;
    const { instructor } = room;
    await instructor.call("board/project-settings", { lesson, latePercent: 10, isIndividual: false });
    await instructor.call("board/section", { students: [cem.view.student], section: "Friday" });
    await instructor.call("board/section-due", { section: "Friday", lesson, due: START + 4 * DAY });
    room.clock.now = START + DAY + 1;
    const own = await cloneFor(room, cem);
    await push(folder, rightFiles);
    await push(own, { FAILS: "build serve hidden" });
    await runTests(instructor);
    for (const row of [0, 1]) await mark(instructor, {}, { row });
    const release = (request = {}) => instructor.call("board/release", { lesson, released: true, ...request });
    return { ...scene, own, release };
}

test("no team is released before its own deadline", async () => {
    const { room, ada, cem, own, release } = await markedClass();
    expect(await release()).toEqual({ released: 2, waiting: 1, notDue: 1 });
    expect([(await viewOf(ada)).feedback, (await viewOf(cem)).feedback]).toEqual([[lesson], undefined]);
    expect((await ownWork(cem)).feedback).toBeNull();
    room.clock.now = START + 4 * DAY;
    expect(await release()).toMatchObject({ notDue: 1 });
    expect(await push(own, { ...rightFiles, FAILS: "" })).toBe((await submitted(cem))!.commit);
});

test("one team can be released or withdrawn alone", async () => {
    const { room, ada, ben, cem, release } = await markedClass();
    room.clock.now = START + 5 * DAY;
    const hasFeedback = () => Promise.all([ada, ben, cem].map(async one => (await ownWork(one)).feedback !== null));
    await release({ students: [ben.view.student] });
    expect(await hasFeedback()).toEqual([true, true, false]);
    await release();
    await release({ students: [ada.view.student], released: false });
    expect(await hasFeedback()).toEqual([false, false, true]);
});

test("a released mark keeps its late penalty until an extension names the team", async () => {
    const { room, ada, ben, release } = await markedClass();
    const { instructor } = room;
    await release();
    await instructor.call("board/project-settings", { lesson, latePercent: 50, isIndividual: false });
    await instructor.call("board/section", { students: [ben.view.student], section: "Friday" });
    expect((await resultOf(room, ada))!.earned).toBe(90);
    await instructor.call("board/section", { students: [ben.view.student], section: null });
    room.clock.now += DAY;
    await instructor.call("board/extension", { student: ben.view.student, lesson, due: START + DAY + 1 });
    expect((await ownWork(ada)).feedback!.points).toBe(100);
    await instructor.call("board/extension", { student: ben.view.student, lesson, due: null });
    await instructor.call("board/unassign", { lesson });
    expect((await ownWork(ada)).feedback!.points).toBe(90);
});

test("an extension after a release is refused, or reopens the work so that its pushes count", async () => {
    const { room, ada, folder, release } = await markedClass();
    await release();
    await ownWork(ada);
    const extension = { student: ada.view.student, lesson, due: START + 3 * DAY };
    await expect(room.instructor.call("board/extension", extension)).rejects.toMatchObject({ code: "class.released" });
    expect((await room.snapshot()).students.map(({ extensions }) => extensions)).toEqual([
        undefined,
        undefined,
        undefined,
    ]);
    await room.instructor.call("board/extension", { ...extension, reopen: true });
    const id = await push(folder, { more: "" });
    expect(await ownWork(ada)).toMatchObject({
        repository: { submission: { commit: id, daysLate: 0 } },
        feedback: null,
    });
    expect(await release()).toMatchObject({ released: 0, notDue: 3 });
});

test("a written answer is not released before its deadline either", async () => {
    const { room, ada } = await setUp();
    await room.instructor.call("board/assign", { lesson: ESSAY, due: START + DAY });
    const progress = progressIn(ESSAY, { explain: START }, { answers: { why: "A draft." } });
    await ada.client.call("save", { lesson: ESSAY, progress: { progress, base: null } });
    await mark(room.instructor, { points: 1 }, { lesson: ESSAY, step: "explain" });
    const release = () => room.instructor.call("board/release", { lesson: ESSAY, released: true });
    expect(await release()).toEqual({ released: 0, waiting: 1, notDue: 1 });
    room.clock.now = START + DAY + 1;
    expect(await release()).toEqual({ released: 1, waiting: 0, notDue: 0 });
});
