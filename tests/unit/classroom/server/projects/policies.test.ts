import { expect, test } from "vitest";
import { feedbackText } from "../../../../../src/classroom/api/feedback";
import { readCatalog } from "../../../../../src/classroom/verify/catalog";
import {
    ESSAY,
    PROJECT as lesson,
    projectCourse,
    projectSources,
    rightFiles,
    writeFiles,
} from "../../../../class/project-course";
import type { Joined } from "../../../../class/students";
import { reuseOwnCourse } from "../../../authoring/cached-course";
import { START, temporaryFolder } from "../test-class";
import { cloneFor, DAY, mark, options, ownWork, push, resultOf, runTests, setUp } from "./project-class";

reuseOwnCourse();

const spend = ({ client }: Joined, days: number) => client.call("spend-late-days", { lesson, days });
const lateDays = async (student: Joined) => (await ownWork(student)).repository!.lateDays;
const dispute = ({ client }: Joined, step = "report", request = "It has a table.") =>
    client.call("request-regrade", { lesson, step, request });

async function withBudget() {
    const scene = await setUp();
    await scene.room.instructor.call("board/project-settings", { lesson, latePercent: 10, lateDayBudget: 3 });
    return scene;
}

async function released() {
    const scene = await setUp();
    const { room, folder } = scene;
    await push(folder, rightFiles);
    await runTests(room.instructor);
    await mark(room.instructor, { points: 5 });
    room.clock.now = START + 2 * DAY;
    await expect(dispute(scene.ada)).rejects.toMatchObject({ code: "class.forbidden" });
    await room.instructor.call("board/release", { lesson, released: true });
    return scene;
}

test("a late day moves the team's due date, every member pays, and it can be spent afterwards", async () => {
    const { room, ada, ben, cem, folder } = await withBudget();
    room.clock.now = START + 2 * DAY + 1;
    await push(folder, rightFiles);
    await runTests(room.instructor);
    await mark(room.instructor, {});
    const earned = async () => (await resultOf(room, ben))!.earned;
    expect(await earned()).toBe(80);
    await spend(ada, 1);
    expect([await earned(), await lateDays(ben), await lateDays(cem)]).toEqual([
        90,
        { spent: 1, left: 2, most: 3 },
        { spent: 0, left: 3, most: 3 },
    ]);
    await expect(spend(ben, 4)).rejects.toThrow("That many late days");
    await spend(ben, 3);
    expect(await earned()).toBe(100);
    expect(await room.instructor.call("board/release", { lesson, released: true })).toMatchObject({ notDue: 2 });

    room.clock.now = START + 9 * DAY;
    await room.instructor.call("board/release", { lesson, released: true });
    expect(await lateDays(ada)).toMatchObject({ spent: 2, left: 1 });
    expect((await ownWork(ada)).feedback).toMatchObject({ points: 100, notes: ["2 late days were spent on it."] });
    await expect(spend(ada, 0)).rejects.toMatchObject({ code: "class.forbidden" });
    const { events } = await room.instructor.call("board/mark-history", { student: ben.view.student, lesson });
    expect(events.flatMap(({ change }) => (change.kind === "late-days" ? change.days : []))).toEqual([1, 3, 2]);
});

test("the budget is shared by all projects, and a team can spend only what its poorest member has", async () => {
    const { room, ada, ben } = await withBudget();
    const { db } = room.classes.main;
    await db.write(() => db.run("INSERT INTO late_days VALUES (?, 'projects/ship', 2)", ben.view.student));
    expect([await lateDays(ada), await lateDays(ben)]).toEqual([
        { spent: 0, left: 3, most: 1 },
        { spent: 0, left: 1, most: 1 },
    ]);
    await expect(spend(ada, 2)).rejects.toThrow("That many late days");
});

