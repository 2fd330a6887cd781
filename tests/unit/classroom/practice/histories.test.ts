/** The practice histories on the server: limits, exports, deletion and the migration. */
import { readdirSync, readFileSync } from "node:fs";
import { join as path } from "node:path";
import { unzipSync } from "fflate";
import { expect, test } from "vitest";
import { LIMITS } from "../../../../src/classroom/api/limits";
import { addAttempts, loadHistory } from "../../../../src/classroom/server/practice/histories";
import { HISTORY_LIMIT } from "../../../../src/course/practice/history";
import { decodeText } from "../../../../src/shared/bytes/bytes";
import { midterm, scheduleExam } from "../../../class/exam-course";
import { answered, drilled, practise } from "../../../class/practice";
import { PORTS } from "../../../class/small-site";
import { clientOf, join, type Joined } from "../../../class/students";
import { pass } from "../../../lti/browser";
import { downgrade } from "../server/downgrade";
import { openClass, post, START } from "../server/test-class";

const historyOf = async ({ client }: Joined) => (await client.call("practice", { entries: [], cursor: null })).entries;

test("an entry is stored once and never changes, and classmates share neither entries nor cursors", async () => {
    const room = await openClass();
    const [ada, ben] = [await join(room, "Ada"), await join(room, "Ben")];
    const entry = answered("\0'); DROP TABLE practice; \ud800", "failed", 1);
    const { cursor } = await ada.client.call("practice", { entries: [entry, entry], cursor: null });
    await practise(ada, { ...entry, outcome: "passed" });
    await practise(ben, { ...entry, at: 2 });
    expect(await historyOf(ada)).toEqual([entry]);
    expect(await ada.client.call("practice", { entries: [], cursor })).toEqual({
        entries: [],
        cursor,
        restarted: false,
        more: false,
    });
    expect(await ben.client.call("practice", { entries: [], cursor })).toMatchObject({
        entries: [{ at: 2 }],
        restarted: true,
    });
});

test("a request with a bad entry or too many is refused whole, and the largest valid one is taken", async () => {
    const room = await openClass();
    const ada = await join(room, "Ada");
    const send = (entries: unknown[]) =>
        post(room, "practice", { credential: ada.token, body: JSON.stringify({ entries, cursor: null }) });
    const good = drilled("passed", 1);
    const largest = Array.from({ length: LIMITS.attemptsPerRequest }, (_, at) =>
        answered("\u0001".repeat(200), "passed", at, `a/${"b".repeat(198)}`),
    );
    for (const bad of [{ outcome: "great" }, { at: -1 }, { lesson: "../x" }, { item: "x".repeat(201) }, { id: "1" }])
        expect(await send([good, { ...good, ...bad }])).toMatchObject({ code: "class.bad-request" });
    expect(await send([good, ...largest])).toMatchObject({ code: "class.bad-request" });
    expect(await historyOf(ada)).toEqual([]);
    expect(await send(largest)).toMatchObject({ status: 200 });
});

test("beyond the limit, the oldest attempts are dropped", async () => {
    const room = await openClass();
    const [ada, ben] = [await join(room, "Ada"), await join(room, "Ben")];
    const { db } = room.classes.main;
    await practise(ben, drilled("passed", 0));
    const entries = Array.from({ length: HISTORY_LIMIT }, (_, index) => drilled("passed", 10 + index));
    await db.write(() => addAttempts(db, ada.view.student, entries));
    await practise(ada, drilled("failed", 1), drilled("failed", 1e6));
    const times = loadHistory(db, ada.view.student).map(({ at }) => at);
    expect([times.length, times[0], times.at(-1)]).toEqual([HISTORY_LIMIT, 11, 1e6]);
    expect(await historyOf(ben)).toHaveLength(1);
});

test("practice continues during an exam, as other lessons do", async () => {
    const room = await openClass({ exams: [midterm] });
    const ada = await join(room, "Ada");
    await ada.client.call("exam/start", { exam: await scheduleExam(room.instructor, START) });
    await practise(ada, drilled("passed", START));
    expect(await historyOf(ada)).toHaveLength(1);
});

test("it is in the download of one student's data, but not in the class's hand-ins", async () => {
    const room = await openClass();
    const [ada, ben] = [await join(room, "Ada"), await join(room, "Ben")];
    const entries = [answered("port", "failed", 1), drilled("passed", 2)];
    await practise(ada, ...entries);
    await practise(ben, drilled("failed", 3));
    await pass(ada, PORTS, "port");
    const download = async (student?: number) => {
        const { content } = await room.instructor.download("board/hand-ins", { student });
        return unzipSync(new Uint8Array(await content.arrayBuffer()));
    };
    const own = await download(ada.view.student);
    expect(Object.keys(own)).toEqual(["Ada-1-basics-ports.drydock-hand-in", "Ada-1-practice.json"]);
    expect(JSON.parse(decodeText(own["Ada-1-practice.json"]!))).toEqual({ format: 1, entries });
    expect(Object.keys(await download())).toEqual(["Ada-1-basics-ports.drydock-hand-in"]);
});

test("deleting a student erases it from the file, and a classmate's cursor stays valid", async () => {
    const room = await openClass();
    const [ada, ben] = [await join(room, "Ada"), await join(room, "Ben")];
    await practise(ada, answered("only-of-ada", "failed", 1));
    const { cursor } = await ben.client.call("practice", { entries: [drilled("passed", 1)], cursor: null });
    const isOnDisk = () =>
        readdirSync(room.data)
            .filter(name => /^class\.sqlite(-wal)?$/.test(name))
            .some(name => readFileSync(path(room.data, name)).includes("only-of-ada"));
    expect(isOnDisk()).toBe(true);
    await room.instructor.call("board/delete-student", { student: ada.view.student });
    expect(isOnDisk()).toBe(false);
    expect(await ben.client.call("practice", { entries: [], cursor })).toMatchObject({ entries: [], restarted: false });
});

test("a database of version 6 gets the table", async () => {
    const before = await openClass();
    const { token } = await join(before, "Ada");
    await before.close();
    downgrade(before.data, 6);
    const room = await before.restart();
    await practise({ client: clientOf(room, token) }, drilled("passed", 1));
    expect(loadHistory(room.classes.main.db, 1)).toHaveLength(1);
});
