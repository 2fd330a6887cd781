/** Data of a later release, or damaged data: the student is told, and the next save does not replace it. */
import { openDB } from "idb";
import { beforeEach, describe, expect, test, vi } from "vitest";
import { noteLastLesson } from "../../../../src/web/app/startup/last-lesson";
import { noteKeptCourses } from "../../../../src/web/app/startup/first-page";
import { studentSeed } from "../../../../src/web/app/lesson/student";
import { encodeText } from "../../../../src/shared/bytes/bytes";
import { Transcript } from "../../../../src/course/runner/transcript";
import { StoredBlobs } from "../../../../src/sandbox/internet/hub/storage/blob-store";
import { DatabaseFiles } from "../../../../src/sandbox/internet/hub/storage/database-files";
import { DatabaseRecords, openHubDatabase } from "../../../../src/sandbox/internet/hub/storage/database";
import { browserStorage } from "../../../../src/sandbox/internet/hub/storage/storage";
import { readPackage, writePackage } from "../../../../src/course/format/packaging/course-package";
import { upgradeCourses } from "../../../../src/shared/storage/saved-courses";
import { keptTranscripts } from "../../../../src/shared/storage/saved-transcripts";
import { KeptValues } from "../../../../src/shared/storage/saved-values";
import { openStorage } from "../../../../src/shared/storage/open";
import { Settings } from "../../../../src/web/ui/common/settings.svelte";
import { createWorkspace } from "../../../../src/course/workspace/create-workspace";
import { dumpDatabases, type BrowserDump } from "../databases";
import { browserOf } from "../browsers";
import { FLASK, lessonOf, openBrowser, openCourses, openEngine, progressIn, tell, toldCodes } from "./student";

const [, imported] = browserOf("318b8ed").databases["drydock-courses"]!.stores.courses!.rows[0]!;
const lab = new Blob([(imported as { packed: ArrayBuffer }).packed]);
const lesson = lessonOf(progressIn(browserOf("318b8ed")));
const command = { at: 1, terminal: 1, command: "ls", code: 0 };
const refuse = () => Promise.reject(new DOMException("busy", "UnknownError"));

let dump: BrowserDump;
beforeEach(() => {
    dump = browserOf("318b8ed");
    const warn = vi.spyOn(console, "warn").mockImplementation(() => undefined);
    return () => warn.mockRestore();
});

const valuesIn = async (database: string, store: string): Promise<unknown[]> =>
    (await dumpDatabases())[database]!.stores[store]!.rows.map(([, value]) => value);

test("databases of a newer version stay as they are, whatever the student does", async () => {
    for (const database of Object.values(dump.databases)) database.version++;
    await openBrowser(dump);
    const storage = await openStorage();
    await (await openEngine(lesson, storage.progress)).check(lesson.steps[0]!.id);
    await storage.workspace.put(FLASK, "Dockerfile", encodeText("new"));
    expect(storage.notice?.code).toBe("storage.newer");
    await expect(browserStorage(tell)).rejects.toMatchObject({ code: "hub.storage-newer" });
    const courses = openCourses();
    await expect(courses.add(lab)).rejects.toMatchObject({ code: "storage.newer" });
    expect(await courses.ids()).toEqual(["lab"]);
    const transcript = new Transcript(FLASK, keptTranscripts());
    transcript.problems.listen(tell);
    transcript.command(command);
    expect(await transcript.entries()).toHaveLength(1);
    expect(toldCodes()).toEqual(["storage.newer", "transcript.newer"]);
    expect(await dumpDatabases()).toEqual(dump.databases);
});

describe("progress", () => {
    test("in a newer format is set aside", async () => {
        const newer = Object.assign(progressIn(dump), { format: 2 });
        await openBrowser(dump);
        const engine = await openEngine(lesson, (await openStorage()).progress);
        expect([engine.state.points.earned, toldCodes()]).toEqual([0, ["progress.newer"]]);
        await engine.check(lesson.steps[1]!.id);
        await engine.idle();
        expect(await valuesIn("drydock", "progress")).toMatchObject([{ format: 1 }, { damaged: newer }]);
    });

    test("that can be neither read nor set aside is not overwritten; a reset sets it aside, too", async () => {
        await openBrowser(dump);
        const { progress } = await openStorage();
        const setAside = vi.fn(progress.setAside).mockImplementationOnce(refuse);
        const engine = await openEngine(lesson, { ...progress, load: refuse, setAside });
        await engine.check(lesson.steps[1]!.id);
        await engine.idle();
        expect(toldCodes()).toEqual(["progress.unreadable", "progress.not-saved"]);
        expect(await valuesIn("drydock", "progress")).toEqual([progressIn(dump)]);
        await engine.reset();
        expect(await valuesIn("drydock", "progress")).toMatchObject([{ passed: {} }, { damaged: progressIn(dump) }]);
    });
});

test("a file of a workspace that could not be read is set aside before it is replaced", async () => {
    await openBrowser(dump);
    const store = { ...(await openStorage()).workspace, load: refuse };
    const workspace = await createWorkspace({ lesson: FLASK, start: {}, store });
    for (const text of ["new", "newer"]) await workspace.write("Dockerfile", encodeText(text));
    await expect
        .poll(() => valuesIn("drydock", "files"))
        .toMatchObject([
            { lesson: FLASK, bytes: encodeText("newer") },
            { lesson: FLASK, path: "static/logo.bin" },
            { lesson: expect.stringContaining("~damaged-"), bytes: encodeText("FROM python:3.13-slim\n") },
        ]);
});

