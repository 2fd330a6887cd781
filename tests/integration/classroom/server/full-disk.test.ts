/** Classes on a small file system that is really full. */
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import {
    appendFileSync,
    mkdirSync,
    readdirSync,
    rmSync,
    statfsSync,
    statSync,
    truncateSync,
    writeFileSync,
} from "node:fs";
import { join as path } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { ISOLATED } from "../../../../src/classroom/git/run-git";
import { databaseBytes } from "../../../../src/classroom/server/data/database-file";
import { migrations } from "../../../../src/classroom/server/data/schema";
import { commit, git } from "../../../class/project-course";
import { gradebookOf, releasedAnswers, unpackClass, versionIn } from "../../../class/released-class";
import { PORTS as lesson } from "../../../class/small-site";
import { clientOf, join, progressIn, type Joined } from "../../../class/students";
import { cloneFor, options, push, submitted } from "../../../unit/classroom/server/projects/project-class";
import { openClass, temporaryFolder, type TestClass } from "../../../unit/classroom/server/test-class";

const SIZE = 8 << 20;
const INODES = 100;
const slowly = { timeout: 60_000 };

/** A tmpfs in the mount namespace of a process that waits. */
async function smallDisk(inodes = INODES) {
    const mountPoint = temporaryFolder();
    mkdirSync(path(mountPoint, "class")); // realpath looks here, outside the namespace
    const mount = `mount -t tmpfs -o size=${SIZE},nr_inodes=${inodes} tmpfs "$0" && echo && exec cat`;
    const holder = spawn("unshare", ["--map-root-user", "--mount", "sh", "-c", mount, mountPoint], {
        stdio: ["pipe", "pipe", "inherit"],
    });
    onTestFinished(() => void holder.kill());
    await once(holder.stdout, "data");
    const top = `/proc/${holder.pid}/root${mountPoint}`;
    const filler = path(top, "filler");
    return {
        data: path(top, "class"),
        /** git resolves its paths, which leads out of /proc, so the server's git must run in the namespace. */
        shareWithGit() {
            const [bin, { PATH }] = [temporaryFolder(), ISOLATED];
            const enter = `nsenter --target ${holder.pid} --user --mount --preserve-credentials`;
            const script = `#!/bin/bash\nPATH="${PATH!}" exec ${enter} git "\${@#/proc/${holder.pid}/root}"\n`;
            writeFileSync(path(bin, "git"), script, { mode: 0o755 });
            ISOLATED.PATH = bin;
            onTestFinished(() => void (ISOLATED.PATH = PATH));
        },
        fill(leave = 0) {
            expect(() => appendFileSync(filler, Buffer.alloc(SIZE + 1))).toThrow("ENOSPC");
            truncateSync(filler, statSync(filler).size - leave);
        },
        useUpInodes(leave: number) {
            const count = statfsSync(top).ffree - leave;
            for (let index = 0; index < count; index++) appendFileSync(path(top, `empty-${index}`), "");
        },
        free: () => rmSync(filler),
        available: () => statfsSync(top).bavail * statfsSync(top).bsize,
    };
}

const pass = ({ client }: Pick<Joined, "client">, step: string): Promise<unknown> =>
    client.call("save", { lesson, progress: { progress: progressIn(lesson, { [step]: 1 }), base: null } });

const problemOf = async (room: TestClass): Promise<string | null> => (await room.snapshot()).settings.problem;

/** Staff get the folder and the amount; a student does not. */
async function expectReadOnly(room: TestClass, token: string): Promise<void> {
    await expect(pass({ client: clientOf(room, token) }, "stop")).rejects.toMatchObject({
        code: "class.disk-full",
        message: expect.not.stringContaining(room.data),
        advice: expect.not.stringContaining(room.data),
    });
    const advice = new RegExp(`read-only.* Free at least 1\\d MB for ${room.data}`);
    expect(await problemOf(room)).toMatch(advice);
    expect(room.told).toContainEqual(expect.stringMatching(advice));
    expect((await fetch(`${room.url}class/health`)).status).toBe(503);
}

test("a disk fills while a class runs: it exports, restarts read-only, and resumes with the link that it printed", async () => {
    const disk = await smallDisk();
    const first = await openClass({ data: disk.data });
    const ada = await join(first, "Ada");
    await pass(ada, "port");
    const gradebook = await gradebookOf(first.instructor);
    disk.fill();
    await expectReadOnly(first, ada.token);
    expect(await gradebookOf(first.instructor)).toBe(gradebook);
    await first.close();

    disk.fill();
    const second = await first.restart({ title: "Renamed" });
    await expectReadOnly(second, ada.token);
    for (const secret of [first.secret, second.secret])
        expect(await gradebookOf(clientOf(second, secret))).toBe(gradebook);
    expect((await second.instructor.download("board/hand-ins", {})).content.size).toBeGreaterThan(0);
    disk.free();
    await expect.poll(() => problemOf(second), slowly).toBeNull();
    await pass({ client: clientOf(second, ada.token) }, "stop");

    const third = await second.restart();
    expect([third.title, (await third.snapshot()).results[0]!.earned]).toEqual(["Renamed", 3]);
    await gradebookOf(clientOf(third, second.secret));
}, 120_000);

