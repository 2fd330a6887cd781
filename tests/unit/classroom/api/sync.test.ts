/** The page's sync against the real class server. */
import { cpSync } from "node:fs";
import { beforeEach, describe, expect, test, vi } from "vitest";
import { randomToken } from "../../../../src/classroom/api/codes";
import { LIMITS } from "../../../../src/classroom/api/limits";
import { SavedRecordings } from "../../../../src/classroom/hand-in/recorder/saved-recordings";
import { FILE_LIMIT } from "../../../../src/course/workspace/workspace";
import { PORTS } from "../../../class/small-site";
import { join, resume } from "../../../class/students";
import { openClass, temporaryFolder } from "../server/test-class";
import { Computer, SEED } from "./computer";

beforeEach(() => void vi.spyOn(console, "warn").mockImplementation(() => undefined));

/** One student with two computers. */
async function setUp() {
    const room = await openClass();
    const ada = await join(room, "Ada");
    const lab = new Computer(room, ada.token);
    const home = new Computer(room, (await resume(room, ada.personalCode)).token);
    const saved = () => ada.client.call("load", { lesson: PORTS });
    async function savedFiles(): Promise<Record<string, string>> {
        const paths = (await saved()).files.map(({ path }) => path);
        const { files } = await ada.client.call("files", { lesson: PORTS, paths });
        return Object.fromEntries(files.map(({ path, content }) => [path, atob(content)]));
    }
    const result = async () => (await room.snapshot()).results[0];
    return { room, ada, lab, home, saved, savedFiles, result };
}

describe("sending", () => {
    test("results, commands and files reach the server by themselves", async () => {
        const { lab, saved, savedFiles, result } = await setUp();
        const page = await lab.open();
        page.type("docker ps");
        await page.check("port", false);
        await page.check("port", true);
        await page.workspace.write("notes/a.txt", "mine");
        await expect.poll(savedFiles).toEqual({ "app.py": "start", "notes/a.txt": "mine" });
        await expect.poll(result).toMatchObject({ earned: 2, steps: { port: { failedChecks: 1 } } });
        const { progress, transcript } = await saved();
        expect(progress?.progress.passed.port?.origin).toBe(SEED);
        expect(transcript.map(({ kind }) => kind)).toEqual(["command", "check", "check"]);
    });

    test("nothing is sent twice, also by the next page", async () => {
        const { lab } = await setUp();
        await (await lab.open()).check("port", true);
        await lab.settle();
        lab.reload();
        lab.requests.length = 0;
        await lab.settle();
        await lab.open();
        await lab.settle();
        // "practice" asks for attempts from other computers
        expect(lab.requests).toEqual(["practice", "load", "practice"]);
    });

    test("what was done while the server was away follows by itself", async () => {
        const { lab, result } = await setUp();
        const page = await lab.open();
        lab.network = "down";
        await page.check("port", true);
        await expect.poll(() => lab.sync.state).toMatchObject({ unsent: true, blocked: { code: "class.unreachable" } });
        lab.network = "up";
        await expect.poll(result).toMatchObject({ earned: 2 });
        await expect.poll(() => lab.sync.state).toMatchObject({ unsent: false, blocked: undefined });
    });

    test.each(["down", "deaf"] as const)(
        "after a reload with the network %s, work and reports arrive once, without the lesson being opened",
        async network => {
            const { room, lab, saved, savedFiles, result } = await setUp();
            const page = await lab.open();
            lab.network = network;
            await page.check("port", false);
            await page.check("port", false);
            await page.check("stop", true);
            await page.workspace.write("app.py", "offline");
            await lab.sync.report({ id: randomToken(), lesson: PORTS, step: "port", message: "It runs.", results: [] });
            await lab.sync.sendAll();
            lab.reload();
            lab.network = "up";
            await lab.settle();
            expect(await result()).toMatchObject({ earned: 1, steps: { port: { failedChecks: 2 } } });
            expect((await saved()).transcript).toHaveLength(3);
            expect(await savedFiles()).toEqual({ "app.py": "offline" });
            expect((await room.snapshot()).reports.map(({ message }) => message)).toEqual(["It runs."]);
        },
    );

    test("a file whose response was lost does not conflict with its own next version", async () => {
        const { lab, savedFiles } = await setUp();
        const page = await lab.open();
        await lab.settle();
        lab.network = "deaf";
        await page.workspace.write("app.py", "one");
        await lab.sync.sendAll();
        expect(await savedFiles()).toEqual({ "app.py": "one" });
        await page.workspace.write("app.py", "two");
        lab.network = "up";
        await lab.settle();
        expect(await savedFiles()).toEqual({ "app.py": "two" });
        expect(page.files()).toEqual({ "app.py": "two" });
    });

    test("work beyond one request's limits is split, in both directions", async () => {
        const { lab, home } = await setUp();
        const page = await lab.open();
        lab.network = "down";
        for (let index = 0; index <= LIMITS.filesPerRequest; index++)
            await page.workspace.write(`f${index}`, `${index}`);
        for (const name of ["a", "b", "c"]) await page.workspace.write(name, name.repeat(FILE_LIMIT));
        for (let index = 0; index <= LIMITS.entriesPerRequest; index++) page.type(`echo ${index}`);
        lab.network = "up";
        await lab.settle();
        const there = await home.open(60_000);
        expect(there.files()).toEqual(page.files());
        expect(await there.transcript.entries()).toEqual(await page.transcript.entries());
    });

    test("progress that the server refuses is reported, and the files are saved all the same", async () => {
        const { lab, savedFiles } = await setUp();
        const page = await lab.open();
        page.engine.answer("port", "8".repeat(LIMITS.progressBytes));
        await page.workspace.write("app.py", "still saved");
        await lab.sync.sendAll();
        expect(lab.sync.state).toMatchObject({ blocked: undefined, refusal: { code: "class.quota" } });
        expect(await savedFiles()).toEqual({ "app.py": "still saved" });
    });

    test("a recording is sent once", async () => {
        const { lab } = await setUp();
        await lab.open();
        const events = [{ kind: "passed" as const, at: 5, step: "port" }];
        await new SavedRecordings(lab.stores.workspace).add(PORTS, [{ seed: SEED, version: 1, events }]);
        await lab.settle();
        await lab.settle();
        expect(lab.requests.filter(route => route === "recording")).toHaveLength(1);
    });

    test("after a reset of the personal code, the work waits for the new one", async () => {
        const { room, ada, lab } = await setUp();
        const page = await lab.open();
        await room.instructor.call("board/reset-code", { student: ada.view.student });
        await page.check("port", true);
        await lab.sync.sendAll();
        expect(lab.sync.state).toMatchObject({ unsent: true, blocked: { code: "class.signed-out" } });
    });
});

