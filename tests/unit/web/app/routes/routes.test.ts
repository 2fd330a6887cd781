// @vitest-environment happy-dom
/**
 * Random routes among lessons, a drill, the playground and links, with reloads at any moment. The model knows nothing of
 * checkpoints: only what the student has had in each lesson, and what the page has told them.
 */
import fc from "fast-check";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { Lesson } from "../../../../../src/course/format/lesson";
import { playground } from "../../../../../src/course/format/playground/playground";
import { decodeText } from "../../../../../src/shared/bytes/bytes";
import { addressOf, START_ADDRESS } from "../../../../../src/web/ui/routes/address";
import { makeLesson, makeStep } from "../../ui/fakes";
import { FakeBrowser, type FakePage, type FakeVm } from "./fake-browser";

/** DRYDOCK_SEEDS multiplies the routes. */
const numRuns = 100 * Number(import.meta.env.DRYDOCK_SEEDS ?? 1);

const base = makeLesson([makeStep("one"), makeStep("two")], { "start.txt": "start" });
const lessonOf = (id: string, more: Partial<Lesson> = {}): Lesson => ({ ...base, id, title: id, ...more });
const LESSONS = [
    lessonOf("a/why"),
    lessonOf("a/flask"),
    playground,
    lessonOf("a/large", { requires: { ...base.requires, memory: 1024 } }),
    lessonOf("a/swarm", { cluster: { hosts: 3 } }),
    lessonOf("a/drill", { drill: true }),
];
const ADDRESSES = [...LESSONS.map(({ id }) => addressOf(id)), START_ADDRESS, "#/open?files=a"];

type Action =
    | { kind: "go"; to: string; agrees: boolean }
    | { kind: "run" | "edit" | "wait" | "reload" | "restart" | "give up" | "fill or free the disk" };

/** `passes`: how far the page gets before the next action; see `FakeBrowser.pass`. */
type Move = Action & { passes: number };

const only = <Kind extends string>(kind: Kind, weight: number) => ({ arbitrary: fc.constant({ kind }), weight });
const action: fc.Arbitrary<Action> = fc.oneof(
    {
        arbitrary: fc.record({
            kind: fc.constant("go" as const),
            to: fc.constantFrom(...ADDRESSES, ...ADDRESSES.slice(0, 3)),
            agrees: fc.constantFrom(true, true, false),
        }),
        weight: 12,
    },
    only("run", 8),
    only("edit", 3),
    only("reload", 4),
    only("wait", 2),
    only("restart", 1),
    only("give up", 1),
    only("fill or free the disk", 1),
);
const move: fc.Arbitrary<Move> = fc
    .tuple(action, fc.oneof(fc.constant(Infinity), fc.nat(8)))
    .map(([one, passes]) => ({ ...one, passes }));

/** What the student may expect of a lesson, or of an attempt at a drill. */
class Expected {
    readonly files = new Map<string, string>();
    readonly made = new Set<string>();
    /** All that they have seen there. */
    containers = new Set<string>();
    /** Those that the page has called saved, which no warning can take back. */
    saved = new Set<string>();

    constructor(readonly title: string) {}

    acceptLoss(): void {
        this.containers = new Set(this.saved);
    }
}

class Student {
    readonly browser = new FakeBrowser(LESSONS);
    readonly #expected = new Map<string, Expected>();
    /** Of the lessons that have been in the running VM. */
    readonly #inVm = new Set<Expected>();
    /** On this page, a lesson may have been left before all was saved. Otherwise a prompt excuses only the open one. */
    #mayBeBehind = false;
    #agrees = true;
    /** The VM that was last on show outside a drill. */
    #lastVm: FakeVm | undefined;
    /** The student has agreed to leave it. */
    #isWarned = false;
    #count = 0;

