/** A pass that no replay has confirmed: it is held, unless staff or an earlier release let it count. */
import { readFileSync } from "node:fs";
import { join as joinPath } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { gradeClass, totalOf, type GradeOptions } from "../../../../../src/classroom/grades/grades";
import { readSubmissions } from "../../../../../src/classroom/grades/submissions/submissions";
import { verdictsByVersion } from "../../../../../src/classroom/server/data/verdicts";
import type { Verdicts } from "../../../../../src/classroom/grades/marking/verdicts";
import { CLAIM } from "../../../../../src/classroom/lti/names";
import { WAIT, type Verifier } from "../../../../../src/classroom/server/verification/queue";
import { verificationNotes } from "../../../../../src/cli/commands/class/announcement";
import { classSettings } from "../../../../../src/cli/commands/class/options";
import { verifierFor } from "../../../../../src/cli/commands/class/verifier";
import { grades } from "../../../../../src/cli/commands/grades";
import { delay } from "../../../../../src/shared/async/abort";
import { deferred } from "../../../../../src/shared/async/deferred";
import { FIRST, midterm, midtermFiles, MINUTE, scheduleExam } from "../../../../class/exam-course";
import { PORTS, REPAIR } from "../../../../class/small-site";
import { clientOf, join } from "../../../../class/students";
import { FakeLms, listed, saying } from "../../lti/fake-lms";
import { downgrade } from "../downgrade";
import { acceptAll, courseFolder, examClass, pass, refused } from "../exams/exam-class";
import { openClass, START, temporaryFolder, type TestClass } from "../test-class";
import { exportHandIns, gradebookIn, resultIn } from "./marked-class";
import { reuseOwnCourse } from "../../../authoring/cached-course";

reuseOwnCourse();

const finding = (verdicts: Verdicts): Verifier => ({
    jobs: 1,
    verify: async () => verdicts,
});

/** The total and its basis in the board's gradebook, then in what `grades` makes of the board's zip. */
async function exported(room: TestClass, ...flags: string[]): Promise<string[]> {
    const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
    onTestFinished(() => log.mockRestore());
    const [row] = (await gradebookIn(room.instructor, { lessons: [FIRST] })).rows;
    const output = temporaryFolder();
    const zip = await exportHandIns(room.instructor, { lessons: [FIRST] });
    await grades.run([
        zip,
        "--course",
        courseFolder(midtermFiles),
        "--output",
        output,
        "--no-verify",
        "--from-board",
        ...flags,
    ]);
    const cells = readFileSync(joinPath(output, "grades.csv"), "utf8").split("\n")[1]!.split(",");
    return [`${row!["Total (5)"]} ${row!.Basis}`, `${cells[2]} ${cells[5]}`];
}

test("an exam's reported pass is held everywhere until the instructor accepts it", async () => {
    const { room, exam, ada } = await examClass();
    const results = async () => (await ada.client.call("exam/results", { exam })).results[0];
    await ada.client.call("exam/start", { exam });
    await pass(ada, "write");
    await ada.client.call("exam/finish", { exam });
    await room.instructor.call("board/release-exam", { exam, released: true });
    expect(await resultIn(room, 1, FIRST)).toMatchObject({ held: true, steps: { write: { unverified: "held" } } });
    expect(await results()).toMatchObject({ earned: 0, isPending: true });
    expect(await exported(room)).toEqual([" held: not verified", " held: not verified"]);
    expect((await exported(room, "--accept-unverified"))[1]).toBe("2 self-reported");
    expect((await gradebookIn(room.instructor)).notes).toEqual([expect.stringMatching(/^Ada .* not verified.* held/)]);

    await acceptAll(room.instructor);
    expect(await results()).toMatchObject({ earned: 2, isPending: false, isUnverified: true });
    expect(await exported(room)).toEqual(["2 self-reported", "2 self-reported"]);
    const work = { student: 1, lesson: FIRST };
    await room.instructor.call("board/accept-unverified", { ...work, accepted: false });
    expect(await results()).toMatchObject({ earned: 0, isPending: true });
    expect((await room.instructor.call("board/mark-history", work)).events.map(({ change }) => change)).toEqual(
        [true, false].map(accepted => ({ kind: "acceptance", accepted })),
    );
});

test("accepting covers neither a later pass nor a classmate, and only a challenge has it", async () => {
    const { room, exam, ada } = await examClass();
    for (const student of [ada, await join(room, "Ben")]) {
        await student.client.call("exam/start", { exam });
        await pass(student, "write");
    }
    await room.instructor.call("board/accept-unverified", { lesson: FIRST, student: 1, accepted: true });
    await pass(ada, "copy");
    expect((await room.snapshot()).results).toMatchObject([
        { held: true, steps: { write: { unverified: "accepted" }, copy: { unverified: "held" } } },
        { held: true },
    ]);
    const other = room.instructor.call("board/accept-unverified", { lesson: PORTS, accepted: true });
    await refused(other, "class.bad-request");
});

