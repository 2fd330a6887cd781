import { describe, expect, test } from "vitest";
import { createBackup } from "../../../../src/classroom/backup/create-backup";
import { restoreBackup, type RestoreOptions } from "../../../../src/classroom/backup/restore";
import { decodeText, encodeText } from "../../../../src/shared/bytes/bytes";
import { DrydockError } from "../../../../src/shared/errors";
import { createMemoryStorage, type Storage } from "../../../../src/shared/storage/memory";
import { isAsideKey, type StoredProgress } from "../../../../src/shared/storage/stores";

const LESSON = "images/flask";
const OLD_SEED = "0123456789abcdef";
const NEW_SEED = "fedcba9876543210";

/** `passed`: when each step passed. */
async function browser(
    passed: Record<string, number>,
    files: Record<string, string> = {},
    more: Partial<StoredProgress> = {},
): Promise<Storage> {
    const storage = createMemoryStorage();
    await storage.progress.save({
        lesson: LESSON,
        version: 1,
        passed: Object.fromEntries(Object.entries(passed).map(([step, at]) => [step, { at, attempts: 1 }])),
        hintsShown: {},
        solutionShown: {},
        answers: {},
        ...more,
    });
    for (const [path, text] of Object.entries(files)) await storage.workspace.put(LESSON, path, encodeText(text));
    return storage;
}

const restore = async (from: Storage, storage: Storage, options: Partial<RestoreOptions> = {}) =>
    restoreBackup(await createBackup(from, OLD_SEED), { storage, seed: NEW_SEED, ...options });

const filesIn = async (storage: Storage): Promise<Record<string, string>> =>
    Object.fromEntries([...(await storage.workspace.load(LESSON))!].map(([path, bytes]) => [path, decodeText(bytes!)]));

const progressIn = async (storage: Storage) => (await storage.progress.load(LESSON)) as StoredProgress;

describe("restoring a backup", () => {
    test("brings progress, files and seed to an empty browser, without what was set aside", async () => {
        const old = await browser({ write: 10 }, { "app.py": "mine" });
        await old.workspace.put(`${LESSON}~before-reset`, "app.py", encodeText("undone"));
        const fresh = createMemoryStorage();
        expect(await restore(old, fresh)).toEqual({
            seed: OLD_SEED,
            seedsDiffered: false,
            lessons: [{ id: LESSON, steps: [{ version: 1, step: "write", at: 10 }], files: 1, conflicts: [] }],
        });
        expect(await fresh.lessons()).toEqual([LESSON]);
        expect(await filesIn(fresh)).toEqual({ "app.py": "mine" });
        expect((await progressIn(fresh)).passed).toEqual({ write: { at: 10, attempts: 1 } });
    });

    test("keeps newer work under its name, and the backup's version beside it", async () => {
        const here = await browser({ write: 20, build: 30 }, { "app.py": "newer", Dockerfile: "FROM" });
        const report = await restore(await browser({ write: 10 }, { "app.py": "older" }), here);
        expect(await filesIn(here)).toEqual({ "app.py": "newer", Dockerfile: "FROM", "app.py.from-backup": "older" });
        expect((await progressIn(here)).passed).toMatchObject({ write: { at: 20 }, build: { at: 30 } });
        expect(report).toMatchObject({ seed: NEW_SEED, seedsDiffered: true });
        expect(report.lessons[0]!.conflicts).toEqual([{ path: "app.py", copy: "app.py.from-backup", kept: "browser" }]);
    });

    test("gives the name to a backup that is ahead, and changes nothing the second time", async () => {
        const old = await browser({ write: 10, build: 40 }, { "app.py": "ahead" });
        const here = await browser({ write: 20 }, { "app.py": "behind", "app.py.before-restore": "earlier" });
        await restore(old, here);
        const first = await createBackup(here, OLD_SEED, 0);
        expect(await filesIn(here)).toEqual({
            "app.py": "ahead",
            "app.py.before-restore": "earlier",
            "app.py.before-restore-2": "behind",
        });
        expect((await restore(old, here)).lessons).toEqual([{ id: LESSON, steps: [], files: 0, conflicts: [] }]);
        expect(await createBackup(here, OLD_SEED, 0)).toEqual(first);
    });

    test("makes no copy of a file that is as the lesson starts", async () => {
        const startFiles = async (_id: string, seed: string) => new Map(["a", "b"].map(one => [one, encodeText(seed)]));
        const here = await browser({}, { a: NEW_SEED, b: "edited here" });
        await restore(await browser({}, { a: "edited there", b: OLD_SEED }), here, { startFiles });
        expect(await filesIn(here)).toEqual({ a: "edited there", b: "edited here" });
    });

    test("never puts a file where a folder is, nor a folder where a file is", async () => {
        const here = await browser({}, { web: "file", "db/init": "in a folder" });
        await restore(await browser({ write: 10 }, { "web/a": "1", "web/b": "2", db: "3" }), here);
        expect(await filesIn(here)).toEqual({
            web: "file",
            "db/init": "in a folder",
            "web.from-backup/a": "1",
            "web.from-backup/b": "2",
            "db.from-backup": "3",
        });
    });

    test("does not wipe the cost of help", async () => {
        const help = { build: { hints: 2, solution: "applied" as const, wrong: { port: ["80"] } } };
        const here = await browser({}, {}, { help });
        await restore(await browser({}, {}, { help: { build: { hints: 1, wrong: { port: ["81"] } } } }), here);
        expect((await progressIn(here)).help).toEqual({
            build: { hints: 2, solution: "applied", wrong: { port: ["80", "81"] } },
        });
    });

    test("keeps the origin of a pass", async () => {
        const passed = { write: { at: 10, attempts: 1, origin: OLD_SEED } };
        const here = await browser({ build: 20 });
        await restore(await browser({}, {}, { passed }), here);
        expect((await progressIn(here)).passed).toMatchObject(passed);
    });

    test("keeps the versions of a lesson apart", async () => {
        const here = await browser({ build: 20 }, {}, { version: 2 });
        await restore(await browser({ write: 10 }), here);
        const { version, passed, earlier } = await progressIn(here);
        expect([version, Object.keys(passed)]).toEqual([2, ["build"]]);
        expect(earlier).toMatchObject([{ version: 1, passed: { write: { at: 10 } } }]);
    });

    test("leaves a newer record alone, and sets a damaged one aside", async () => {
        const old = await browser({ write: 10 });
        const newer = await browser({}, {}, { format: 2 });
        expect((await restore(old, newer)).lessons[0]!.problem?.code).toBe("backup.newer-here");
        expect(await progressIn(newer)).toMatchObject({ format: 2 });
        const damaged = await browser({}, {}, { passed: "?" as never });
        await restore(old, damaged);
        expect((await damaged.lessons()).filter(isAsideKey)).toHaveLength(1);
        expect(Object.keys((await progressIn(damaged)).passed)).toEqual(["write"]);
    });

    test("reports a lesson that cannot be written, and continues with the next", async () => {
        const old = await browser({ write: 10 });
        await old.workspace.put("playground", "notes", encodeText("x"));
        const elsewhere = new DrydockError("lesson.elsewhere", "Open in another tab.", "Close it.");
        const here = createMemoryStorage();
        const report = await restore(old, here, {
            holding: (lesson, work) => (lesson === LESSON ? Promise.reject(elsewhere) : work()),
        });
        expect(report.lessons.map(({ problem }) => problem)).toEqual([elsewhere, undefined]);
        expect(await here.lessons()).toEqual(["playground"]);
    });
});
