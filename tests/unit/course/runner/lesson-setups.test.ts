import { describe, expect, test, vi } from "vitest";
import { deferred } from "../../../../src/shared/async/deferred";
import type { ExpectationResult } from "../../../../src/course/checks/check";
import { createEngine } from "../../../../src/course/runner/lesson-runner";
import { LESSON_SCENE, LessonScenes, sceneMark } from "../../../../src/course/runner/lesson-setups";
import type { Lesson, Step } from "../../../../src/course/format/lesson";
import type { Scene } from "../../../../src/course/format/setup";
import { createMemoryStorage } from "../../../../src/shared/storage/memory";
import { msg } from "../../../../src/shared/i18n/message";
import { FakeGuestFiles } from "../workspace/fake-guest-files";
import type { Setups } from "../../../../src/course/workspace/workspace";

const setups: Setups = { follow: () => undefined, record: (_, run) => run(), expectPrebuilt: () => undefined };

const scene = (command: string, files: string[] = []): Scene => ({
    run: [command],
    files: files.map(path => ({ path, content: "" })),
    hidden: false,
});
const step = (id: string, more: Partial<Step> = {}): Step => ({
    id,
    title: id,
    goal: id,
    prose: "",
    points: 1,
    mode: "level",
    needs: [],
    why: {},
    hints: [],
    questions: [],
    solve: [],
    expect: [{ kind: "file", spec: id }],
    ...more,
});
const lesson: Lesson = {
    id: "images/shop",
    title: "Shop",
    summary: "",
    version: 1,
    difficulty: "beginner",
    minutes: 10,
    objectives: [],
    introduction: "",
    start: {},
    solution: {},
    requires: { lessons: [], images: [], standIns: false, memory: 512 },
    open: { panes: [], file: undefined },
    prepare: scene("pull", ["app.py"]),
    steps: [
        step("look"),
        step("repair", { prepare: scene("break", ["shop.conf"]) }),
        step("extend", { needs: ["repair"], prepare: scene("extend") }),
    ],
};

/** A machine that notes what is done; a command waits while the test holds it, and ends as `codes` says. */
class Machine {
    readonly files = new FakeGuestFiles();
    readonly log: string[] = [];
    codes: Record<string, number> = {};
    held: Record<string, Promise<void>> = {};

    readonly agent = {
        files: this.files,
        exec: async (argv: string[], options?: { signal?: AbortSignal }) => {
            const command = argv[2]!.split("\n")[1]!;
            this.log.push(command);
            await this.held[command];
            options?.signal?.throwIfAborted();
            return { code: this.codes[command] ?? 0, stdout: `${command} said`, stderr: "" };
        },
    };
}

async function open(given: Lesson = lesson, storage = createMemoryStorage()) {
    const scenes = new LessonScenes(given);
    const passing = new Set<string>();
    const checked: string[] = [];
    const written: string[] = [];
    const engine = await createEngine({
        lesson: given,
        progress: storage.progress,
        mayCheck: id => scenes.allows(id),
        check: async ({ id, expect: wanted }) => {
            checked.push(id);
            return wanted.map(({ kind }): ExpectationResult => ({
                kind,
                describes: kind,
                result: passing.has(id)
                    ? { status: "pass", message: "" }
                    : { status: "fail", code: "file.missing", message: "", expected: "", found: "" },
            }));
        },
    });
    scenes.follow(engine, { write: async path => void written.push(path), setups });
    const kinds = () => Object.fromEntries([...scenes.state].map(([place, { kind }]) => [place, kind]));
    /** Passes the step by a check that the student asks for. */
    const pass = async (id: string) => {
        passing.add(id);
        await engine.check(id);
    };
    return { scenes, engine, storage, checked, written, kinds, pass };
}

const set = (kinds: () => Record<string, string>, place: string) =>
    vi.waitFor(() => expect(kinds()[place]).toBe("set"));

