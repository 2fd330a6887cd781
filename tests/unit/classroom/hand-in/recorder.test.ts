import { beforeEach, describe, expect, test, vi } from "vitest";
import type { ShellEvent, ShellState } from "../../../../src/machine/agent/shell";
import { readBackup, writeBackup } from "../../../../src/classroom/backup/backup-file";
import { createBackup } from "../../../../src/classroom/backup/create-backup";
import { restoreBackup } from "../../../../src/classroom/backup/restore";
import { encodeText } from "../../../../src/shared/bytes/bytes";
import { Signal, Store } from "../../../../src/shared/state/store";
import { checkKinds } from "../../../../src/course/checks/registry";
import type { ContainerSummary } from "../../../../src/machine/docker/docker";
import { createEngine } from "../../../../src/course/runner/lesson-runner";
import { LessonScenes } from "../../../../src/course/runner/lesson-setups";
import { recordingOrigins } from "../../../../src/classroom/hand-in/origin";
import { TEXT_LIMIT } from "../../../../src/classroom/hand-in/recorder/append";
import { Recorder, type Checkpoint } from "../../../../src/classroom/hand-in/recorder/recorder";
import { SavedRecordings } from "../../../../src/classroom/hand-in/recorder/saved-recordings";
import { referencesIn, resolveReferences, type DockerLists } from "../../../../src/classroom/hand-in/references";
import { parseCourse } from "../../../../src/course/format/parse/parse";
import { createMemoryStorage } from "../../../../src/shared/storage/memory";
import { createWorkspace } from "../../../../src/course/workspace/create-workspace";
import { seedOf, tinyCourse } from "../grades/tiny-course";

const files = new Map(Object.entries(tinyCourse).map(([path, text]) => [`lessons/${path}`, text]));
const lesson = parseCourse(files, checkKinds).course.parts[0]!.lessons[0]!;

// A pass is known by its step and time, and only a test passes a step twice within a millisecond.
beforeEach(() => {
    let now = Date.now();
    const clock = vi.spyOn(Date, "now").mockImplementation(() => ++now);
    return () => clock.mockRestore();
});

/** Newest first, as "id name". */
const dockerWith = (...containers: string[]): DockerLists => ({
    containers: {
        list: async () =>
            containers
                .map(one => one.split(" "))
                .map(
                    ([id, name]) =>
                        ({ id, names: [name], image: "busybox", mounts: [] }) as unknown as ContainerSummary,
                ),
    },
    images: { list: async () => [] },
    networks: { list: async () => [] },
});

/** A page with the challenge open and one terminal. */
async function page(checkpoint?: Checkpoint, storage = createMemoryStorage(), seed = 1) {
    const saved = new SavedRecordings(storage.workspace);
    const recorder = new Recorder(seedOf(seed), saved, () => lesson.id);
    const engine = await createEngine({
        lesson,
        progress: recordingOrigins(storage.progress, seedOf(seed)),
        check: async (_step, _observed, { readsOnly }) => [
            { kind: "script", describes: "", result: { status: readsOnly ? "waiting" : "pass", message: "" } },
        ],
    });
    const { workspace } = recorder.follow({
        engine,
        scenes: new LessonScenes(lesson),
        workspace: await createWorkspace({ lesson: lesson.id, start: lesson.start, store: storage.workspace }),
    });
    recorder.begin(checkpoint);
    const [state, events] = [new Store<ShellState>({ kind: "prompt" }), new Signal<ShellEvent>()];
    const plain = {
        state,
        events,
        exit: new Promise<number>(() => undefined),
        resize() {},
        write: async (_: string | Uint8Array) => {},
    };
    const shell = recorder.shell(plain, { terminal: 1, columns: 80, rows: 24 }, dockerWith());
    const run = async (command: string, { input = "", partial = undefined as true | undefined } = {}) => {
        await shell.write(`${command}\r`);
        state.set({ kind: "running", command });
        events.emit({ kind: "commandStarted", command, ...(partial && { partial }) });
        for (const key of input) await shell.write(key);
        state.set({ kind: "prompt" });
        events.emit({ kind: "commandEnded", command, code: 0 });
    };
    const keep = (): Checkpoint => ({
        lesson: lesson.id,
        recordings: JSON.parse(JSON.stringify(recorder.memory)),
        files: workspace.contents(),
        restored: true,
    });
    const recordings = () => saved.load(lesson.id);
    /** Each recording without its exits and presses of Check. */
    const told = async () =>
        (await recordings()).map(({ events: all }) =>
            all.flatMap(one =>
                "text" in one
                    ? one.text
                    : "path" in one
                      ? `${one.kind} ${one.path}`
                      : one.kind === "passed"
                        ? one.step
                        : [],
            ),
        );
    return { recorder, engine, workspace, run, keep, told, recordings, storage };
}