describe("on another computer", () => {
    test("the lesson opens with progress, files and transcript", async () => {
        const { lab, home } = await setUp();
        const here = await lab.open();
        here.engine.showHint("port");
        here.type("ls");
        await here.check("port", true);
        await here.workspace.write("app.py", "edited");
        await lab.settle();
        const there = await home.open(60_000);
        expect(there.engine.state.points.earned).toBe(1.8);
        expect(there.files()).toEqual({ "app.py": "edited" });
        expect(await there.transcript.entries()).toEqual(await here.transcript.entries());
    });

    test("edits, deletions and a reset come back to the first", async () => {
        const { lab, home } = await setUp();
        const first = await lab.open();
        await first.workspace.write("old.txt", "old");
        await first.check("port", true);
        await lab.settle();
        lab.reload();
        const there = await home.open(60_000);
        await there.workspace.remove("old.txt");
        await there.workspace.write("app.py", "from home");
        await there.engine.reset();
        await home.settle();
        const again = await lab.open(60_000);
        expect([again.files(), again.passed(), lab.conflicts]).toEqual([{ "app.py": "from home" }, [], []]);
    });

    test("changes on both sides are all kept", async () => {
        const { lab, home, savedFiles, result } = await setUp();
        const here = await lab.open();
        await lab.settle();
        const there = await home.open(60_000);
        lab.network = "down";
        await here.workspace.write("app.py", "lab");
        await here.check("port", true);
        await there.workspace.write("app.py", "home");
        await there.check("stop", true);
        await home.settle();
        lab.network = "up";
        await lab.settle();
        const both = { "app.py": "lab", "app.conflict-1.py": "home" };
        expect([here.files(), here.passed(), lab.conflicts]).toEqual([both, ["port", "stop"], ["app.conflict-1.py"]]);
        expect([await savedFiles(), (await result())?.earned]).toEqual([both, 3]);
        home.sync.refresh();
        await home.settle();
        expect([there.files(), there.passed(), home.conflicts]).toEqual([both, ["port", "stop"], []]);
    });

    const [file, folder] = [{ app: "file" }, { "app/main.py": "main", "app/lib/db.py": "db" }];
    const writeAll = async ({ workspace }: Awaited<ReturnType<Computer["open"]>>, files: Record<string, string>) => {
        for (const [path, text] of Object.entries(files)) await workspace.write(path, text);
    };

    test.each([
        ["file", file, folder, { "app.conflict-1/main.py": "main", "app.conflict-1/lib/db.py": "db" }],
        ["folder", folder, file, { "app.conflict-1": "file" }],
    ])("a %s here and the other kind there, under one name, are both kept", async (_kind, ours, theirs, copies) => {
        const { lab, home, savedFiles } = await setUp();
        const here = await lab.open();
        await lab.settle();
        const there = await home.open(60_000);
        lab.network = "down";
        await writeAll(here, ours);
        await writeAll(there, theirs);
        await home.settle();
        lab.network = "up";
        for (const computer of [lab, home]) {
            computer.sync.refresh();
            await computer.settle();
        }
        const both = { "app.py": "start", ...ours, ...copies };
        expect([here.files(), there.files(), await savedFiles()]).toEqual([both, both, both]);
        expect([lab.conflicts.toSorted(), home.conflicts]).toEqual([Object.keys(copies).sort(), []]);
    });

    test("an untouched start file gives way to a folder of its name", async () => {
        const { lab, home, savedFiles } = await setUp();
        const here = await lab.open();
        await here.workspace.remove("app.py");
        await here.workspace.write("app.py/main.py", "main");
        await lab.settle();
        home.network = "hung";
        const there = await home.open(50);
        home.network = "up";
        await home.settle();
        expect([there.files(), await savedFiles(), home.conflicts]).toEqual([here.files(), here.files(), []]);
    });

    test("a lesson opens although the server hangs, and its start files do not replace the work", async () => {
        const { lab, home, savedFiles } = await setUp();
        const here = await lab.open();
        await here.workspace.write("app.py", "edited");
        await here.check("port", true);
        await lab.settle();
        home.network = "hung";
        const there = await home.open(50);
        expect(there.files()).toEqual({ "app.py": "start" });
        home.network = "up";
        await home.settle();
        expect([there.files(), there.passed()]).toEqual([{ "app.py": "edited" }, ["port"]]);
        expect(await savedFiles()).toEqual({ "app.py": "edited" });
    });

    test("a conflict in a lesson that is not open waits, unless no page can have it open", async () => {
        const { lab, home, savedFiles } = await setUp();
        const here = await lab.open();
        await lab.settle();
        lab.network = "down";
        await here.workspace.write("app.py", "lab");
        lab.reload();
        await (await home.open(60_000)).workspace.write("app.py", "home");
        await home.settle();
        lab.network = "up";
        await lab.settle();
        expect([lab.sync.state.unmerged, await savedFiles()]).toEqual([true, { "app.py": "home" }]);
        lab.reload(true);
        await lab.settle();
        expect(await savedFiles()).toEqual({ "app.py": "lab", "app.conflict-1.py": "home" });
    });
});

