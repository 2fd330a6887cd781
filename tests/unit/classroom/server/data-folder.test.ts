import { cpSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join as joinPath } from "node:path";
import { describe, expect, test } from "vitest";
import { ClassDatabase } from "../../../../src/classroom/server/data/database";
import { deleteStudent } from "../../../../src/classroom/server/data/students";
import { PORTS } from "../../../class/small-site";
import { base64, join, progressIn, resume, typed, type Joined } from "../../../class/students";
import { openClass, temporaryFolder } from "./test-class";

const lesson = PORTS;
const everything = (folder: string): string =>
    readdirSync(folder, { withFileTypes: true })
        .map(entry => (entry.isFile() ? readFileSync(joinPath(folder, entry.name), "latin1") : ""))
        .join();

/** Writes `mark` into every table that holds a student's text. */
async function work({ client, token }: Joined, mark: string, round: number): Promise<void> {
    await client.call("save", {
        lesson,
        progress: { progress: progressIn(lesson, {}, { answers: { [round]: mark } }), base: null },
        files: [{ path: `${mark}-${round}`, content: base64(mark.repeat(round * 40)), base: null }],
        transcript: Array.from({ length: 20 }, (_, index) => typed(mark, index * 100 + round)),
    });
    await client.call("hand", { hand: { lesson, step: "port", message: mark } });
    await client.call("report", { id: token, lesson, step: "port", message: mark, results: [] });
}

describe("the data folder", () => {
    test("is one private file when the server has stopped, and a copy of it is a backup", async () => {
        const room = await openClass();
        const ada = await join(room, "Ada");
        await work(ada, "mark", 1);
        await room.close();
        expect(readdirSync(room.data)).toEqual(["class.sqlite"]);
        expect(statSync(joinPath(room.data, "class.sqlite")).mode & 0o777).toBe(0o600);
        const data = temporaryFolder();
        cpSync(room.data, data, { recursive: true });
        const { client } = await resume(await openClass({ data }), ada.personalCode);
        expect((await client.call("load", { lesson })).files).toHaveLength(1);
    });

    test("has no trace of a deleted student, and all of the others", async () => {
        const room = await openClass();
        const [gone, stays] = [await join(room, "ERASED"), await join(room, "STAYING")];
        for (let round = 1; round <= 15; round++)
            await Promise.all([work(gone, "ERASED", round), work(stays, "STAYING", round)]);
        const override = { passed: true, note: "ERASED" };
        await room.instructor.call("board/override", { student: 1, lesson, step: "port", override });
        const before = await stays.client.call("load", { lesson });
        expect(everything(room.data)).toContain("ERASED");
        await room.instructor.call("board/delete-student", { student: 1 });
        for (const trace of ["ERASED", gone.view.seed]) expect(everything(room.data).includes(trace)).toBe(false);
        await expect(gone.client.call("overview", {})).rejects.toMatchObject({ code: "class.signed-out" });
        expect(await stays.client.call("load", { lesson })).toEqual(before);
        await work(stays, "STAYING", 16);
        const { client } = await resume(await room.restart(), stays.personalCode);
        expect((await client.call("load", { lesson })).files).toHaveLength(16);
    });

    test("finishes an interrupted deletion at the next start", async () => {
        const room = await openClass();
        await join(room, "Ada");
        await room.close();
        const db = await ClassDatabase.open(room.data);
        await db.write(() => (db.run("PRAGMA secure_delete = OFF"), deleteStudent(db, 1)));
        await db.close();
        expect(everything(room.data).includes("Ada")).toBe(true);
        await room.restart();
        expect(everything(room.data).includes("Ada")).toBe(false);
    });

    test.each([
        ["class.newer", (file: Buffer) => (file.writeUInt32BE(99, 60), file)],
        ["class.damaged", (file: Buffer) => file.fill(0xff, 8_192, 20_000)],
        ["class.damaged", (file: Buffer) => file.subarray(0, 5_000)],
        ["class.damaged", () => Buffer.from("Name,Points\n".repeat(500))],
    ])("is refused with %s, and not changed", async (code, change) => {
        const room = await openClass();
        await room.close();
        const path = joinPath(room.data, "class.sqlite");
        const content = change(readFileSync(path));
        writeFileSync(path, content);
        await expect(room.restart()).rejects.toMatchObject({ code });
        expect(readFileSync(path).equals(content)).toBe(true);
    });
});
