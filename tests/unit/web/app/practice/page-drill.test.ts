// @vitest-environment happy-dom
import "fake-indexeddb/auto";
import { IDBFactory } from "fake-indexeddb";
import * as v from "valibot";
import { beforeEach, expect, test, vi } from "vitest";
import { lessonId } from "../../../../../src/classroom/api/fields";
import { createBackup } from "../../../../../src/classroom/backup/create-backup";
import type { Lesson } from "../../../../../src/course/format/lesson";
import { newEntry } from "../../../../../src/course/practice/history";
import { savedHistory } from "../../../../../src/course/practice/saved-history";
import { createEngine } from "../../../../../src/course/runner/lesson-runner";
import { Transcript } from "../../../../../src/course/runner/transcript";
import { createWorkspace } from "../../../../../src/course/workspace/create-workspace";
import { openStorage } from "../../../../../src/shared/storage/open";
import { readNote, writeNote } from "../../../../../src/web/app/checkpoints/last-checkpoint";
import { PageDrill } from "../../../../../src/web/app/practice/page-drill";
import { FakePoints } from "../../../machine/emulator/fake-checkpoints";
import { makeLesson, makeStep, passes } from "../../ui/fakes";

let points: FakePoints;
beforeEach(() => {
    vi.stubGlobal("indexedDB", new IDBFactory());
    localStorage.clear();
    points = new FakePoints();
});

/** A page load in a tab of its own. */
async function visit(id = "images/drill") {
    const step = makeStep("repair", { hints: ["Look."] });
    const lesson: Lesson = { ...makeLesson([step], { "a.txt": "start" }), id, drill: true, variants: { cause: 3 } };
    const tab = crypto.randomUUID();
    const storage = await openStorage(undefined, tab);
    await storage.claims.take(id, tab);
    const tell = (error: Error): never => expect.fail(error.message);
    const drill = await PageDrill.open(lesson, { storage, openPoints: async () => points, tell });
    const engine = await createEngine({ lesson, progress: drill.storage.progress, check: passes, onProblem: tell });
    const workspace = await createWorkspace({ lesson: id, start: lesson.start, store: drill.storage.workspace });
    const transcript = new Transcript(id, drill.transcripts);
    drill.attach({ engine, keeper: { stop: async () => undefined }, reload: async () => undefined });
    async function work(): Promise<void> {
        engine.showHint("repair");
        await workspace.write("mine.txt", "work");
        transcript.command({ command: "ls", code: 0, at: 1, terminal: 1 });
        writeNote(id, { before: [] });
        points.add({ lesson: id, step: "repair", reason: "latest" });
        await Promise.all([engine.idle(), workspace.idle(), transcript.entries()]);
    }
    const left = async () => ({
        hints: engine.state.hintsShown.repair ?? 0,
        files: [...workspace.contents().keys()],
        commands: (await transcript.entries()).length,
    });
    return { drill, engine, storage, transcript, work, left };
}

const WORK = { hints: 1, files: ["a.txt", "mine.txt"], commands: 1 };
const FRESH = { hints: 0, files: ["a.txt"], commands: 0 };
const checkpoints = async () => (await points.list()).map(({ lesson }) => lesson);

test("a reload continues the attempt, and only from a checkpoint of its own", async () => {
    const first = await visit();
    await first.work();
    const second = await visit();
    expect(second.drill.seed).toBe(first.drill.seed);
    expect(await second.left()).toEqual(WORK);
    expect([Date.now(), 1].map(at => second.drill.resumes({ at }))).toEqual([true, false]);
    expect(first.drill.resumes({ at: Date.now() })).toBe(false);
});

test("an attempt is recorded once, and the next has another cause and none of its work", async () => {
    const first = await visit();
    await first.work();
    await first.engine.check("repair");
    first.drill.giveUp();
    await first.engine.reset();
    await first.engine.check("repair");
    await first.drill.idle();
    await expect.poll(checkpoints).toEqual([]);

    const second = await visit();
    expect(await second.left()).toEqual(FRESH);
    expect(readNote("images/drill")).toBeUndefined();
    second.drill.giveUp();
    await second.drill.idle();
    const entries = await savedHistory().all();
    expect(entries.map(({ outcome }) => outcome)).toEqual(["helped", "failed"]);
    expect(entries[1]!.item).not.toBe(entries[0]!.item);
});

test("the cause also differs from that of an attempt on another computer", async () => {
    for (let number = 0; number < 20; number++) {
        const lesson = `images/drill-${number}`;
        await savedHistory().merge([newEntry({ kind: "drill", lesson, item: "2", outcome: "passed" }, 1)]);
        const { drill } = await visit(lesson);
        drill.giveUp();
        await drill.idle();
    }
    const here = (await savedHistory().all()).filter(({ at }) => at > 1);
    expect(here).toHaveLength(20);
    expect(here.map(({ item }) => item)).not.toContain("2");
});

test("neither a class nor a backup finds an attempt's work", async () => {
    const { storage, work } = await visit();
    await work();
    const keys = await storage.lessons();
    expect(keys).toHaveLength(1);
    expect(v.is(lessonId, keys[0])).toBe(false);
    expect((await createBackup(storage, "seed")).lessons).toEqual([]);
});

test("the next drill removes other drills' machines and the work of ended attempts, and nothing of a lesson", async () => {
    points.add({ lesson: "images/flask", step: "build", reason: "latest" });
    writeNote("images/flask", { before: [] });
    const [unfinished, ended] = [await visit("images/unfinished"), await visit("images/ended")];
    for (const { work, drill } of [unfinished, ended]) {
        await work();
        await drill.openHub();
    }
    points.add({ lesson: "images/unfinished", step: "repair", reason: "named", name: "Mine" });
    await ended.storage.workspace.put("images/flask", "app.py", new Uint8Array(1));
    ended.drill.giveUp();
    const deleted = vi.spyOn(indexedDB, "deleteDatabase");

    const present = await visit();
    await present.work();
    await present.drill.openHub();
    // the earlier pages of this test are not gone, and so block the deletion of their pushed images
    void present.drill.cleanUp();
    await expect.poll(() => deleted.mock.calls).toHaveLength(2);

    expect(deleted.mock.calls.join()).not.toContain(present.drill.seed);
    expect((await points.list()).map(({ name, lesson }) => name ?? lesson)).toEqual([
        "images/drill",
        "Mine",
        "images/flask",
    ]);
    const owners = (await present.storage.lessons()).map(key => key.split("~")[0]).sort();
    expect(owners).toEqual(["images/drill", "images/flask", "images/unfinished"]);
    expect(await ended.transcript.entries()).toEqual([]);
    expect(await (await visit("images/unfinished")).left()).toEqual(WORK);
});
