import { parse } from "csv-parse/sync";
import { unzipSync } from "fflate";
import { describe, expect, test } from "vitest";
import type { RequestOf } from "../../../../src/classroom/api/routes";
import { HAND_IN_UNPACKED_LIMIT, readHandIn, RECORDING_LIMIT } from "../../../../src/classroom/hand-in/hand-in";
import type { Recording } from "../../../../src/classroom/hand-in/recording";
import { FILE_LIMIT } from "../../../../src/course/workspace/workspace";
import { PORTS, REPAIR } from "../../../class/small-site";
import { base64, clientOf, join, progressIn, typed, type Joined } from "../../../class/students";
import { openClass, START, type TestClass } from "./test-class";

const pass = ({ client }: Joined, lesson: string, passed: Record<string, number>) =>
    client.call("save", { lesson, progress: { progress: progressIn(lesson, passed), base: null } });

async function gradebook(room: TestClass, request: RequestOf<"board/gradebook"> = {}) {
    const { content, ...rest } = await room.instructor.download("board/gradebook", request);
    return { ...rest, rows: parse(await content.text(), { bom: true }) as string[][] };
}

async function handIns(room: TestClass, request: RequestOf<"board/hand-ins"> = {}) {
    const { content } = await room.instructor.download("board/hand-ins", request);
    const files = Object.entries(unzipSync(new Uint8Array(await content.arrayBuffer())));
    return new Map(
        await Promise.all(files.map(async ([name, bytes]) => [name, await readHandIn(bytes.slice())] as const)),
    );
}

describe("the gradebook of a class", () => {
    test("has a row for each student, and keeps names from becoming formulas", async () => {
        const room = await openClass();
        await pass(await join(room, "Zoë"), PORTS, { port: 1, stop: 2 });
        await pass(await join(room, "=SUM(A1)"), REPAIR, { shop: 1 });
        expect((await gradebook(room)).rows.map(row => [row[0], ...row.slice(3, 6)])).toEqual([
            ["Name", "Ports (3)", "Repair the shop (1)", "Total (4)"],
            ["'=SUM(A1)", "0", "1", "1"],
            ["Zoë", "3", "0", "3"],
        ]);
        await expect(gradebook(room, { format: "roster" })).rejects.toMatchObject({ code: "class.bad-request" });
    });

    test("has the assigned lessons, and drops late passes on request unless they are overridden", async () => {
        const room = await (await openClass({}, { now: START - 30 })).downUntil(START);
        await room.instructor.call("board/assign", { lesson: PORTS, due: START - 10 });
        const ada = await join(room, "Ada");
        await pass(ada, PORTS, { port: START - 20, stop: START });
        await pass(ada, REPAIR, { shop: 1 });
        const row = async (late: RequestOf<"board/gradebook">["late"]) =>
            (await gradebook(room, { late })).rows[1]!.slice(3);
        expect(await row("count")).toEqual(["3", "3", "Ports", "", "", "self-reported"]);
        expect([(await row("drop-late"))[0], (await row("drop-received-late"))[0]]).toEqual(["2", "0"]);
        const override = { passed: true, note: "Extension" };
        await room.instructor.call("board/override", { student: 1, lesson: PORTS, step: "stop", override });
        expect(await row("drop-received-late")).toEqual(["1", "1", "Ports", "", "Ports", "self-reported"]);
    });

    test("names whoever has passes that do not count because the lesson's version has changed", async () => {
        const room = await openClass();
        const [ada, ben] = [await join(room, "Ada"), await join(room, "Ben")];
        const progress = progressIn(PORTS, { port: 1 }, { version: 2 });
        for (const { client } of [ada, ben])
            await client.call("save", { lesson: PORTS, progress: { progress, base: null } });
        await pass(ben, PORTS, { port: 2 });
        const { rows, notes } = await gradebook(room);
        expect(rows.slice(1).map(row => row[3])).toEqual(["0", "2"]);
        expect(notes).toEqual(["Ada passed steps of Ports in another version of the lesson. They earn no points."]);
    });

    test("fills in the LMS's export, and names whoever is missing", async () => {
        const canvas = [
            "Student,ID,SIS User ID,SIS Login ID,Section,Ports (71)",
            "Points Possible,,,,,6",
            '"Byron, Ada",11,s1,ada,A,',
            '"Lee, Sam",12,s2,sam,A,',
        ];
        const before = await openClass();
        await join(before, "Visitor");
        const room = await before.restart({ roster: { name: "canvas.csv", content: Buffer.from(canvas.join("\n")) } });
        const { entries } = await clientOf(room).call("roster", { joinCode: room.joinCode });
        await pass(await join(room, { entry: entries[0]!.entry }), PORTS, { port: 1 });
        const { name, rows, notes } = await gradebook(room, { format: "roster" });
        expect([name, ...rows.map(row => row[5])]).toEqual(["canvas-filled.csv", "Ports (71)", "6", "4"]);
        expect(notes.slice(-2)).toEqual(["Visitor is not on the roster, and is left out.", "Sam Lee has not joined."]);
        const own = (await gradebook(room)).rows.at(-1)!;
        expect([own[0], own.at(-1)]).toEqual(["Sam Lee", "not joined"]);
    });
});

