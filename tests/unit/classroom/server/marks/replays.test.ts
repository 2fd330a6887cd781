/** What the server makes of replays: the real verifier, with a fake VM. */
import { rmSync } from "node:fs";
import { afterAll, describe, expect, test } from "vitest";
import { gradeClass, totalOf } from "../../../../../src/classroom/grades/grades";
import { readSubmissions } from "../../../../../src/classroom/grades/submissions/submissions";
import { markOf } from "../../../../../src/classroom/server/marks";
import { RUN_ATTEMPTS, WAIT, type Verifier } from "../../../../../src/classroom/server/verification/queue";
import { readCatalog } from "../../../../../src/classroom/verify/catalog";
import { VerdictFile } from "../../../../../src/classroom/verify/verdict-file";
import { verify } from "../../../../../src/classroom/verify/verify";
import { verifyClass } from "../../../../../src/classroom/verify/verify-class";
import { FIRST, midterm, midtermFiles, scheduleExam } from "../../../../class/exam-course";
import { join, typed } from "../../../../class/students";
import { folderWith, LESSON as lesson, seedOf, tinyCourse } from "../../grades/tiny-course";
import { fakeVm } from "../../verify/fake-vm";
import { openClass, START, temporaryFolder } from "../test-class";
import { DAY, exportHandIns, resultIn, send, server, solved } from "./marked-class";
import { reuseOwnCourse } from "../../../authoring/cached-course";

reuseOwnCourse();

const folders = [folderWith(tinyCourse), folderWith(midtermFiles)];
const catalog = await readCatalog(folders);
afterAll(() => folders.forEach(folder => rmSync(folder, { recursive: true })));

const ADA = seedOf(1);
const shortcut = (at: number) => solved(ADA, "greet", at, { commands: ["solve"] });
const lost = () => Promise.reject(new Error("The VM is gone."));

async function setUp() {
    const vm = { state: "working" as "working" | "not starting" | "lost", replays: 0 };
    const openVm = async (_: unknown, signal: AbortSignal) =>
        vm.state === "not starting" ? lost() : fakeVm(signal, vm.state === "lost" ? { openShell: lost } : {});
    const verifier: Verifier = {
        jobs: 1,
        async verify(work) {
            const { withSeed } = catalog.find(work.handed.id)!;
            return verify({ ...work, withSeed }, { openVm, milliseconds: 60_000 }).finally(() => vm.replays++);
        },
    };
    const room = await openClass({ server, verifier, exams: [midterm] });
    const ada = await join(room, "Ada", ADA);
    let awaited = 0;
    const queue = () => room.classes.verification!.onBoard(room.classes.main)!.queue;
    return {
        room,
        ada,
        vm,
        queue,
        /** Lets time pass, and waits for the replay that is then due. */
        async replay(wait: number = WAIT.unfinished) {
            awaited++;
            room.clock.now += wait;
            await expect.poll(() => vm.replays === awaited && !queue().some(({ running }) => running)).toBe(true);
        },
        greet: async () => (await resultIn(room, 1)).steps.greet!,
        health: async () => (await fetch(`${room.url}class/health`)).json(),
    };
}

test("a failed verdict outlasts replays that prove nothing, and gives way to one that succeeds", async () => {
    const { room, ada, vm, replay, greet } = await setUp();
    await send(ada, shortcut(START));
    await replay();
    expect(await greet()).toMatchObject({ earned: 0, verdict: { status: "failed" } });
    vm.state = "lost";
    await send(ada, solved(ADA, "tidy", room.clock.now));
    await replay();
    expect(await greet()).toMatchObject({ earned: 0, verdict: { status: "failed" } });
    await room.instructor.call("board/verify-again", { lesson });
    await replay(0);
    expect(await greet()).toMatchObject({ earned: 0, verdict: { status: "failed" } });
    vm.state = "working";
    await send(ada, solved(ADA, "greet", room.clock.now));
    await replay();
    expect(await greet()).toMatchObject({ earned: 3, verdict: { status: "verified" } });
    const { events } = await room.instructor.call("board/mark-history", { student: 1, lesson });
    expect(events.filter(({ change }) => !("step" in change) || change.step === "greet")).toMatchObject([
        { by: null, change: { verdict: { status: "failed", why: expect.stringContaining("hidden check") } } },
        { by: "Instructor", change: { kind: "verify-again" } },
        { change: { verdict: { status: "verified" } } },
    ]);
});

