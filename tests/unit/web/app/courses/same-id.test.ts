// @vitest-environment happy-dom
import { screen } from "@testing-library/svelte";
import { IDBFactory } from "fake-indexeddb";
import "fake-indexeddb/auto";
import { beforeEach, expect, test, vi } from "vitest";
import { writePackage } from "../../../../../src/course/format/packaging/course-package";
import { createMemoryStorage, type Storage } from "../../../../../src/shared/storage/memory";
import { keptCourses } from "../../../../../src/shared/storage/saved-courses";
import { KeptValues } from "../../../../../src/shared/storage/saved-values";
import "../../../../../src/web/app/courses/ask-same-id";
import { Courses } from "../../../../../src/web/app/courses/course-list";
import { Lessons } from "../../../../../src/web/app/courses/lessons";
import { OpenedCourses } from "../../../../../src/web/app/courses/opened-courses";
import { askAboutServedIds } from "../../../../../src/web/app/courses/same-id";
import { unpack } from "../../../../../src/web/app/courses/unpack";
import { course } from "../../../course/format/fixture";
import { expectAccessible } from "../../ui/accessible";

// this folder is compiled without Node's types
const { Blob: NodeBlob } = await vi.importActual<{ Blob: typeof Blob }>("node:buffer");

let storage: Storage;
let values: KeptValues;

beforeEach(() => {
    globalThis.indexedDB = new IDBFactory();
    vi.stubGlobal("Blob", NodeBlob); // happy-dom's cannot be piped through Node's gzip stream
    storage = createMemoryStorage();
    values = new KeptValues(() => undefined);
});

const file = async (title: string, id = "lab"): Promise<Blob> =>
    new Blob([await writePackage(course().set("lessons/course.yaml", `id: ${id}\ntitle: ${title}\nsummary: A.\n`))]);

const importedCourses = (served: string[]): OpenedCourses =>
    new OpenedCourses({ kept: keptCourses(), served: Promise.resolve(served), tell: console.warn });

/** `served`: the site's courses. Each has the title "Served". */
function page(served: string[] = [], opened = importedCourses(served)): Courses {
    const fetchFile = opened.fetchFrom(async () => {
        const { files } = await unpack(await file("Served"));
        return new Response(files.get("lessons/index.json") as string);
    });
    const { progress, lessons: storedLessons } = storage;
    return new Courses({
        lessons: new Lessons("seed", fetchFile),
        opened,
        progress,
        storedLessons,
        served,
        own: false,
    });
}

async function choose(answer: string, asking: Promise<void>): Promise<void> {
    const button = await screen.findByRole("button", { name: answer }, { timeout: 20_000 });
    await expectAccessible(screen.getByRole("dialog"));
    button.click();
    await asking;
    expect(screen.queryByRole("dialog")).toBeNull();
}

const open = async (list: Courses, title: string, answer: string): Promise<void> =>
    choose(answer, list.open(await file(title)));

/** A page load after the site has got a course "lab". Without `answer`, a question would never end. */
async function visitServed(answer?: string): Promise<Courses> {
    const opened = importedCourses(["lab"]);
    const asking = askAboutServedIds(["lab"], opened, values);
    await (answer ? choose(answer, asking) : asking);
    const list = page(["lab"], opened);
    await list.load();
    return list;
}

/** A page with the course "First", whose lesson is finished. */
async function withFinishedCourse(): Promise<Courses> {
    const list = page();
    await list.open(await file("First"));
    const lesson = list.state.courses[0]!.parts[0]!.lessons[0]!;
    const passed = Object.fromEntries(lesson.steps.map(({ id }) => [id, { at: 1, attempts: 1 }]));
    await storage.progress.save({
        lesson: lesson.id,
        version: 1,
        passed,
        hintsShown: {},
        solutionShown: {},
        answers: {},
    });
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

test.each(["@lab/images/small", "@lab/images/small~trash", "@lab/drills/repair~attempt-1"])(
    "files of a removed course in %s are not passed on without a question",
    async key => {
        await storage.workspace.put(key, "notes.txt", new Uint8Array(1));
        const list = page();
        await open(list, "Second", "Add as a separate course");
        expect(shown(list)).toEqual(["Second (2): new"]);
    },
);

test("a site's course gets the work of an imported one with its id if the student says so", async () => {
    await withFinishedCourse();
    expect(shown(await visitServed("Cancel"))).toEqual(["First: finished"]);
    expect(shown(await visitServed("Use this site's course"))).toEqual(["Served: finished"]);
    const later = await visitServed();
    expect([shown(later), later.state.troubles]).toEqual([["Served: finished"], []]);
});

test("an imported course that the student keeps hides the site's, and the start page says so", async () => {
    await withFinishedCourse();
    await visitServed("Keep the imported course");
    const list = await visitServed();
    expect(shown(list)).toEqual(["First: finished"]);
    expect(list.state.troubles).toMatchObject([{ message: expect.stringContaining("“First” hides this site's") }]);
    await list.remove("lab");
    expect([shown(list), list.state.troubles]).toEqual([["Served: finished"], []]);
});