    constructor() {
        this.browser.onQuestion = ({ text, danger }) => {
            this.#isWarned ||= this.#agrees;
            if (danger && this.#agrees)
                for (const one of this.#expected.values()) if (text.includes(`"${one.title}"`)) one.acceptLoss();
            return this.#agrees;
        };
        this.browser.onUnload = isPrompted => {
            if (isPrompted) for (const one of this.#inVm) one.acceptLoss();
            this.#isWarned ||= isPrompted;
            this.#inVm.clear();
            this.#mayBeBehind = this.browser.isFull;
        };
    }

    async make({ passes, ...action }: Move): Promise<void> {
        await this.#act(action);
        await this.browser.pass(passes);
        this.#look();
    }

    async #act(action: Action): Promise<void> {
        const { browser } = this;
        const page = browser.page;
        switch (action.kind) {
            case "go":
                this.#agrees = action.agrees;
                return browser.go(action.to);
            case "reload":
                return browser.reload();
            case "wait":
                return void (await vi.advanceTimersByTimeAsync(60_000));
            case "fill or free the disk":
                this.#mayBeBehind = true;
                return void (browser.isFull = !browser.isFull);
            case "give up":
                return page?.drill?.giveUp();
            case "edit":
            case "restart":
            case "run":
                if (page && !page.drill?.outcome.state) await this.#work(action.kind, page);
        }
    }

    async #work(kind: "edit" | "restart" | "run", page: FakePage): Promise<void> {
        const name = `c${++this.#count}`;
        const expected = this.#expectedOf(page);
        if (kind === "edit") {
            const path = `${this.#count % 3}.txt`;
            await page.changes.present.workspace.write(path, name);
            expected.files.set(path, name);
        } else if (kind === "restart") {
            // its dialog says that the machine's containers go
            for (const one of this.#inVm) one.acceptLoss();
            this.#inVm.clear();
            this.#isWarned = true;
            expected.containers.clear();
            expected.saved.clear();
            void page.session.restart();
        } else if (page.session.state.kind === "ready") {
            this.#mayBeBehind ||= page.changes.state.state.kind === "saving";
            page.session.run(name);
            expected.containers.add(name);
            expected.made.add(name);
            this.#inVm.add(expected);
        }
    }

    /** Compares the lesson on show with what the student expects of it. */
    #look(): void {
        const { page, problems } = this.browser;
        expect(problems.filter(code => !/^point\.(no-room|behind|other-machine|not-carried-over)$/.test(code))).toEqual(
            [],
        );
        if (!page || page.drill?.outcome.state) return;
        const expected = this.#expectedOf(page);
        if (!this.#mayBeBehind) for (const one of this.#inVm) if (one !== expected) this.#inVm.delete(one);
        const inEditor = page.changes.present.workspace.contents();
        for (const [path, text] of expected.files) expect(decodeText(inEditor.get(path)!), path).toBe(text);
        if (page.session.state.kind !== "ready") return;
        const { containers, files } = page.session.vm;
        expect(files.workspace).toMatchObject(Object.fromEntries(expected.files));
        const lost = [...expected.containers].filter(name => !containers.has(name));
        expect(lost, `containers that ${expected.title} has lost`).toEqual([]);
        if (page.drill) expect([...expected.made]).toEqual(expect.arrayContaining([...containers]));
        else this.#compareWithLast(page);
        expected.containers = new Set(containers);
        this.#inVm.add(expected);
        const { kind, at } = page.keeper.state.state;
        if (kind === "resting" && at !== undefined) expected.saved = new Set(containers);
    }

    /** Containers stay from lesson to lesson, unless the page has said otherwise. */
    #compareWithLast({ session: { vm } }: FakePage): void {
        if (vm === this.#lastVm) return;
        const isTold = this.browser.problems.splice(0).some(code => /other-machine|not-carried-over/.test(code));
        const gone = [...(this.#lastVm?.containers ?? [])].filter(name => !vm.containers.has(name));
        if (!isTold && !this.#isWarned) expect(gone, "containers that have gone without a notice").toEqual([]);
        this.#lastVm = vm;
        this.#isWarned = false;
    }

    #expectedOf({ changes, drill }: FakePage): Expected {
        const { id, title } = changes.present.engine.state.lesson;
        const key = drill?.seed ?? id;
        if (!this.#expected.has(key)) this.#expected.set(key, new Expected(title));
        return this.#expected.get(key)!;
    }
}

const go = (lesson: string): Move => ({ kind: "go", to: addressOf(lesson), agrees: true, passes: Infinity });
const then = (kind: Exclude<Action["kind"], "go">): Move => ({ kind, passes: Infinity });

/** Ends with a visit to every lesson, so that a loss shows even if the route does not return. */
async function walk(route: readonly Move[]): Promise<void> {
    localStorage.clear();
    const student = new Student();
    try {
        for (const one of [go("a/why"), ...route, ...LESSONS.map(({ id }) => go(id))]) await student.make(one);
    } finally {
        student.browser.close();
    }
}

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] }));
afterEach(() => void vi.useRealTimers());

test("on any route, each lesson returns with its files and containers, or the page has warned", async () => {
    await fc.assert(fc.asyncProperty(fc.array(move, { maxLength: 30, size: "max" }), walk), { seed: 93, numRuns });
}, 600_000);

test.each<[string, Move[]]>([
    ["a new lesson and a reload", [then("run"), then("wait"), go("a/flask"), then("reload")]],
    ["the playground, a reload and back", [then("run"), go("a/drill"), go("playground"), then("reload"), go("a/why")]],
    [
        "a drill's link to another lesson and back",
        [then("run"), go("a/drill"), go("a/flask"), go("a/why"), then("run")],
    ],
    ["a restart in another lesson", [then("run"), go("a/flask"), then("restart"), go("a/why")]],
    ["a cluster and back", [then("run"), go("a/swarm"), then("run"), go("a/why"), go("a/swarm")]],
    ["a reload soon after a save", [then("run"), then("wait"), then("run"), then("reload")]],
])("containers survive %s", (_name, route) => walk(route));