describe("a replay that could not run", () => {
    test("degrades the health, and is retried after longer and longer waits", async () => {
        const { room, ada, vm, queue, replay, greet, health } = await setUp();
        vm.state = "not starting";
        await send(ada, shortcut(START));
        await replay();
        expect(await health()).toEqual({ status: "degraded", problems: ["class.verification-failed"] });
        await replay(WAIT.retry);

        // Ben's replay is due after Ada's would be without the back-off, and its success does not hide her fault
        vm.state = "working";
        await ada.client.call("save", { lesson, transcript: [typed("ls", 1)] });
        room.clock.now += 1;
        const ben = await join(room, "Ben");
        await send(ben, solved(ben.view.seed, "tidy", room.clock.now));
        await replay(WAIT.unfinished);
        expect([queue(), await health()]).toMatchObject([[{ student: 1 }], { status: "degraded" }]);

        await replay(WAIT.retry);
        expect([await greet(), await health()]).toMatchObject([{ verdict: { status: "failed" } }, { status: "ok" }]);
    });

    test("is left to the instructor if the work breaks it off every time", async () => {
        const { ada, vm, queue, replay, greet, health } = await setUp();
        vm.state = "lost";
        await send(ada, solved(ADA, "greet", START));
        for (let count = 0; count < RUN_ATTEMPTS; count++) await replay(WAIT.longestRetry);
        expect([queue(), await greet(), await health()]).toMatchObject([
            [],
            { earned: 0, unverified: "held", verdict: { status: "not-verified" } },
            { status: "ok" },
        ]);
    });
});

describe("lateness", () => {
    const due = START + DAY;

    test.each([
        ["in a new VM", () => solved(ADA, "greet", START + 7 * DAY).recording, "late"],
        ["with the clock set back", () => solved(ADA, "greet", START).recording, "late"],
        [
            "in the same VM",
            () => {
                const { recording } = shortcut(START);
                return {
                    ...recording,
                    events: [...recording.events, ...solved(ADA, "greet", START + 7 * DAY).recording.events],
                };
            },
            "late",
        ],
    ])("is that of the work that was verified, if a shortcut is redone %s", async (_, redone, lateness) => {
        const { room, ada, replay, greet } = await setUp();
        await room.instructor.call("board/assign", { lesson, due });
        await send(ada, shortcut(START));
        room.clock.now += 7 * DAY;
        await ada.client.call("recording", { lesson, recording: redone() });
        await replay();
        await expect.poll(greet).toMatchObject({ verdict: { status: "verified" } });
        expect((await greet()).pass).toMatchObject({
            lateness,
            receivedAt: START + 7 * DAY,
            first: { receivedAt: START },
        });
        expect(markOf(room.classes.main, 1, [lesson], { late: "drop-received-late" }).earned).toBe(0);
    });

    test("is not caused by going on after the due date, or by doing the step again", async () => {
        const { room, ada, replay, greet } = await setUp();
        await room.instructor.call("board/assign", { lesson, due });
        const work = solved(ADA, "greet", START);
        await send(ada, work);
        await replay();
        room.clock.now += 7 * DAY;
        const events = [...work.recording.events, ...solved(ADA, "tidy", room.clock.now).recording.events];
        await ada.client.call("recording", { lesson, recording: { ...work.recording, events } });
        await send(ada, solved(ADA, "greet", room.clock.now + 100));
        await room.instructor.call("board/verify-again", { lesson });
        await replay(0);
        expect((await greet()).pass).toEqual({ at: START, receivedAt: START, lateness: "on-time" });
    });

    test("is the same if `grades --verify` replays the export of a server that does not verify", async () => {
        const room = await openClass({ server });
        const ada = await join(room, "Ada", ADA);
        await room.instructor.call("board/assign", { lesson, due });
        await send(ada, shortcut(START), solved(ADA, "tidy", START + 50));
        room.clock.now += 7 * DAY;
        await send(ada, solved(ADA, "greet", room.clock.now));
        const zip = await exportHandIns(room.instructor, { late: "drop-late" });
        const { students } = gradeClass(await readSubmissions(zip), catalog);
        await verifyClass(students, {
            ...{ catalog, only: undefined, jobs: 1, milliseconds: 60_000, say() {}, async prepare() {} },
            earlier: new VerdictFile(`${temporaryFolder()}/verdicts.json`),
            openVm: async (_, signal) => fakeVm(signal),
        });
        expect(students.map(totalOf)).toEqual([2]);
    });
});

test("an exam is replayed only in the student's own variant", async () => {
    const { room, ada, replay } = await setUp();
    await ada.client.call("exam/start", { exam: await scheduleExam(room.instructor, START) });
    const foreign = { ...solved(seedOf(9), "write", START, { lesson: FIRST }), origin: ADA };
    await send(ada, foreign, solved(ADA, "copy", START + 50, { lesson: FIRST }));
    await replay();
    expect((await resultIn(room, 1, FIRST)).steps).toMatchObject({
        write: { earned: 0, verdict: { status: "failed", why: expect.stringContaining("another variant") } },
        copy: { earned: 3, verdict: { status: "verified" } },
    });
});
