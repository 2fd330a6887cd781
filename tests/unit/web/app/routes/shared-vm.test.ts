// @vitest-environment happy-dom
/** "Containers and images stay": also over a reload, and on the way back. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { addressOf } from "../../../../../src/web/ui/routes/address";
import { makeLesson, makeStep } from "../../ui/fakes";
import { FakeBrowser } from "./fake-browser";

const [FIRST, SECOND] = ["a/first", "a/second"];
const base = makeLesson([makeStep("one")]);
let browser: FakeBrowser;

async function go(lesson: string, passes?: number): Promise<void> {
    browser.go(addressOf(lesson));
    await browser.pass(passes);
}

/** In a new page. */
async function load(lesson: string): Promise<void> {
    browser.close();
    await go(lesson);
}

async function create(container: string): Promise<void> {
    browser.page!.session.run(container);
    await vi.advanceTimersByTimeAsync(60_000);
    await browser.pass();
}

/** Ends as soon as the lesson is shown, or `passes` operations later. */
async function arrive(lesson: string, passes: number): Promise<void> {
    await go(lesson, 0);
    while (browser.page!.changes.present.engine.state.lesson.id !== lesson) await browser.pass(1);
    await browser.pass(passes);
}

const seen = () => ({ containers: [...browser.page!.session.vm.containers], notices: browser.problems.splice(0) });

beforeEach(async () => {
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
    localStorage.clear();
    const start = (id: string) => ({ "lesson.txt": { file: { contents: id } } });
    browser = new FakeBrowser([FIRST, SECOND].map(id => ({ ...base, id, start: start(id) })));
    await go(FIRST);
    await create("one");
});
afterEach(() => {
    browser.close();
    vi.useRealTimers();
});

test.each([0, 1, 2, 3])("a reload %i operations into the save after a change of lesson loses nothing", async passes => {
    await arrive(SECOND, passes);
    await load(SECOND);
    expect(seen()).toEqual({ containers: ["one"], notices: [] });
    expect(browser.page!.session.vm.files.workspace).toEqual({ "lesson.txt": SECOND });
    await create("two");
    await arrive(FIRST, passes);
    await load(FIRST);
    expect(seen()).toEqual({ containers: ["one", "two"], notices: [] });
});

test.each([
    ["on the same page", go],
    ["in a new page", load],
])("after a reload, going back %s keeps the containers made since", async (_how, goBack) => {
    await go(SECOND);
    await create("two");
    await load(SECOND);
    await create("three");
    await goBack(FIRST);
    expect(seen()).toEqual({ containers: ["one", "two", "three"], notices: [] });
    expect(browser.page!.session.vm.files.workspace).toEqual({ "lesson.txt": FIRST });
});

test("lessons with separate machines each keep theirs, and each swap is announced once", async () => {
    await load(SECOND);
    expect(seen()).toEqual({ containers: [], notices: ["point.other-machine"] });
    await create("two");
    await go(FIRST);
    expect(seen()).toEqual({ containers: ["one"], notices: ["point.other-machine"] });
    await load(FIRST);
    expect(seen()).toEqual({ containers: ["one"], notices: [] });
    await go(SECOND);
    expect(seen()).toEqual({ containers: ["two"], notices: ["point.other-machine"] });
});

test("a restart in a later lesson leaves an earlier one its own containers, with a notice", async () => {
    await go(SECOND);
    void browser.page!.session.restart();
    await browser.pass();
    await create("two");
    await go(FIRST);
    expect(seen()).toEqual({ containers: ["one"], notices: ["point.other-machine"] });
});

test("a machine with real images is not passed back to an earlier lesson", async () => {
    await arrive(SECOND, 0);
    Object.assign(browser.page!.session, { hasRealImages: true });
    await create("two");
    await load(FIRST);
    expect(seen()).toEqual({ containers: ["one"], notices: ["point.other-machine"] });
});

test("a machine that could not be saved for the new lesson is reported once", async () => {
    await arrive(SECOND, 0);
    for (const { id } of await browser.points.list()) await browser.points.remove(id);
    await load(SECOND);
    expect(seen()).toEqual({ containers: [], notices: ["point.not-carried-over"] });
    await load(SECOND);
    expect(seen().notices).toEqual([]);
});
