import { cpSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { join as joinPath } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { ClassDatabase } from "../../../../src/classroom/server/data/database";
import { deleteStudent } from "../../../../src/classroom/server/data/students";
import { smallClass, spawnClass } from "../../../class/class-process";
import { killWhileWriting } from "../../../class/kills";
import { PORTS } from "../../../class/small-site";
import { base64, join, progressIn, resume, typed, watchBoard, type Joined } from "../../../class/students";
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

    test("is refused to a second server, which leaves the first unharmed", async () => {
        const room = await openClass();
        await expect(spawnClass(await smallClass(room.site), room.data)).rejects.toThrow("[class.in-use]");
        await join(room, "Ada");
        expect((await (await room.restart()).snapshot()).students).toHaveLength(1);
    });

    test("is refused while a server on another computer keeps it, and taken over when that has died", async () => {
        const [live, dead] = [temporaryFolder(), temporaryFolder()];
        const marker = "running-on-elsewhere";
        for (const folder of [live, dead]) writeFileSync(joinPath(folder, marker), "");
        const timer = setInterval(() => utimesSync(joinPath(live, marker), new Date(), new Date()), 100);
        const outcomes = await Promise.allSettled(
            [live, dead].map(async data => (await ClassDatabase.open(data)).close()),
        );
        clearInterval(timer);
        expect(outcomes).toMatchObject([{ reason: { code: "class.in-use" } }, { status: "fulfilled" }]);
        expect([readdirSync(live), readdirSync(dead)]).toEqual([[marker], ["class.sqlite"]]);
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

    test("loses no acknowledged result when the server is killed during writes", async () => {
        const figures = await killWhileWriting(await smallClass(temporaryFolder()), temporaryFolder(), 3);
        expect(figures.acknowledged).toBeGreaterThanOrEqual(15);
        expect(figures.lost).toBe(0);
    }, 180_000);

    test("gives a clear error on a full disk, and saves again when there is space", async () => {
        const disk = temporaryFolder();
        const mount = 'mount -t tmpfs -o size=3m tmpfs "$0" && exec "$@"';
        const inSmallDisk = ["unshare", "--map-root-user", "--mount", "sh", "-c", mount, disk];
        const server = await spawnClass([...inSmallDisk, ...(await smallClass(temporaryFolder()))], disk);
        onTestFinished(async () => void (await server.stop()));
        const watched = await watchBoard(server);
        const { client } = await join(server, "Ada");
        const pass = (step: string) =>
            client.call("save", { lesson, progress: { progress: progressIn(lesson, { [step]: 1 }), base: null } });
        await pass("port");

        const filler = `/proc/${server.pid}/root${disk}/filler`;
        expect(() => writeFileSync(filler, Buffer.alloc(4 << 20))).toThrow("ENOSPC");
        for (const _ of ["first", "repeated"])
            await expect(pass("stop")).rejects.toMatchObject({
                code: "class.disk-full",
                message: expect.stringContaining("disk is full"),
            });
        await expect.poll(() => watched.board.settings.problem).toContain("disk is full");
        await expect.poll(server.errors).toContain("disk is full");
        expect(Object.keys((await client.call("load", { lesson })).progress!.progress.passed)).toEqual(["port"]);

        rmSync(filler);
        await pass("stop");
        await expect.poll(() => watched.board).toMatchObject({ settings: { problem: null }, results: [{ earned: 3 }] });
    });
});
