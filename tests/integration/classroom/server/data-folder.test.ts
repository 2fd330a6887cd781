import { readdirSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { join as joinPath } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { ClassDatabase } from "../../../../src/classroom/server/data/database";
import { smallClass, spawnClass } from "../../../class/class-process";
import { killWhileWriting } from "../../../class/kills";
import { PORTS } from "../../../class/small-site";
import { join, progressIn, watchBoard } from "../../../class/students";
import { openClass, temporaryFolder } from "../../../unit/classroom/server/test-class";

const lesson = PORTS;

describe("the data folder", () => {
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
