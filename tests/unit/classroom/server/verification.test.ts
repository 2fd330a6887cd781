/** The queue of `class --verify`, with replays that the test ends. */
import { expect, test } from "vitest";
import type { Verdicts } from "../../../../src/classroom/grades/marking/verdicts";
import { markOf } from "../../../../src/classroom/server/marks";
import { WAIT, type Verifier } from "../../../../src/classroom/server/verification/queue";
import { PORTS, REPAIR as lesson } from "../../../class/small-site";
import { join, progressIn } from "../../../class/students";
import { openClass, type TestClass } from "./test-class";

const verified: Verdicts = { shop: { status: "verified" } };
const failed: Verdicts = { shop: { status: "failed", why: "No shop." } };
const queueOf = async (room: TestClass) => (await room.snapshot()).settings.verifying!;
const mark = (room: TestClass, student: number, verifiedOnly = true) =>
    markOf(room.classes.main, student, [lesson], { late: "count", verifiedOnly });

/** Each student has passed the challenge, and a step of an ordinary lesson. */
async function setUp(...names: string[]) {
    const replays: { resolve: (verdicts: Verdicts) => void; reject: (error: Error) => void }[] = [];
    const verifier: Verifier = {
        jobs: 1,
        verify: (_, signal) =>
            new Promise((resolve, reject) => {
                replays.push({ resolve, reject });
                signal.addEventListener("abort", () => reject(new Error("stopped")));
            }),
    };
    const room = await openClass({ verifier });
    const students = [];
    for (const name of names) {
        const student = await join(room, name);
        for (const progress of [progressIn(lesson, { shop: 1 }), progressIn(PORTS, { port: 1 })])
            await student.client.call("save", { lesson: progress.lesson, progress: { progress, base: null } });
        students.push(student);
    }
    room.clock.now += WAIT.finished;
    async function next() {
        await expect.poll(() => replays).toHaveLength(1);
        return replays.pop()!;
    }
    return { room, students, verifier, next };
}

test("challenges are replayed in turn, with an estimate, and verdicts decide the marks", async () => {
    const { room, next } = await setUp("Ada", "Bo", "Cy");
    const first = await next();
    expect(await queueOf(room)).toMatchObject({
        queue: [{ student: 1, running: true }, { running: false }, {}],
        minutes: null,
    });
    room.clock.now += 3 * 60_000;
    first.resolve(verified);
    const second = await next();
    expect(await queueOf(room)).toMatchObject({ queue: [{ student: 2 }, { student: 3 }], minutes: 6 });
    second.resolve(failed);
    await next();
    expect([1, 2, 3].map(student => mark(room, student))).toMatchObject([
        { earned: 1, held: null },
        { earned: 0, held: null },
        { earned: 0, held: "not-verified" },
    ]);
    expect([1, 2, 3].map(student => mark(room, student, false).earned)).toEqual([1, 0, 0]);
    const { content, notes } = await room.instructor.download("board/gradebook", { lessons: [lesson] });
    expect(await content.text()).toMatch(
        /Ada,,1,1,.*,verified\s+Bo,,2,0,.*,failed verification\s+Cy,,3,,.*,held: not verified/,
    );
    expect(notes).toEqual([expect.stringMatching(/^Cy .* not verified/)]);
    await room.instructor.call("board/override", {
        student: 2,
        lesson,
        step: "shop",
        override: { passed: true, note: "Seen" },
    });
    expect(mark(room, 2).earned).toBe(1);
});

test("a restart keeps verdicts, and resumes the queue", async () => {
    const { room, next, verifier } = await setUp("Ada", "Bo");
    (await next()).resolve(failed);
    await next();
    const again = await room.restart({ verifier });
    expect(await queueOf(again)).toMatchObject({ queue: [{ student: 2 }] });
    (await next()).resolve(verified);
    await expect.poll(() => [mark(again, 1, false).earned, mark(again, 2).earned]).toEqual([0, 1]);
});

test("a later recording or an instructor brings a new replay", async () => {
    const { room, students, next } = await setUp("Ada");
    (await next()).resolve(failed);
    await expect.poll(() => queueOf(room)).toMatchObject({ queue: [] });
    const { client, view } = students[0]!;
    await client.call("recording", { lesson, recording: { seed: view.seed, version: 1, events: [] } });
    room.clock.now += WAIT.finished;
    (await next()).resolve(verified);
    await expect.poll(() => mark(room, 1).earned).toBe(1);
    await room.instructor.call("board/verify-again", { lesson });
    (await next()).resolve(failed);
    await expect.poll(() => mark(room, 1).earned).toBe(0);
});

test("a replay that cannot run is retried after the others, and a deleted student's is dropped", async () => {
    const { room, next } = await setUp("Ada", "Bo");
    (await next()).reject(new Error("No image."));
    const second = await next();
    expect(await queueOf(room)).toMatchObject({ queue: [{ student: 2 }, { student: 1 }], problem: "No image." });
    await room.instructor.call("board/delete-student", { student: 2 });
    second.resolve(verified);
    room.clock.now += WAIT.retry;
    (await next()).resolve(verified);
    await expect.poll(() => queueOf(room)).toMatchObject({ queue: [], problem: null });
    expect(mark(room, 1).earned).toBe(1);
});
