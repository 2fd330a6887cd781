/** Backups, the health route and the log. */
import { appendFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { basename, join as path } from "node:path";
import { describe, expect, test } from "vitest";
import { restoreBackup } from "../../../../src/classroom/server/operations/backup-folder";
import { DAILY_KEPT } from "../../../../src/classroom/server/operations/backups";
import { jsonLog, UNTRUSTED_LINES } from "../../../../src/classroom/server/operations/log";
import { refusal } from "../../../../src/classroom/server/refusal";
import { PORTS as lesson } from "../../../class/small-site";
import { base64, clientOf, join, typed } from "../../../class/students";
import { addClass, openClass, post, temporaryFolder } from "./test-class";

async function health({ url }: { url: string }) {
    const response = await fetch(`${url}class/health`);
    return [response.status, await response.json()];
}

describe("backups", () => {
    test("one that is made during saves restores every class, with all that was acknowledged and no half save", async () => {
        const room = await openClass();
        const classes = [room, await addClass(room, "Other")];
        const students = await Promise.all(classes.map(one => join(one, "Ada")));
        const save = (at: number) =>
            Promise.all(
                students.map(({ client }) =>
                    client.call("save", {
                        lesson,
                        files: [{ path: `f${at}`, content: base64("x"), base: null }],
                        transcript: [typed("ls", at)],
                    }),
                ),
            );
        for (let at = 0; at < 5; at++) await save(at);
        const backup = room.instructor.call("board/backup", {});
        for (let at = 5; at < 20; at++) await save(at);
        const { folder } = await backup;
        await save(20);

        const data = path(temporaryFolder(), "new");
        expect(await restoreBackup(folder, data)).toBe(2);
        const { url } = await openClass({ data });
        for (const [at, one] of classes.entries()) {
            const { files, transcript } = await clientOf({ ...one, url }, students[at]!.token).call("load", { lesson });
            expect(files.length).toBeGreaterThanOrEqual(5);
            expect(files.length).toBeLessThan(21);
            expect(transcript).toHaveLength(files.length);
        }
    });

    test("a restore refuses a damaged backup, and never replaces a class", async () => {
        const room = await openClass();
        await addClass(room, "Other");
        const { folder } = await room.instructor.call("board/backup", {});
        await expect(restoreBackup(folder, room.data)).rejects.toThrow("already holds a class");
        const data = temporaryFolder();
        const manifest = path(folder, "backup.json");
        const damages: [() => void, string][] = [
            [() => rmSync(path(folder, "classes"), { recursive: true }), "is missing"],
            [() => appendFileSync(path(folder, "class.sqlite"), "x"), "has changed"],
            [() => writeFileSync(manifest, '{"format":1,"files":{"class.sqlite":"","../x":""}}'), "is damaged"],
            [() => rmSync(manifest), "has no backup.json"],
        ];
        for (const [damage, words] of damages) {
            damage();
            await expect(restoreBackup(folder, data)).rejects.toThrow(words);
            expect(readdirSync(data)).toEqual([]);
        }
    });

    test("there is one a day, and only this server's oldest daily ones are removed", async () => {
        const backups = temporaryFolder();
        await (await openClass({ backups })).close();
        const others = readdirSync(backups);
        const room = await openClass({ backups });
        others.push(basename((await room.instructor.call("board/backup", {})).folder));
        for (let half = 0; half < 2 * DAILY_KEPT; half++) {
            room.clock.now += 12 * 3_600_000;
            await room.classes.backups.daily();
        }
        expect(readdirSync(backups)).toHaveLength(DAILY_KEPT + 2);
        expect(
            readdirSync(backups)
                .filter(name => name.startsWith("2027-01-11"))
                .sort(),
        ).toEqual(others.sort());
    });

    test("a failure shows on the board and in the health route until a backup succeeds", async () => {
        const backups = path(temporaryFolder(), "taken");
        writeFileSync(backups, "");
        const room = await openClass({ backups });
        await expect.poll(() => health(room)).toEqual([200, { status: "degraded", problems: ["class.backup-failed"] }]);
        expect((await room.snapshot()).settings.problem).toContain("No backup could be written");
        rmSync(backups);
        await room.classes.backups.daily();
        expect(await health(room)).toEqual([200, { status: "ok", problems: [] }]);
    });

    test("a folder among the served files is refused", async () => {
        const room = await openClass();
        await expect(room.restart({ backups: path(room.site, "backups") })).rejects.toThrow("could download it");
    });
});

test("the health route fails while a class cannot save", async () => {
    const room = await openClass();
    (await room.classes.create("Other")).db.problem.set(refusal("class.disk-full", "Full.", "Free space."));
    expect(await health(room)).toEqual([503, { status: "failing", problems: ["class.disk-full"] }]);
});

describe("the log", () => {
    test("says who did what, without names, secrets or notes", async () => {
        const lines: string[] = [];
        const room = await openClass({ log: jsonLog(line => lines.push(line)) });
        const ada = await join(room, "Ada");
        await ada.client.call("overview", {});
        const { secret } = await room.instructor.call("board/add-staff", {
            name: "Ivy",
            role: "instructor",
            sections: [],
        });
        await clientOf(room, secret).call("board/override", {
            student: 1,
            lesson,
            step: "port",
            override: { passed: true, note: "Illness" },
        });
        await post(room, "board/staff", { credential: ada.token });
        expect(lines.map(line => JSON.parse(line) as unknown)).toMatchObject([
            { event: "started" },
            { event: "request", route: "join", class: room.id },
            { route: "board/add-staff", by: "operator" },
            { route: "board/override", by: "instructor", staff: 1, student: 1, lesson, step: "port" },
            { event: "refused", route: "board/staff", status: 401 },
        ]);
        for (const text of ["Ada", "Ivy", "Illness", secret, room.secret, room.joinCode, ada.token])
            expect(lines.join()).not.toContain(text);
    });

    test("a flood of refusals is counted, and hides nothing that staff do", () => {
        const lines: string[] = [];
        let now = 0;
        const log = jsonLog(
            line => lines.push(line),
            () => now,
        );
        for (let count = 0; count < UNTRUSTED_LINES + 7; count++) log("refused");
        log("request", { by: "operator" });
        now = 60_000;
        log("refused");
        expect(lines.slice(UNTRUSTED_LINES).map(line => JSON.parse(line) as unknown)).toMatchObject([
            { by: "operator" },
            { event: "dropped", lines: 7 },
            { event: "refused" },
        ]);
    });
});