test.each([
    [{ status: "verified" }, "2 verified"],
    [{ status: "failed", why: "No fish." }, "0 failed verification"],
    [{ status: "not-verified", why: "It differed." }, " held: not verified"],
] as const)("an exam is replayed, and %o gives '%s'", async (verdict, mark) => {
    const room = await openClass({ exams: [midterm], verifier: finding({ write: verdict }) });
    const ada = await join(room, "Ada");
    await ada.client.call("exam/start", { exam: await scheduleExam(room.instructor, START) });
    await pass(ada, "write");
    room.clock.now += WAIT.unfinished;
    await expect.poll(async () => (await resultIn(room, 1, FIRST)).steps.write!.verdict).toEqual(verdict);
    expect(await exported(room)).toEqual([mark, mark]);
});

test("`class` verifies every challenge unless it is told otherwise", () => {
    const opened = (values: Parameters<typeof verifierFor>[0]) =>
        verifierFor(values, undefined)?.({ published: [], examSources: [] });
    expect(opened({ jobs: "2" })).toMatchObject({ sparesCounted: true, jobs: 2 });
    expect(opened({ verify: true })).toMatchObject({ sparesCounted: false });
    expect(opened({ "no-verify": true })).toBeUndefined();
    expect([{}, { "no-verify": true }].map(values => classSettings(values).countsUnverified)).toEqual([false, true]);
    for (const values of [{ jobs: "2" }, { verify: true }])
        expect(() => opened({ ...values, "no-verify": true })).toThrow(expect.objectContaining({ code: "cli.usage" }));
});

/** A student's total in the challenge, in the board's gradebook and in what `grades` reads from the board's zip. */
async function totals(room: TestClass, options: GradeOptions = {}): Promise<string[]> {
    const [row] = (await gradebookIn(room.instructor, { lessons: [REPAIR] })).rows;
    const { lessons } = await room.snapshot();
    const zip = await readSubmissions(await exportHandIns(room.instructor, { lessons: [REPAIR] }));
    const { students } = gradeClass(zip, { lessons, find: id => lessons.find(one => one.id === id) }, options);
    return [row!["Total (1)"]!, String(totalOf(students[0]!) ?? "")];
}

test("a challenge that could not be verified is held everywhere until the instructor accepts it", async () => {
    const lms = await FakeLms.open({ verifier: finding({ shop: { status: "not-verified", why: "It differed." } }) });
    const teacher = await lms.enter("Teacher", { [CLAIM.resourceLink]: { id: "other" } });
    const ada = await lms.enter("Ada", { [CLAIM.custom]: { drydock: `lesson:${REPAIR}` } });
    await pass(ada, "shop", REPAIR);
    lms.server.clock.now += WAIT.finished;
    const notes = async () => (await gradebookIn(teacher.client)).notes.join();
    const { db } = lms.server.classes.byId(teacher.classId)!;
    await expect.poll(() => verdictsByVersion(db, { student: ada.student!, lesson: REPAIR })).not.toEqual({});
    await listed(teacher, { state: "held", reason: "Not verified." });
    expect([lms.scores(), await notes()]).toEqual([[], expect.stringMatching(/not verified.* held/)]);
    await teacher.client.call("board/accept-unverified", { lesson: REPAIR, accepted: true });
    await expect.poll(() => lms.scores()).toMatchObject([{ scoreGiven: 1, comment: saying("Not verified") }]);
});

test("a server that cannot replay holds a challenge, unless it has --no-verify", async () => {
    const holding = await openClass({ countsUnverified: false });
    await pass(await join(holding, "Ada"), "shop", REPAIR);
    expect(await totals(holding)).toEqual(["", ""]);
    const counting = await holding.restart({ countsUnverified: true });
    expect(await totals(counting)).toEqual(["1", "1"]);
    // as `grades --verify` reads it
    expect(await totals(counting, { countsUnverified: false })).toEqual(["1", ""]);
    expect(await totals(await counting.restart({ countsUnverified: false }))).toEqual(["", ""]);
});

test("the start says what becomes of challenges that the server does not replay", () => {
    expect(verificationNotes({ verifier: finding({}) })).toEqual([]);
    expect(verificationNotes({}).join(" ")).toMatch(/cannot replay.* held .*--no-verify/);
    expect(verificationNotes({ countsUnverified: true }).join(" ")).toMatch(/not verified.* count as/);
});

