import { cpSync } from "node:fs";
import { request, type IncomingMessage } from "node:http";
import { once } from "node:events";
import { expect, onTestFinished, test, vi } from "vitest";
import { randomToken } from "../../../../../src/classroom/api/codes";
import { CLASS_HEADER } from "../../../../../src/classroom/api/routes";
import { FIRST, midterm, MINUTE } from "../../../../class/exam-course";
import { base64, join, progressIn, resume, typed, type Joined } from "../../../../class/students";
import { Computer } from "../../api/computer";
import { openClass, START, temporaryFolder } from "../test-class";
import { acceptAll, examClass, examOf, pass, refused } from "./exam-class";

const files = [{ path: "fish.txt", content: base64("7"), base: null }];

async function everyRouteRefuses({ client, view }: Joined): Promise<void> {
    const lesson = FIRST;
    await refused(pass({ client }, "copy"));
    await refused(client.call("save", { lesson, files }));
    await refused(client.call("save", { lesson, transcript: [typed("ls", START)] }));
    await refused(client.call("recording", { lesson, recording: { seed: view.seed, version: 1, events: [] } }));
    await refused(client.call("report", { lesson, id: randomToken(), step: "write", message: "", results: [] }));
    await refused(client.call("load", { lesson }));
    await refused(client.call("files", { lesson, paths: ["fish.txt"] }));
    await refused(client.call("exam/files", {}));
    expect(await client.call("overview", {})).toEqual({ progress: [], lessons: [] });
}

test("no route takes or returns exam work before the start, after finishing or after the deadline", async () => {
    const { room, exam, ada } = await examClass();
    const { student } = ada.view;
    await everyRouteRefuses(ada);
    await ada.client.call("exam/start", { exam });
    await ada.client.call("exam/finish", { exam });
    await everyRouteRefuses(ada);
    await room.instructor.call("board/reopen-exam", { exam, student });
    await pass(ada, "write");
    room.clock.now += 60 * MINUTE;
    await ada.client.call("exam/start", { exam });
    await everyRouteRefuses(ada);
    await acceptAll(room.instructor);
    expect(await room.snapshot()).toMatchObject({ results: [{ earned: 2 }], reports: [] });
    expect(await room.instructor.call("board/load", { student, lesson: FIRST })).toMatchObject({
        files: [],
        transcript: [],
    });
    expect((await examOf(ada)).attempt?.savedAt).toBe(START);
});

test("a request that begins in time and ends after the deadline is refused", async () => {
    const { room, exam, ada } = await examClass();
    await ada.client.call("exam/start", { exam });
    const body = JSON.stringify({ lesson: FIRST, files });
    const headers = {
        "content-type": "application/json",
        "content-length": body.length,
        expect: "100-continue",
        authorization: `Bearer ${ada.token}`,
        [CLASS_HEADER]: room.id,
    };
    const slow = request(`${room.url}class/save`, { method: "POST", headers, agent: false });
    await once(slow, "continue");
    room.clock.now += 60 * MINUTE;
    const [response] = (await once(slow.end(body), "response")) as [IncomingMessage];
    expect(Buffer.concat(await response.toArray()).toString()).toContain("class.exam-closed");
});

test("the window limits the start and the deadline, and extra time moves both", async () => {
    const { room, exam, ada } = await examClass();
    const ben = await join(room, "Ben");
    room.clock.now = START - 1;
    await refused(ada.client.call("exam/start", { exam }));
    room.clock.now = START + 100 * MINUTE;
    await ada.client.call("exam/start", { exam });
    room.clock.now = START + 120 * MINUTE;
    await refused(pass(ada, "write"));
    await refused(ben.client.call("exam/start", { exam }));
    for (const one of [ada, ben]) {
        await room.instructor.call("board/extra-time", { exam, student: one.view.student, minutes: 15 });
        await one.client.call("exam/start", { exam });
        await pass(one, "write");
        expect((await examOf(one)).attempt?.deadline).toBe(START + 135 * MINUTE);
    }
});

test("work that missed the deadline stays in the browser, and is sent with extra time", async () => {
    const { room, exam, ada } = await examClass();
    await ada.client.call("exam/start", { exam });
    const lab = new Computer(room, ada.token);
    await lab.stores.progress.save(progressIn(FIRST, { write: START }));
    room.clock.now += 61 * MINUTE;
    await lab.settle();
    expect((await room.snapshot()).results).toEqual([]);
    await room.instructor.call("board/extra-time", { exam, student: ada.view.student, minutes: 2 });
    await lab.settle();
    await acceptAll(room.instructor);
    expect((await room.snapshot()).results).toMatchObject([{ earned: 2 }]);
});

test.for([
    { stopped: 55, down: 20, deadline: 80 },
    { stopped: 55, down: 61, deadline: 60 },
    { stopped: 60, down: 20, deadline: 60 },
])(
    "an outage of $down minutes from minute $stopped puts the deadline at $deadline",
    async ({ stopped, down, deadline }) => {
        const { room, exam, ada } = await examClass();
        await ada.client.call("exam/start", { exam });
        room.clock.now += stopped * MINUTE;
        await room.close();
        room.clock.now += down * MINUTE;
        const again = await (await room.restart({ exams: [midterm] })).restart({ exams: [midterm] });
        expect((await examOf(await resume(again, ada.personalCode))).attempt?.deadline).toBe(START + deadline * MINUTE);
    },
);

test("after a crash, another computer has the work and the time since the last heartbeat", async () => {
    vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
    onTestFinished(() => void vi.useRealTimers());
    const { room, exam, ada } = await examClass();
    await ada.client.call("exam/start", { exam });
    room.clock.now += 30 * MINUTE;
    vi.advanceTimersByTime(5_000);
    await ada.client.call("save", { lesson: FIRST, files });
    await pass(ada, "write");
    // what a killed server would leave on disk
    const data = temporaryFolder();
    for (const name of ["class.sqlite", "class.sqlite-wal"]) cpSync(`${room.data}/${name}`, `${data}/${name}`);
    const again = await openClass({ data, exams: [midterm] }, { now: START + 37 * MINUTE });
    const elsewhere = await resume(again, ada.personalCode);
    expect((await examOf(elsewhere)).attempt).toMatchObject({ startedAt: START, deadline: START + 67 * MINUTE });
    const work = await elsewhere.client.call("load", { lesson: FIRST });
    expect(work).toMatchObject({ files: [{ path: "fish.txt" }], progress: { progress: { passed: { write: {} } } } });
});

test("a student's time does not start on a server that lacks the exam's course", async () => {
    const { room, exam, ada } = await examClass();
    const back = await resume(await room.restart(), ada.personalCode);
    await refused(back.client.call("exam/start", { exam }), "class.not-found");
    expect((await examOf(back)).attempt).toBeNull();
});