test("a project's limit holds, and a lower budget takes nothing back", async () => {
    const { room, cem } = await setUp();
    expect(await lateDays(cem)).toBeNull();
    await expect(spend(cem, 1)).rejects.toThrow("That many late days");
    await room.instructor.call("board/project-settings", { lesson, lateDayBudget: 5, mostLateDays: 2 });
    await expect(spend(cem, 3)).rejects.toThrow("That many late days");
    await spend(cem, 2);
    await room.instructor.call("board/project-settings", { lesson, lateDayBudget: 0 });
    expect(await lateDays(cem)).toEqual({ spent: 2, left: 0, most: 2 });
    room.clock.now = START + 3 * DAY;
    await push(await cloneFor(room, cem), rightFiles);
    expect((await ownWork(cem)).repository).toMatchObject({ due: START + 3 * DAY, submission: { daysLate: 0 } });
});

test("a regrade request waits in the queue, and its answer reaches the team and the history", async () => {
    const { room, ada, ben, cem } = await released();
    await dispute(ada);
    await dispute(ada);
    await expect(dispute(ben, "report", "Again")).rejects.toThrow("already been requested");
    await expect(dispute(cem)).rejects.toMatchObject({ code: "class.forbidden" });
    await expect(dispute(ada, "constructor")).rejects.toMatchObject({ code: "class.forbidden" });
    const queue = async () => (await room.snapshot()).results.flatMap(({ steps }) => steps["report"]?.disputed ?? []);
    expect(await queue()).toEqual([{ at: START + 2 * DAY, request: "It has a table." }]);
    expect((await ownWork(ben)).disputable!.items).not.toContain("report");

    await mark(room.instructor, { points: 15 });
    const key = { student: ben.view.student, lesson };
    await room.instructor.call("board/answer-regrade", { ...key, step: "report", answer: "So it has." });
    expect(await queue()).toEqual([]);
    expect(feedbackText((await ownWork(ben)).feedback!)).toContain(
        "Your report: 15 of 20\n  Regrade request: It has a table.\n  Answer: So it has.",
    );
    const { events } = await room.instructor.call("board/mark-history", key);
    expect(events.slice(-3).map(({ change }) => change)).toMatchObject([
        { kind: "regrade-request", points: 5 },
        { kind: "marked", points: 15 },
        { kind: "regrade-answer", points: 15, text: "So it has." },
    ]);
});

test("regrade requests end with their period", async () => {
    const { room, ada } = await released();
    expect((await ownWork(ada)).disputable!.until).toBe(START + 9 * DAY);
    room.clock.now = START + 9 * DAY;
    expect((await ownWork(ada)).disputable).toBeNull();
    await expect(dispute(ada)).rejects.toMatchObject({ code: "class.forbidden" });
    await room.instructor.call("board/project-settings", { lesson, regradeDays: 8 });
    await dispute(ada);
    await room.instructor.call("board/project-settings", { lesson: ESSAY, regradeDays: 0 });
    const { settings } = await room.instructor.call("board/marking", { lesson: ESSAY, step: "explain" });
    expect(settings.regradeDays).toBe(0);
});

test("a marking scheme becomes reusable comments once, and is not published", async () => {
    expect([...projectCourse.files.values()].join()).not.toContain("without a reason");
    const catalog = await readCatalog([writeFiles(temporaryFolder(), projectSources)]);
    const withSource = { ...options, sourceOf: async (id: string) => catalog.find(id) };
    const { room: first, folder } = await setUp();
    await push(folder, rightFiles);
    let room = await first.restart(withSource);
    const marking = () => room.instructor.call("board/marking", { lesson, step: "report" });
    const [reason, other] = (await marking()).comments;
    expect([reason, other]).toMatchObject([{ deduction: 10 }, { deduction: 5 }]);
    await mark(room.instructor, { reused: [reason!.id] });
    await room.instructor.call("board/change-comment", { id: other!.id, comment: null });
    room = await room.restart(withSource);
    expect(await marking()).toMatchObject({ comments: [reason], rows: [{ points: 10 }] });
});