describe("the recorder", () => {
    test("has what the trash deletes and restores, with its folders", async () => {
        const { engine, workspace, told, storage } = await page();
        await storage.workspace.put(`${lesson.id}~before-reset`, "bin/tool", encodeText("x"));
        await workspace.trash.restore("before-reset");
        await workspace.create("bin/empty", "folder");
        const { item } = await workspace.trash.remove("bin");
        await workspace.trash.restore(item!);
        await engine.check("tidy");
        const created = ["folder bin", "write bin/tool", "folder bin/empty"];
        const restored = ["folder bin", "folder bin/empty", "write bin/tool"];
        expect(await told()).toEqual([[...created, "remove bin", "remove bin/tool", ...restored, "tidy"]]);
    });

    test("has commands, their input and saved files up to the last pass", async () => {
        const { engine, workspace, run, told } = await page();
        await workspace.write("a", "1");
        await workspace.write("a", "12");
        await workspace.rename("a", "b");
        await run("sh", { input: "ls\rtop\x03" });
        await engine.check("tidy");
        await engine.check("tidy");
        await run("later");
        expect(await told()).toEqual([["write a", "rename a", "sh", "ls\r", "top", "\x03", "tidy", "tidy"]]);
    });

    test("is incomplete once a command may lack pasted lines", async () => {
        const { engine, run, told, recordings } = await page();
        await run("one\ntwo");
        await engine.check("tidy");
        expect(await told()).toEqual([["one\ntwo", "tidy"]]);
        expect((await recordings())[0]!.incomplete).toBeUndefined();
        await run("one", { partial: true });
        await engine.check("greet");
        expect(await recordings()).toMatchObject([{ incomplete: true }]);
    });

    test("a reload rewinds to the checkpoint, and brings in the files that were saved since", async () => {
        const first = await page();
        await first.run("kept");
        const checkpoint = first.keep();
        await first.run("lost");
        await first.workspace.write("newer", "1");
        const second = await page(checkpoint, first.storage);
        await second.engine.check("tidy");
        expect(await second.told()).toEqual([["kept", "write newer", "tidy"]]);
    });

    test("a fresh VM starts another recording, and an imported checkpoint brings both with their seed", async () => {
        const first = await page();
        await first.workspace.write("a", "1");
        await first.engine.check("tidy");
        first.recorder.begin();
        await first.run("again");
        await first.recordings();
        const other = await page(first.keep(), createMemoryStorage(), 2);
        await other.workspace.replace(new Map([["a", encodeText("1")]]));
        await other.engine.check("greet");
        expect((await other.told()).map(events => events.at(-1))).toEqual(["tidy", "greet"]);
        const [, continued] = await other.recordings();
        expect(continued).toMatchObject({
            seed: seedOf(1),
            events: expect.arrayContaining([expect.objectContaining({ text: "again" })]) as unknown,
        });
        expect(continued!.events.at(-1)).toMatchObject({ seed: seedOf(2) });
    });

    test("a backup brings a pass to another browser with its recording and its origin", async () => {
        const first = await page();
        await first.run("work");
        await first.engine.check("tidy");
        await Promise.all([first.engine.idle(), first.recordings()]);
        const file = await writeBackup(await createBackup(first.storage, seedOf(1)));
        const storage = createMemoryStorage();
        await restoreBackup(await readBackup(file), { storage, seed: seedOf(2) });
        const other = await page(undefined, storage, 2);
        expect(await other.told()).toEqual([["work", "tidy"]]);
        expect(other.engine.memory.progress.passed.tidy!.origin).toBe(seedOf(1));
    });

    test("a full recording says so, and still takes passes", async () => {
        const { engine, workspace, recordings } = await page();
        for (let size = 0; size <= TEXT_LIMIT; size += 1e6) await workspace.write(`file-${size}`, "x".repeat(1e6));
        await engine.check("tidy");
        const [recording] = await recordings();
        expect(recording!.incomplete).toBe(true);
        expect(recording!.events.at(-1)!.kind).toBe("passed");
    });

    test("sets aside stored recordings that it cannot read", async () => {
        const { workspace } = createMemoryStorage();
        await workspace.put("a/b~recordings", "recordings.json", encodeText('{"format":2}'));
        const moved: string[] = [];
        const store = { ...workspace, setAside: async (_: string, path: string) => void moved.push(path) };
        expect(await new SavedRecordings(store).load("a/b")).toEqual([]);
        expect(moved).toEqual(["recordings.json"]);
    });
});

describe("ids and generated names", () => {
    const theirs = dockerWith("3fa2aaaa happy_turing", "5b00aaaa web", "8123aaaa old_leftover");
    const ours = dockerWith("1111bbbb web", "2222bbbb calm_hopper");

    test.each([
        ["docker rm -f 3fa2 5b", "docker rm -f 2222bbbb 1111bbbb"],
        ["docker logs happy_turing", "docker logs calm_hopper"],
        ["docker cp 5b00:/data .", "docker cp 1111bbbb:/data ."],
        ["docker exec -it 5 sleep 5", "docker exec -it 1111bbbb sleep 5"],
        ["docker stop -t 5 3", "docker stop -t 5 2222bbbb"],
        ["docker run -p 8123:5 busybox", "docker run -p 8123:5 busybox"],
        ["docker rm old_leftover", "docker rm old_leftover"],
    ])("%s", async (typed, replayed) => {
        expect(await resolveReferences(typed, await referencesIn(typed, theirs), ours)).toBe(replayed);
    });
});
