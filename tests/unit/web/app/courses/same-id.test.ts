// @vitest-environment happy-dom
import { screen } from "@testing-library/svelte";
import { IDBFactory } from "fake-indexeddb";
import "fake-indexeddb/auto";
import { beforeEach, expect, test, vi } from "vitest";
import { writePackage } from "../../../../../src/course/format/packaging/course-package";
import { createMemoryStorage } from "../../../../../src/shared/storage/memory";
import { keptCourses } from "../../../../../src/shared/storage/saved-courses";
import type { ProgressStore } from "../../../../../src/shared/storage/stores";
import "../../../../../src/web/app/courses/ask-same-id";
import { Courses } from "../../../../../src/web/app/courses/course-list";
import { Lessons } from "../../../../../src/web/app/courses/lessons";
import { OpenedCourses } from "../../../../../src/web/app/courses/opened-courses";
import { course } from "../../../course/format/fixture";
import { expectAccessible } from "../../ui/accessible";

// this folder is compiled without Node's types
const { Blob: NodeBlob } = await vi.importActual<{ Blob: typeof Blob }>("node:buffer");

let progress: ProgressStore;

beforeEach(() => {
    globalThis.indexedDB = new IDBFactory();
    vi.stubGlobal("Blob", NodeBlob); // happy-dom's cannot be piped through Node's gzip stream
    progress = createMemoryStorage().progress;
});

const file = async (title: string, id = "lab"): Promise<Blob> =>
    new Blob([await writePackage(course().set("lessons/course.yaml", `id: ${id}\ntitle: ${title}\nsummary: A.\n`))]);

function page(): Courses {
    const opened = new OpenedCourses({ kept: keptCourses(), served: Promise.resolve([]), tell: console.warn });
    const fetchFile = opened.fetchFrom(async () => new Response("", { status: 404 }));
    return new Courses({ lessons: new Lessons("seed", fetchFile), opened, progress, served: [], own: false });
}

async function open(list: Courses, title: string, answer: string): Promise<void> {
    const opening = list.open(await file(title));
    const button = await screen.findByRole("button", { name: answer }, { timeout: 20_000 });
    await expectAccessible(screen.getByRole("dialog"));
    button.click();
    await opening;
    expect(screen.queryByRole("dialog")).toBeNull();
}

/** A page with the course "First", whose lesson is finished. */
async function withFinishedCourse(): Promise<Courses> {
    const list = page();
    await list.open(await file("First"));
    const lesson = list.state.courses[0]!.parts[0]!.lessons[0]!;
    const passed = Object.fromEntries(lesson.steps.map(({ id }) => [id, { at: 1, attempts: 1 }]));
    await progress.save({ lesson: lesson.id, version: 1, passed, hintsShown: {}, solutionShown: {}, answers: {} });
    return list;
}

const shown = ({ state }: Courses): string[] =>
    state.courses.map(({ title, parts }) => `${title}: ${parts[0]!.lessons[0]!.finished ? "finished" : "new"}`);

test.each([
    ["Add as a separate course", ["First: finished", "Second (2): new"]],
    ["Replace “First”", ["Second: finished"]],
    ["Cancel", ["First: finished"]],
])("a second course with the same id: %s", async (answer, expected) => {
    const list = await withFinishedCourse();
    await open(list, "Second", answer);
    expect(shown(list)).toEqual(expected);
    const reloaded = page();
    await reloaded.load();
    expect(shown(reloaded)).toEqual(expected);
});

test.each([
    ["Add as a separate course", ["Second (2): new"]],
    ["Continue the removed course", ["Second: finished"]],
])("after the first was removed: %s", async (answer, expected) => {
    await (await withFinishedCourse()).remove("lab");
    const list = page();
    await open(list, "Second", answer);
    expect(shown(list)).toEqual(expected);
});

test("a tab that was open before the first course came asks too", async () => {
    const older = page();
    await older.load();
    await page().open(await file("First"));
    await open(older, "Second", "Add as a separate course");
    expect(shown(older)).toEqual(["First: new", "Second (2): new"]);
});

test("the separate course can be updated, also when the first is gone", async () => {
    const list = page();
    await list.open(await file("First"));
    await open(list, "Second", "Add as a separate course");
    await list.remove("lab");
    await open(list, "Second, revised", "Replace “Second (2)”");
    expect(shown(list)).toEqual(["Second, revised (2): new"]);
});

test("a course with another id opens without a question", async () => {
    const list = await withFinishedCourse();
    await list.open(await file("Second", "lab-2"));
    expect(shown(list)).toEqual(["First: finished", "Second: new"]);
});