describe("imported courses", () => {
    async function newerLab(): Promise<Uint8Array<ArrayBuffer>> {
        const { files } = await readPackage(lab);
        const first = "lessons/01-basics/01-first/lesson.md";
        const text = (files.get(first) as string).replace("id: basics/first", "format: 2\nid: basics/second");
        return writePackage(files.set(first.replace("01-first", "02-second"), text));
    }

    test("a file with one lesson in a newer format is refused, not opened without it", async () => {
        await openBrowser(dump);
        await expect(openCourses().add(new Blob([await newerLab()]))).rejects.toMatchObject({ code: "course.newer" });
    });

    test.each([
        ["course.newer", newerLab],
        ["course.damaged", async () => Uint8Array.of(1, 2, 3)],
    ])("a stored one (%s) is set aside when a file takes its place", async (code, content) => {
        const packed = (await content()).buffer;
        const { courses, formats } = dump.databases["drydock-courses"]!.stores;
        courses!.rows = [["lab", { id: "lab", packed }]];
        formats!.rows = [["lab", "3.1"]];
        await openBrowser(dump);
        await openCourses().add(lab);
        expect([await openCourses().ids(), toldCodes()]).toEqual([["lab"], [code]]);
        const [, aside] = (await valuesIn("drydock-courses", "courses")) as { packed: ArrayBuffer }[];
        expect(new Uint8Array(aside!.packed)).toEqual(new Uint8Array(packed));
    });

    test("the database can be upgraded once more", async () => {
        await openBrowser(dump);
        const database = await openDB("drydock-courses", 3, { upgrade: upgradeCourses as never });
        expect(await database.getAllKeys("courses")).toEqual(["lab"]);
        database.close();
    });
});

test("an unreadable transcript entry is reported, and is not dropped when the transcript is full", async () => {
    const entries = [{ kind: "unheard-of" }, ...Array.from({ length: 2_000 }, () => ({ kind: "command", ...command }))];
    dump.databases["drydock-transcripts"]!.stores.entries!.rows = entries.map((entry, index) => [
        index + 1,
        { lesson: FLASK, entry },
    ]);
    await openBrowser(dump);
    const transcript = new Transcript(FLASK, keptTranscripts());
    transcript.problems.listen(tell);
    await transcript.entries();
    transcript.command(command);
    expect([(await transcript.entries()).length, toldCodes()]).toEqual([2_000, ["transcript.damaged"]]);
    const stored = await valuesIn("drydock-transcripts", "entries");
    expect([stored.length, stored[0]]).toMatchObject([2_001, { entry: entries[0] }]);
}, 60_000);

test("a damaged row of a pushed image that could not be set aside at once is set aside before the next write", async () => {
    dump.databases["drydock-hub"]!.stores.links!.rows = [["a", "damaged"]];
    await openBrowser(dump);
    const database = await openHubDatabase();
    let refusals = 1;
    const transaction = (...all: Parameters<typeof database.transaction>) => {
        if (refusals-- > 0) throw new DOMException("busy", "UnknownError");
        return database.transaction(...all);
    };
    const records = new DatabaseRecords({ get: database.get.bind(database), transaction } as never, tell);
    expect([await records.get("links", "a"), toldCodes()]).toEqual([undefined, ["hub.record-damaged"]]);
    await records.write([{ table: "links", key: "a", row: { since: 1 } }]);
    expect(await valuesIn("drydock-hub", "links")).toEqual(["damaged", { since: 1 }]);
});

test("the layer of a damaged row is not swept away as a leftover", async () => {
    dump.databases["drydock-hub"]!.stores.blobs!.rows[0]![1] = "damaged";
    await openBrowser(dump);
    const database = await openHubDatabase();
    await new StoredBlobs(new DatabaseRecords(database), new DatabaseFiles(database), () => Infinity).sweep();
    expect(await valuesIn("drydock-hub", "pieces")).toHaveLength(2);
});

describe("localStorage", () => {
    test("gets its version", async () => {
        await openBrowser(dump);
        new KeptValues(() => localStorage, tell);
        expect(dump.localStorage).toEqual({ ...browserOf("318b8ed").localStorage, "drydock.format": "1" });
    });

    test("in a newer format stays as it is, and this version keeps its own values beside it", async () => {
        dump.localStorage["drydock.format"] = "2";
        const newer = { ...dump.localStorage };
        await openBrowser(dump);
        const [first, second] = [0, 1].map(() => new KeptValues(() => localStorage, tell)) as [KeptValues, KeptValues];
        expect(new Settings(first).theme).toBe("system");
        new Settings(first).chooseTheme("light");
        noteLastLesson("compose/scale");
        noteKeptCourses([]);
        expect([studentSeed(first), new Settings(second).theme]).toEqual([studentSeed(second), "light"]);
        expect(toldCodes()).toEqual(["storage.values-newer"]);
        expect(dump.localStorage).toMatchObject(newer);
    });

    test("a damaged value stays in place if there is no room to set it aside", async () => {
        dump.localStorage["drydock.student"] = "damaged";
        await openBrowser(dump);
        const setItem = (key: string, text: string) => {
            if (!(key in dump.localStorage)) throw new DOMException("full", "QuotaExceededError");
            localStorage.setItem(key, text);
        };
        const kept = new KeptValues(() => ({ ...localStorage, setItem }), tell);
        expect(studentSeed(kept)).toBe(studentSeed(kept));
        expect([dump.localStorage["drydock.student"], toldCodes()]).toEqual(["damaged", ["storage.value-damaged"]]);
    });
});