describe("when data is lost", () => {
    test.each(["up", "down"] as const)(
        "in the browser, with the network %s, the server's copy returns",
        async network => {
            const { lab, savedFiles } = await setUp();
            const before = await lab.open();
            await before.workspace.write("app.py", "edited");
            await before.workspace.write("more.txt", "more");
            await before.check("port", true);
            await lab.settle();
            lab.loseWork();
            lab.network = network;
            const after = await lab.open(60_000);
            lab.network = "up";
            await lab.settle();
            const files = { "app.py": "edited", "more.txt": "more" };
            expect([after.files(), await savedFiles(), after.passed()]).toEqual([files, files, ["port"]]);
        },
    );

    test("on a server that was restored from a backup, the browser's newer work returns", async () => {
        const { room, lab } = await setUp();
        const page = await lab.open();
        page.type("ls");
        await lab.settle();
        const backup = temporaryFolder();
        const running = await room.restart();
        await running.close();
        cpSync(room.data, backup, { recursive: true });
        lab.server = await openClass({ data: room.data });
        await page.workspace.write("new.txt", "new");
        await page.check("port", true);
        await lab.settle();
        const restored = await openClass({ data: backup });
        lab.server = restored;
        lab.reload();
        const after = await lab.open(60_000);
        await lab.settle();
        expect([after.files(), after.passed()]).toEqual([{ "app.py": "start", "new.txt": "new" }, ["port"]]);
        expect((await restored.snapshot()).results[0]?.earned).toBe(2);
    });
});