describe("when scenes are set", () => {
    test("the lesson's when the machine is there, a step's when the student reaches it", async () => {
        const { scenes, kinds, pass, written } = await open();
        const machine = new Machine();
        expect(kinds()).toEqual({ "": "waiting", repair: "waiting", extend: "waiting" });
        scenes.attach(machine);
        await set(kinds, LESSON_SCENE);
        await scenes.calm();
        expect(machine.log).toEqual(["pull"]);
        expect(written).toEqual(["app.py"]);
        await pass("look");
        await set(kinds, "repair");
        await scenes.calm();
        expect(machine.log).toEqual(["pull", "break"]);
        await pass("repair");
        await set(kinds, "extend");
        expect(machine.log).toEqual(["pull", "break", "extend"]);
    });

    test("a step that the student opens is reached, a locked one is not", async () => {
        const { scenes, engine, kinds } = await open();
        const machine = new Machine();
        scenes.attach(machine);
        await set(kinds, LESSON_SCENE);
        engine.choose("extend");
        await scenes.calm();
        expect(kinds().extend).toBe("waiting");
        engine.choose("repair");
        await set(kinds, "repair");
        expect(machine.log).toEqual(["pull", "break"]);
    });

    test("a fresh machine gets those of the steps reached again, but not the student's files", async () => {
        const first = await open();
        first.scenes.attach(new Machine());
        await set(first.kinds, LESSON_SCENE);
        await first.scenes.calm();
        await first.pass("look");
        await set(first.kinds, "repair");
        await first.scenes.calm();
        await first.pass("repair");
        await set(first.kinds, "extend");
        await first.engine.idle();
        const again = await open(lesson, first.storage);
        const machine = new Machine();
        again.scenes.attach(machine);
        await set(again.kinds, "extend");
        expect(machine.log).toEqual(["pull", "break", "extend"]);
        expect(again.written).toEqual([]);
    });

    test("the same machine has them already when the student comes back", async () => {
        const { scenes, kinds } = await open();
        const machine = new Machine();
        const leave = scenes.attach(machine);
        await set(kinds, LESSON_SCENE);
        await scenes.calm();
        leave();
        const { scenes: later, kinds: laterKinds } = await open();
        later.attach(machine);
        await set(laterKinds, LESSON_SCENE);
        await later.calm();
        expect(machine.log).toEqual(["pull"]);
    });

    test("a machine that was prepared has the lesson's, and its files are the student's from then on", async () => {
        const machine = new Machine();
        await machine.files.write(sceneMark(lesson, LESSON_SCENE), "");
        const first = await open();
        first.scenes.attach(machine);
        await set(first.kinds, LESSON_SCENE);
        await first.scenes.calm();
        expect(machine.log).toEqual([]);
        await first.engine.idle();
        const again = await open(lesson, first.storage);
        const fresh = new Machine();
        again.scenes.attach(fresh);
        await set(again.kinds, LESSON_SCENE);
        expect(fresh.log).toEqual(["pull"]);
        expect(again.written).toEqual([]);
    });

    test("one that the student leaves in the middle is set when they come back", async () => {
        const { scenes, kinds } = await open();
        const machine = new Machine();
        const held = deferred<void>();
        machine.held.pull = held.promise;
        const leave = scenes.attach(machine);
        await vi.waitFor(() => expect(kinds()[LESSON_SCENE]).toBe("setting"));
        leave();
        expect(kinds()[LESSON_SCENE]).toBe("waiting");
        held.resolve();
        scenes.attach(machine);
        await set(kinds, LESSON_SCENE);
        expect(machine.log).toEqual(["pull", "pull"]);
    });

    test("a lesson without scenes asks the machine nothing", async () => {
        const { prepare: _, ...rest } = lesson;
        const { scenes, engine } = await open({ ...rest, steps: [step("look")] });
        const machine = new Machine();
        scenes.attach(machine);
        await scenes.calm();
        expect(scenes.state.size).toBe(0);
        expect(machine.files.reads).toEqual([]);
        expect((await engine.check("look")).kind).toBe("open");
    });
});