test("an upgrade neither holds nor replays the passes that counted, until staff ask for it", async () => {
    const before = await openClass();
    await pass(await join(before, "Ada"), "shop", REPAIR);
    await before.close();
    downgrade(before.data, 9);
    const verifier = { ...finding({ shop: { status: "failed", why: "No shop." } }), sparesCounted: true };
    const queue = async ({ snapshot }: TestClass) => (await snapshot()).settings.verifying!.queue;
    const withFlag = await before.restart({
        verifier: { jobs: 1, verify: (_, signal) => delay(60_000, signal).then(() => ({})) },
    });
    expect(await queue(withFlag)).toMatchObject([{ student: 1 }]);

    const room = await withFlag.restart({ verifier });
    await pass(await join(room, "Ben"), "shop", REPAIR);
    expect(await queue(room)).toMatchObject([{ student: 2 }]);
    expect(await resultIn(room, 2, REPAIR)).toMatchObject({ held: true, earned: 0 });
    expect(await totals(room)).toEqual(["1", "1"]);
    await room.instructor.call("board/verify-again", { lesson: REPAIR, student: 1 });
    await expect.poll(() => totals(room)).toEqual(["0", "0"]);
});

test("a zip from a board of 1.2.0 keeps the marks that it gave to unverified passes", async () => {
    const room = await openClass({ countsUnverified: false });
    await pass(await join(room, "Ada"), "shop", REPAIR);
    const zip = await readSubmissions(await exportHandIns(room.instructor, { late: "count" }));
    const total = () => totalOf(gradeClass(zip, { lessons: [], find: () => undefined }).students[0]!);
    expect(total()).toBeUndefined();
    for (const evidence of Object.values(zip.adjustments!.evidence!)) delete evidence.counted;
    expect(total()).toBe(1);
});

test.each([
    { released: true, mark: "2 self-reported", queued: 0 },
    { released: false, mark: " held: not verified", queued: 1 },
])("an upgrade gives an exam with released: $released the mark '$mark'", async ({ released, mark, queued }) => {
    const { room: before, exam, ada } = await examClass();
    await ada.client.call("exam/start", { exam });
    await pass(ada, "write");
    await ada.client.call("exam/finish", { exam });
    await before.instructor.call("board/release-exam", { exam, released });
    await before.close();
    downgrade(before.data, 7);
    const { promise: found, resolve } = deferred<Verdicts>();
    const room = await before.restart({ exams: [midterm], verifier: { ...finding({}), verify: () => found } });
    expect((await room.snapshot()).settings.verifying!.queue).toHaveLength(queued);
    expect(await exported(room)).toEqual([mark, mark]);

    await room.instructor.call("board/verify-again", { lesson: FIRST });
    resolve({ write: { status: "failed", why: "No fish." } });
    await expect.poll(async () => (await resultIn(room, 1, FIRST)).steps.write!.verdict?.status).toBe("failed");
});

test("the LMS gets a released exam's unverified mark only after the decision, and with a comment", async () => {
    const lms = await FakeLms.open({ exams: [midterm] });
    const teacher = await lms.enter("Teacher", { [CLAIM.resourceLink]: { id: "other" } });
    const exam = await scheduleExam(clientOf({ ...lms.server, id: teacher.classId }, lms.server.secret), START);
    const ada = await lms.enter("Ada", { [CLAIM.custom]: { drydock: `exam:${exam}` } });
    await ada.client.call("exam/start", { exam });
    await pass(ada, "write");
    lms.server.clock.now += 60 * MINUTE;
    await teacher.client.call("board/release-exam", { exam, released: true });
    await listed(teacher, { state: "held", reason: "Not verified." });
    expect(lms.scores()).toEqual([]);
    await acceptAll(teacher.client);
    await expect.poll(() => lms.scores()).toMatchObject([{ scoreGiven: 2, comment: saying("Not verified") }]);
});

test("a challenge's score reaches the LMS only after its replay, and says so", async () => {
    const lms = await FakeLms.open({ verifier: finding({ shop: { status: "verified" } }) });
    const teacher = await lms.enter("Teacher", { [CLAIM.resourceLink]: { id: "other" } });
    await pass(await lms.enter("Ada", { [CLAIM.custom]: { drydock: `lesson:${REPAIR}` } }), "shop", REPAIR);
    await listed(teacher, { state: "held", reason: "Not verified." });
    lms.server.clock.now += WAIT.finished;
    await expect.poll(() => lms.scores()).toMatchObject([{ scoreGiven: 1, comment: saying("checked by a replay") }]);
});

test("an export names a challenge's unverified marks on a server with --no-verify", async () => {
    const room = await openClass();
    for (const name of ["Ada", "Ben"]) await pass(await join(room, name), "shop", REPAIR);
    expect((await gradebookIn(room.instructor)).notes).toEqual([
        "2 students have steps in Repair the shop that are not verified. They count as reported.",
    ]);
});