describe("the hand-ins of a class", () => {
    const recording = (seed: string, ...times: number[]): Recording => ({
        seed,
        version: 1,
        events: times.map(at => ({ kind: "command", at, terminal: 1, text: "docker ps" })),
    });

    test("hold each student's seed, passes with their origin, transcript and files", async () => {
        const room = await openClass({ countsUnverified: false });
        const ada = await join(room, "../Ada B.");
        const origin = "f".repeat(16);
        const progress = progressIn(REPAIR, {}, { passed: { shop: { at: 1, attempts: 1, origin } } });
        await ada.client.call("save", {
            lesson: REPAIR,
            progress: { progress, base: null },
            transcript: [typed("ls", 1)],
            files: [{ path: "a/b.txt", content: base64("text"), base: null }],
        });
        await pass(await join(room, "Bo"), PORTS, { port: 1 });
        const all = await handIns(room);
        expect([...all.keys()]).toEqual(["Ada-B-1-basics-repair.drydock-hand-in", "Bo-2-basics-ports.drydock-hand-in"]);
        const [handIn] = all.values();
        expect(handIn).toMatchObject({
            student: { name: "../Ada B." },
            seed: ada.view.seed,
            lessons: [{ id: REPAIR, progress: { passed: { shop: { origin } } }, transcript: [typed("ls", 1)] }],
        });
        expect(Buffer.from(handIn!.lessons[0]!.files.get("a/b.txt")!).toString()).toBe("text");
        expect([(await handIns(room, { student: 2 })).size, (await handIns(room, { lessons: [] })).size]).toEqual([
            1, 0,
        ]);
    });

    test("are readable Unix files in the zip, so that unzip keeps the accents in their names", async () => {
        const room = await openClass();
        await pass(await join(room, "Zoë"), PORTS, { port: 1 });
        const { content } = await room.instructor.download("board/hand-ins", {});
        const zip = Buffer.from(await content.arrayBuffer());
        const entry = zip.subarray(zip.lastIndexOf("PK\x01\x02")); // in the central directory
        expect({ system: entry[5], mode: entry.readUInt16LE(40) }).toEqual({ system: 3, mode: 0o100644 });
    });

    test("leave out a workspace that is too large for one, and say so", async () => {
        const room = await openClass();
        const [eve, ada] = [await join(room, "Eve"), await join(room, "Ada")];
        // JSON takes six bytes for each of these
        const content = base64("\x01".repeat(FILE_LIMIT));
        for (let count = 0; 6 * count * FILE_LIMIT <= HAND_IN_UNPACKED_LIMIT; count++)
            await eve.client.call("save", { lesson: PORTS, files: [{ path: `${count}.txt`, content, base: null }] });
        for (const student of [eve, ada]) await pass(student, PORTS, { port: 1 });
        const { content: zip } = await room.instructor.download("board/hand-ins", {});
        const files = unzipSync(new Uint8Array(await zip.arrayBuffer()));
        expect(Object.keys(files)).toEqual([
            "Eve-1-basics-ports.drydock-hand-in",
            "Eve-1-basics-ports-files-left-out.txt",
            "Ada-2-basics-ports.drydock-hand-in",
        ]);
        const { lessons } = await readHandIn(files["Eve-1-basics-ports.drydock-hand-in"]!.slice());
        expect(lessons).toMatchObject([{ progress: { passed: { port: { at: 1 } } }, files: new Map() }]);
    });

    test("hold the longest recording of each VM, and only the newest ones", async () => {
        const room = await openClass({ countsUnverified: false });
        const { client, view } = await join(room, "Ada");
        const send = (...times: number[]) =>
            client.call("recording", { lesson: REPAIR, recording: recording(view.seed, ...times) });
        const saved = async () => [...(await handIns(room)).values()][0]!.lessons[0]!.recordings;
        for (const times of [[1], [1, 2], [1, 2], [1], [1, 3]]) await send(...times);
        expect(await saved()).toEqual([recording(view.seed, 1, 2), recording(view.seed, 1, 3)]);
        for (let at = 10; at < 10 + RECORDING_LIMIT; at++) await send(at);
        expect((await saved()).map(one => one.events[0]!.at)).toEqual(
            Array.from({ length: RECORDING_LIMIT }, (_, index) => 10 + index),
        );
    });
});
