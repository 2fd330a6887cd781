/** Lateness goes by the server's clock, except for its outages. */
import { cpSync } from "node:fs";
import { expect, onTestFinished, test, vi } from "vitest";
import { gradeClass, totalOf } from "../../../../../src/classroom/grades/grades";
import { readSubmissions } from "../../../../../src/classroom/grades/submissions/submissions";
import { GRACE } from "../../../../../src/classroom/server/data/outages";
import { HEARTBEAT } from "../../../../../src/classroom/server/uptime";
import { MINUTE } from "../../../../class/exam-course";
import { PORTS as lesson } from "../../../../class/small-site";
import { join, progressIn } from "../../../../class/students";
import { listed } from "../../lti/fake-lms";
import { Canvas } from "../../lti/profiles/canvas";
import { connected } from "../../lti/profiles/profile";
import { downgrade } from "../downgrade";
import { openClass, START, temporaryFolder, type TestClass } from "../test-class";
import { DAY, exportHandIns, gradebookIn } from "./marked-class";

const DUE = START + DAY;

const passedAt = (at: number) => ({
    lesson,
    progress: { progress: progressIn(lesson, { port: at, stop: at }), base: null },
});

async function assigned(): Promise<TestClass> {
    const room = await openClass();
    await room.instructor.call("board/assign", { lesson, due: DUE });
    return room;
}

async function arrive(room: TestClass, name: string, at: number): Promise<void> {
    await (await join(room, name)).client.call("save", passedAt(at));
}

/** On the board, and in a gradebook that drops late steps. */
async function marksIn(room: TestClass): Promise<string[]> {
    const { rows } = await gradebookIn(room.instructor, { late: "drop-late" });
    return (await room.snapshot()).results.map(({ lateness }, at) => `${lateness} ${rows[at]!["Total (3)"]}`);
}

const [LATE, EXCUSED] = ["late 0", "reported-on-time 3"];

/** Minutes after the due date. */
test.each([
    { what: "without an outage", down: [], claimed: -1, arrives: 7 * 24 * 60, mark: LATE },
    { what: "in an outage", down: [[-10, 600]], claimed: -1, arrives: 601, mark: EXCUSED },
    { what: "in an outage, but after the due date", down: [[-10, 600]], claimed: 1, arrives: 601, mark: LATE },
    { what: "long before it was sent", down: [[-10, 600]], claimed: -1, arrives: 661, mark: LATE },
    { what: "before an outage that began too late", down: [[1, 600]], claimed: -1, arrives: 601, mark: LATE },
    { what: "in a short restart", down: [[-3, -2]], claimed: -2.5, arrives: 1, mark: LATE },
    {
        what: "in an outage with a brief recovery",
        down: [
            [-10, 5],
            [5.1, 600],
        ],
        claimed: -1,
        arrives: 601,
        mark: EXCUSED,
    },
    {
        what: "in the outage before the last",
        down: [
            [-10, 5],
            [90, 600],
        ],
        claimed: -1,
        arrives: 601,
        mark: LATE,
    },
])("work that claims to be done $what is $mark", async ({ down, claimed, arrives, mark }) => {
    let room = await assigned();
    for (const [since, until] of down) {
        room.clock.now = DUE + since! * MINUTE;
        room = await room.downUntil(DUE + until! * MINUTE);
    }
    room.clock.now = DUE + arrives * MINUTE;
    await arrive(room, "Ada", DUE + claimed * MINUTE);
    expect(await marksIn(room)).toEqual([mark]);
});

/** Needs fake timers. */
async function beatAt(room: TestClass, now: number): Promise<void> {
    room.clock.now = now;
    await vi.advanceTimersByTimeAsync(HEARTBEAT);
    await room.classes.main.db.write(() => undefined);
}

test.each([
    { lastBeat: -10, mark: EXCUSED },
    { lastBeat: 1, mark: LATE },
])("after a crash $lastBeat minutes from the due date, work is $mark", async ({ lastBeat, mark }) => {
    vi.useFakeTimers({ toFake: ["Date", "setInterval", "clearInterval"] });
    onTestFinished(() => void vi.useRealTimers());
    const crashed = await assigned();
    await beatAt(crashed, DUE + lastBeat * MINUTE);
    // what a killed server would leave on disk
    const data = temporaryFolder();
    for (const name of ["class.sqlite", "class.sqlite-wal"]) cpSync(`${crashed.data}/${name}`, `${data}/${name}`);
    const room = await openClass({ data }, { now: DUE + DAY });
    await arrive(room, "Ada", DUE - MINUTE);
    room.clock.now += GRACE.most + 1;
    await arrive(room, "Ben", DUE - MINUTE);
    expect(await marksIn(room)).toEqual([mark, LATE]);
});

test("a suspended computer is an outage too, also for work that arrives before the server notices", async () => {
    vi.useFakeTimers({ toFake: ["Date", "setInterval", "clearInterval"] });
    onTestFinished(() => void vi.useRealTimers());
    const room = await assigned();
    await beatAt(room, DUE - 10 * MINUTE);
    room.clock.now = DUE + DAY;
    vi.setSystemTime(Date.now() + DAY);
    await arrive(room, "Ada", DUE - MINUTE);
    const published: unknown[] = [];
    room.classes.main.onResult(key => published.push(key));
    await beatAt(room, DUE + DAY);
    expect(published).toEqual([{ student: 1, lesson }]);
    await beatAt(room, DUE + DAY + GRACE.most + 1);
    await arrive(room, "Ben", DUE - MINUTE);
    expect(await marksIn(room)).toEqual([EXCUSED, LATE]);
});

test("an upgrade keeps the student's clock for the work that had arrived, and only for that", async () => {
    const before = await assigned();
    before.clock.now = DUE + 7 * DAY;
    await arrive(before, "Ada", DUE - 1);
    await before.close();
    downgrade(before.data, 7);
    const room = await before.downUntil(DUE + 8 * DAY);
    await arrive(room, "Ben", DUE - 1);
    expect(await marksIn(room)).toEqual([EXCUSED, LATE]);
});

test("`grades` goes by the server's clock too, except in an export of 1.1.0, which lists no outages", async () => {
    const room = await assigned();
    room.clock.now = DUE + 7 * DAY;
    await arrive(room, "Ada", DUE - 1);
    const submissions = await readSubmissions(await exportHandIns(room.instructor, { late: "drop-late" }));
    const totals = () => gradeClass(submissions, { find: () => undefined, lessons: [] }).students.map(totalOf);
    expect(totals()).toEqual([0]);
    delete submissions.adjustments!.outages;
    expect(totals()).toEqual([3]);
});

test("Canvas gets the time of arrival, and no points for it if late steps are dropped", async () => {
    const lms = await connected(Canvas);
    const activity = (await lms.add(`lesson:${lesson}`))[0]!;
    const [teacher, ada] = [await lms.open("Teacher", activity), await lms.open("Ada", activity)];
    await teacher.client.call("board/assign", { lesson, due: START + MINUTE });
    lms.server.clock.now += 30 * MINUTE;
    await ada.client.call("save", passedAt(START));
    await listed(teacher, { state: "sent", earned: 3 });
    expect(lms.submissionsOf("Ada")).toEqual([START + 30 * MINUTE]);
    await teacher.client.call("board/lms/policy", { verifiedOnly: false, late: "drop-late" });
    await listed(teacher, { state: "sent", earned: 0 });
});
