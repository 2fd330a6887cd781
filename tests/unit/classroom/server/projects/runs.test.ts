/** When a class server tests a submission again. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import type { Conditions } from "../../../../../src/classroom/grades/marking/runs";
import { WAIT, type Verifier } from "../../../../../src/classroom/server/verification/queue";
import { PROJECT as lesson, rightFiles, servedProject } from "../../../../class/project-course";
import { fixture } from "../../../compatibility/releases";
import { openClass, START, temporaryFolder, type TestClass } from "../test-class";
import { cloneFor, DAY, mark, options, push, resultOf, setUp, verifier } from "./project-class";

const FIRST: Conditions = { tests: "first", mirror: null, frozen: "", catalogue: {} };

/** Under any conditions but `FIRST`, the site is not served. `during` is awaited in each run. */
const under = (conditions: Conditions, during?: () => Promise<unknown>): Verifier => ({
    ...verifier,
    conditionsOf: async () => conditions,
    async testProject(work, signal) {
        await during?.();
        const tested = await verifier.testProject!(work, signal);
        if (conditions !== FIRST) tested.run.items.serve = { status: "failed" };
        return { ...tested, conditions };
    },
});

const queued = async (room: TestClass): Promise<number[]> =>
    (await room.snapshot()).settings.verifying!.queue.map(({ student }) => student);

async function drain(room: TestClass): Promise<void> {
    room.clock.now += WAIT.unfinished;
    await expect.poll(() => queued(room), { timeout: 20_000 }).toEqual([]);
}

/** Ada's team has 100 points, which are released. So has Cem, whose are not. */
async function halfReleased() {
    const { room: first, ada, cem, folder } = await setUp();
    const earlier = await push(folder, { ...rightFiles, draft: "" });
    await push(folder, { draft: "done" });
    await push(await cloneFor(first, cem), rightFiles);
    first.clock.now = START + 2 * DAY;
    let room = await first.restart({ ...options, verifier: under(FIRST) });
    await drain(room);
    for (const row of [0, 1]) await mark(room.instructor, {}, { row });
    await room.instructor.call("board/release", { lesson, released: true, students: [ada.view.student] });
    return {
        ada: ada.view.student,
        cem: cem.view.student,
        earlier,
        restart: async (next: Verifier, server = options.server) =>
            (room = await room.restart({ server, verifier: next })),
        points: () => Promise.all([ada, cem].map(async one => (await resultOf(room, one))!.earned)),
    };
}

test("a restart with a mirror or corrected tests reruns the unreleased marks, and the released ones on request", async () => {
    const { cem, restart, points } = await halfReleased();
    expect(await queued(await restart(under(FIRST)))).toEqual([]);
    expect(await queued(await restart(under({ ...FIRST, mirror: "on" })))).toEqual([cem]);
    const room = await restart(under({ ...FIRST, tests: "corrected" }));
    await drain(room);
    expect(await points()).toEqual([100, 60]);
    await room.instructor.call("board/verify-again", { lesson });
    await drain(room);
    expect(await points()).toEqual([60, 60]);
});

test("a release waits for a run that is under way, and one that staff cause by choosing a submission counts", async () => {
    const { ada, cem, earlier, restart, points } = await halfReleased();
    const release = () => room.instructor.call("board/release", { lesson, released: true, students: [cem] });
    const room: TestClass = await restart(under({ ...FIRST, tests: "corrected" }, release));
    await room.instructor.call("board/verify-again", { lesson, student: cem });
    await drain(room);
    expect(await points()).toEqual([100, 60]);
    expect(await release()).toMatchObject({ released: 1, waiting: 0 });
    await room.instructor.call("board/choose-submission", { lesson, student: ada, commit: earlier });
    await drain(room);
    expect(await points()).toEqual([40, 60]);
});

test("a revised project is tested again once it is accepted, released marks too", async () => {
    const { restart, points } = await halfReleased();
    const file = async (id: string, path: string) =>
        (await servedProject.file(id, path))?.toString().replaceAll('"version":1', '"version":2');
    const room = await restart(under({ ...FIRST, tests: "revised" }), { courses: { ...servedProject, file } });
    expect(await queued(room)).toEqual([]);
    const { changes } = await room.instructor.call("board/course-changes", {});
    await room.instructor.call("board/accept-course-change", changes[0]!);
    await drain(room);
    expect(await points()).toEqual([60, 60]);
});

test("the released runs of 1.2.0 stand, and run again once after a withdrawal", async () => {
    const read = (name: string): Buffer => readFileSync(fixture("239c03a3", `project-class/${name}`));
    const { now, gradebook } = JSON.parse(String(read("expected.json"))) as { now: number; gradebook: string };
    const data = temporaryFolder();
    writeFileSync(join(data, "class.sqlite"), gunzipSync(read("class.sqlite.gz")));
    const room = await openClass({ ...options, data, verifier: under(FIRST) }, { now });
    expect(await queued(room)).not.toContain(1);
    await drain(room);
    expect(await (await room.instructor.download("board/gradebook", {})).content.text()).toBe(gradebook);
    await room.instructor.call("board/release", { lesson, released: false });
    expect(await queued(room)).toContain(1);
    await drain(room);
    expect(await queued(await room.downUntil(room.clock.now))).toEqual([]);
});

test("the board flags a submission that contains the reference solution", async () => {
    const { cem, restart } = await halfReleased();
    const room = await restart({
        ...verifier,
        testProject: async (...args) => ({ ...(await verifier.testProject!(...args)), hasReference: true }),
    });
    await room.instructor.call("board/verify-again", { lesson, student: cem });
    await drain(room);
    const flagged = (await room.snapshot()).results.filter(({ flags }) => flags?.length);
    expect(flagged).toMatchObject([{ student: cem, earned: 100, flags: [{ kind: "reference", others: [] }] }]);
});
