import { expect, test } from "vitest";
import { commit, PROJECT as lesson, rightFiles } from "../../../../class/project-course";
import { START } from "../test-class";
import { cloneFor, DAY, mark, ownWork, push, resultOf, runTests, setUp, submitted } from "./project-class";

const HOUR = DAY / 24;
const settings = { lesson, latePercent: 10, isIndividual: false };

test("a push counts by the server's clock, and a later due date changes no submission", async () => {
    const { room, ada, ben, folder } = await setUp();
    const first = await push(folder, rightFiles);
    room.clock.now = START + DAY + 1;
    await commit(folder, { FAILS: "serve" }, { GIT_COMMITTER_DATE: "2020-01-01T00:00:00Z" });
    const second = await push(folder, { more: "" });
    const before = { submission: { commit: first, daysLate: 0 }, hasLaterPush: true };
    expect((await ownWork(ada)).repository).toMatchObject({ ...before, offer: { commit: second, daysLate: 1 } });
    await room.instructor.call("board/extension", { student: ada.view.student, lesson, due: START + 2 * DAY });
    expect((await ownWork(ben)).repository).toMatchObject({ ...before, offer: { commit: second, daysLate: 0 } });
    const third = await push(folder, { most: "" });
    await room.instructor.call("board/extension", { student: ada.view.student, lesson, due: null });
    expect(await submitted(ben)).toMatchObject({ commit: third, daysLate: 1 });
});

test("the same late work earns the same, whether or not a note was pushed on time", async () => {
    const { room, ada, ben, cem, folder } = await setUp();
    await room.instructor.call("board/project-settings", settings);
    await push(folder, { FAILS: "build serve hidden" });
    room.clock.now = START + DAY + HOUR;
    const late = { ...rightFiles, FAILS: "hidden" };
    const [id] = [await push(folder, late), await push(await cloneFor(room, cem), late)];
    expect((await ownWork(ben)).repository).toMatchObject({ cost: 0, offer: { commit: id, cost: 10 } });

    await expect(ben.client.call("submit", { lesson, commit: id, cost: 0 })).rejects.toThrow("has changed");
    await expect(cem.client.call("submit", { lesson, commit: id, cost: 10 })).rejects.toThrow("has changed");
    // the cost is that of the push, however long the team takes to decide
    room.clock.now += 3 * DAY;
    await ben.client.call("submit", { lesson, commit: id, cost: 10 });
    await runTests(room.instructor);
    expect([(await resultOf(room, ada))!.earned, (await resultOf(room, cem))!.earned]).toEqual([54, 54]);
    expect((await ownWork(ada)).repository).toMatchObject({ chosenBy: "Ben B", cost: 10, offer: null });
});

test("a late push replaces a late submission by itself only if it adds no late day", async () => {
    const { room, ada, folder } = await setUp();
    await room.instructor.call("board/project-settings", settings);
    room.clock.now = START + DAY + HOUR;
    await push(folder, rightFiles);
    room.clock.now += HOUR;
    const sameDay = await push(folder, { one: "" });
    room.clock.now += DAY;
    expect((await ownWork(ada)).repository!.nextPush).toEqual({ outcome: "later-day", daysLate: 2, cost: 20 });
    await push(folder, { two: "" });
    expect(await submitted(ada)).toMatchObject({ commit: sameDay, daysLate: 1 });
});

test("after the results were seen only staff replace the submission, and the history shows it", async () => {
    const { room, ada, folder } = await setUp();
    const { instructor } = room;
    const key = { student: ada.view.student, lesson };
    const first = await push(folder, { ...rightFiles, FAILS: "hidden" });
    await runTests(instructor);
    await mark(instructor, { points: 15 });
    room.clock.now = START + DAY + 1;
    await instructor.call("board/release", { lesson, released: true });
    expect((await ownWork(ada)).feedback!.points).toBe(75);
    const second = await push(folder, { FAILS: "" });

    await instructor.call("board/release", { lesson, released: false });
    await instructor.call("board/assign", { lesson, due: null });
    await push(folder, { more: "" });
    await expect(ada.client.call("submit", { lesson, commit: second, cost: 0 })).rejects.toThrow(
        "only your instructor",
    );
    expect((await ownWork(ada)).repository).toMatchObject({ submission: { commit: first }, offer: null });
    expect((await resultOf(room, ada))!.earned).toBe(75);

    await instructor.call("board/choose-submission", { ...key, commit: second });
    await runTests(instructor);
    await mark(instructor, { points: 1 });
    expect((await resultOf(room, ada))!.earned).toBe(81);
    await instructor.call("board/choose-submission", { ...key, commit: first });
    await runTests(instructor);
    expect((await resultOf(room, ada))!.earned).toBe(75);
    const { events } = await instructor.call("board/mark-history", key);
    expect(events.flatMap(({ by, change }) => (change.kind === "submission" ? [[by, change.commit]] : []))).toEqual([
        ["Ada A", first],
        ["Instructor", second],
        ["Instructor", first],
    ]);
});

test("a release that nobody has read locks nothing once it is withdrawn", async () => {
    const { room, ada, folder } = await setUp();
    await room.instructor.call("board/assign", { lesson, due: null });
    await push(folder, rightFiles);
    await runTests(room.instructor);
    await mark(room.instructor, {});
    for (const released of [true, false]) await room.instructor.call("board/release", { lesson, released });
    expect(await push(folder, { more: "" })).toBe((await submitted(ada))!.commit);
});