test.each([
    ["stopped", 0],
    ["running", 0],
    // enough for the migration, but not for the backup too
    ["stopped", 300 << 10],
])(
    "a %s class of 1.0.0 with %i bytes free exports its marks, and is upgraded when there is space",
    async (state, leave) => {
        const disk = await smallDisk();
        const data = unpackClass("b6f5b185", state, disk.data);
        const { gradebook, token } = releasedAnswers("b6f5b185");
        disk.fill(leave);
        const first = await openClass({ data });
        await expectReadOnly(first, token);
        expect(await gradebookOf(first.instructor)).toBe(gradebook);
        await first.close();
        if (state === "stopped") expect(versionIn(data)).toBe(5);

        disk.fill();
        const room = await first.restart();
        disk.free();
        await expect.poll(() => problemOf(room), slowly).toBeNull();
        expect(await gradebookOf(room.instructor)).toBe(gradebook);
        await room.close();
        const backups = readdirSync(path(data, "backups")).map(name => versionIn(path(data, "backups", name)));
        expect([backups, versionIn(data)]).toEqual([[5], migrations.length]);
    },
    120_000,
);

test("with its backups on another disk, a class on a full one is backed up once and migrated later", async () => {
    const [disk, backups] = [await smallDisk(), temporaryFolder()];
    const data = unpackClass("b6f5b185", "running", disk.data);
    const { gradebook, token } = releasedAnswers("b6f5b185");
    disk.fill();
    const room = await openClass({ data, backups });
    await expectReadOnly(room, token);
    expect(await gradebookOf(room.instructor)).toBe(gradebook);
    disk.free();
    await expect.poll(() => problemOf(room), slowly).toBeNull();
    expect(await gradebookOf((await room.restart()).instructor)).toBe(gradebook);
    expect(readdirSync(backups).filter(name => name.includes("before-upgrade"))).toHaveLength(1);
}, 120_000);

test("a backup does not take the space that the class needs", async () => {
    const disk = await smallDisk();
    const room = await (await openClass({ data: disk.data })).restart();
    disk.fill(Math.ceil(1.5 * statSync(path(disk.data, "class.sqlite")).size));
    const before = disk.available();
    await expect(room.instructor.call("board/backup", {})).rejects.toMatchObject({
        advice: `Free at least ${10 + Math.ceil((2 * databaseBytes(disk.data)) / 1e6)} MB for ${path(disk.data, "backups")}.`,
    });
    expect(disk.available()).toBe(before);
    await join(room, "Ada");
});

test("a new class does not start on a full disk, and names the folder and the amount", async () => {
    const disk = await smallDisk();
    for (const leave of [0, 32 << 10]) {
        disk.fill(leave);
        await expect(openClass({ data: disk.data })).rejects.toMatchObject({
            code: "class.disk-full",
            advice: `Free at least 10 MB for ${disk.data}.`,
        });
    }
});

test.each([0, 1, 2])("with %i free inodes, a class is refused for space, and not called damaged", async leave => {
    const disk = await smallDisk();
    const data = unpackClass("b6f5b185", "stopped", disk.data);
    disk.useUpInodes(leave);
    await expect(openClass({ data })).rejects.toMatchObject({
        code: "class.disk-full",
        advice: `Free at least 10 MB for ${data}.`,
    });
});

test("a backups folder that cannot be made, as on a full ext4, is reported as a lack of space", async () => {
    const disk = await smallDisk();
    const data = unpackClass("b6f5b185", "stopped", disk.data);
    disk.useUpInodes(3);
    await expectReadOnly(await openClass({ data }), releasedAnswers("b6f5b185").token);
});

test.each([0, 1.5])(
    "with %d MB free, git says why a push fails, staff are told, and no export lacks a project's files",
    async megabytes => {
        const disk = await smallDisk(10 * INODES);
        disk.shareWithGit();
        const first = await openClass({ ...options, data: disk.data });
        const ada = await join(first, "Ada");
        const folder = await cloneFor(first, ada);
        const id = await push(folder, { small: randomBytes(500 << 10) });
        await commit(folder, { large: randomBytes(1 << 20) });
        disk.fill(megabytes * 2 ** 20);
        await expect(git(folder, ["push"])).rejects.toThrow(
            /remote: The class server's disk is full\. Tell your instructor[^]*remote rejected/,
        );
        const advice = new RegExp(`disk is full, so pushes fail.* for ${disk.data}`);
        expect(await problemOf(first)).toMatch(advice);
        expect(first.told).toContainEqual(expect.stringMatching(advice));
        expect((await submitted(ada))!.commit).toBe(id);
        await first.close();

        disk.fill(megabytes * (256 << 10));
        const second = await first.restart(options);
        await expect(second.instructor.download("board/hand-ins", {})).rejects.toThrow("cannot be exported");
        disk.free();
        expect((await second.instructor.download("board/hand-ins", {})).content.size).toBeGreaterThan(500 << 10);
        await expect.poll(() => problemOf(second), slowly).toBeNull();
    },
    120_000,
);