describe("checks", () => {
    test("none runs while a scene is being set", async () => {
        const { scenes, engine, checked, kinds } = await open();
        const machine = new Machine();
        const held = deferred<void>();
        machine.held.pull = held.promise;
        scenes.attach(machine);
        await vi.waitFor(() => expect(kinds()[LESSON_SCENE]).toBe("setting"));
        await expect(engine.check("look")).rejects.toMatchObject({ code: "engine.scene-not-set" });
        engine.checkSoon();
        held.resolve();
        await set(kinds, LESSON_SCENE);
        await vi.waitFor(() => expect(checked).toContain("look")); // the look comes when the scene is set
    });

    test("a step is not checked before its own scene, though it is open", async () => {
        const { scenes, engine, checked, kinds } = await open();
        scenes.attach(new Machine());
        await set(kinds, LESSON_SCENE);
        await vi.waitFor(() => expect(checked).toContain("look"));
        expect(engine.state.steps.repair!.kind).toBe("open");
        await expect(engine.check("repair")).rejects.toMatchObject({ code: "engine.scene-not-set" });
        expect(checked).not.toContain("repair");
    });

    test("a scene waits until a check that the student asked for has ended", async () => {
        const scenes = new LessonScenes(lesson);
        const check = deferred<ExpectationResult[]>();
        const storage = createMemoryStorage();
        const asked: string[] = [];
        const engine = await createEngine({
            lesson,
            progress: storage.progress,
            mayCheck: id => scenes.allows(id),
            check: ({ id }, _, { readsOnly }) => (readsOnly ? Promise.resolve([]) : (asked.push(id), check.promise)),
        });
        scenes.follow(engine, { write: async () => undefined, setups });
        const machine = new Machine();
        scenes.attach(machine);
        await vi.waitFor(() => expect(scenes.state.get(LESSON_SCENE)?.kind).toBe("set"));
        await scenes.calm();
        const checking = engine.check("look");
        await vi.waitFor(() => expect(asked).toEqual(["look"]));
        engine.choose("repair");
        await vi.waitFor(() => expect(scenes.allows("look")).toBe(false));
        expect(machine.log).toEqual(["pull"]);
        check.resolve([]);
        await checking;
        await vi.waitFor(() => expect(machine.log).toEqual(["pull", "break"]));
    });
});

describe("a scene that fails", () => {
    test("says what failed and what it printed; trying again sets it from its beginning", async () => {
        const { scenes, kinds, written } = await open();
        const machine = new Machine();
        machine.codes.pull = 1;
        scenes.attach(machine);
        await vi.waitFor(() => expect(kinds()[LESSON_SCENE]).toBe("failed"));
        expect(scenes.state.get(LESSON_SCENE)).toEqual({
            kind: "failed",
            failure: {
                act: { kind: "run", command: "pull" },
                message: "The command exited with code 1.",
                output: "pull said",
                text: msg("The command exited with code {code}.", { code: 1 }),
                hasExited: true,
            },
        });
        await scenes.calm();
        scenes.again("repair"); // it has not failed
        expect(machine.log).toEqual(["pull"]);
        machine.codes = {};
        scenes.again(LESSON_SCENE);
        await set(kinds, LESSON_SCENE);
        expect(machine.log).toEqual(["pull", "pull"]);
        expect(written).toEqual(["app.py", "app.py"]);
    });

    test("holds up checks and the scenes of the steps until the student goes on", async () => {
        const { scenes, engine, kinds } = await open();
        const machine = new Machine();
        machine.codes.pull = 1;
        scenes.attach(machine);
        engine.choose("repair");
        await vi.waitFor(() => expect(kinds()[LESSON_SCENE]).toBe("failed"));
        await scenes.calm();
        await expect(engine.check("look")).rejects.toMatchObject({ code: "engine.scene-not-set" });
        expect(machine.log).toEqual(["pull"]);
        scenes.goOn(LESSON_SCENE);
        await set(kinds, "repair");
        expect(kinds()).toMatchObject({ "": "left" });
        await scenes.calm();
        expect((await engine.check("look")).kind).toBe("open");
    });
});
