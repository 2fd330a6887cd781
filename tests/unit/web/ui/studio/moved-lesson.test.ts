// @vitest-environment happy-dom
import "fake-indexeddb/auto";
import { expect, test, vi } from "vitest";
import { Draft, withEdits } from "../../../../../src/authoring/studio/drafts/draft";
import { DraftCopies } from "../../../../../src/authoring/studio/drafts/draft-copies";
import { DraftWorkspace } from "../../../../../src/authoring/studio/drafts/draft-workspace";
import { newCourse, newLesson } from "../../../../../src/authoring/studio/lessons/new-lesson";
import { lessonsIn } from "../../../../../src/authoring/studio/lessons/outline";
import { readLesson } from "../../../../../src/authoring/studio/lessons/read-lesson";
import { SiteSource } from "../../../../../src/authoring/studio/remix/site-source";
import { Store } from "../../../../../src/shared/state/store";
import { createMemoryStorage } from "../../../../../src/shared/storage/memory";
import { SavedDrafts } from "../../../../../src/shared/storage/saved-drafts";
import type { Bench, RecordingMachine } from "../../../../../src/web/ui/studio/bench";
import { Studio } from "../../../../../src/web/ui/studio/studio.svelte";
import { makeLesson, makeStep, makeWorkbench } from "../fakes";

const first = newCourse("Shop", { title: "First", summary: "One", part: "Basics" });
const files = withEdits(first, newLesson(first, { title: "Second", summary: "Two", part: "Basics" }).edits);
const SECOND = "01-basics/02-second";

/** A draft of two lessons. `open` is a new visit of the page. */
async function makeDraft() {
    const saved = new SavedDrafts(crypto.randomUUID());
    const record = { title: "Shop", savedAt: 1 };
    const id = await saved.add(record, files);
    const { workbench } = await makeWorkbench(makeLesson([makeStep("one")]));
    const nothing = async () => undefined;
    const bench = { workbench, user: new Store("author"), show: nothing } as unknown as Bench;
    const machine = {
        actions: new Store([{ kind: "command", isKept: true, command: "touch a", terminal: 1, code: 0, printed: "" }]),
        isAt: () => true,
        propose: async () => [{ check: { file: { path: "a" } }, isTicked: true }],
        perform: async (actions: unknown) => actions,
        ...{ goTo: nothing, advance: nothing, forget: nothing },
    } as unknown as RecordingMachine;
    const draft = async () => {
        const made = new Draft(saved.filesOf(id));
        await made.refresh();
        return made;
    };
    const { workspace: store } = createMemoryStorage();
    const open = async () => {
        const copies = new DraftCopies(store, id);
        await copies.load();
        const parts = { record: { ...record, id }, saved, bench, machine, images: [], playgrounds: undefined };
        const studio = new Studio({ ...parts, source: new SiteSource(vi.fn()), copies, draft: await draft() });
        await studio.open(SECOND);
        return studio;
    };
    return { open, draft, takes: () => saved.takes(id) };
}

async function awaitingReview(studio: Studio): Promise<Studio> {
    await studio.recording.start("step");
    await studio.recording.stop();
    studio.recording.take!.title = "Make a file";
    return studio;
}

/** Presses "Add to the lesson". Resolves to the titles of the lessons that have a step. */
async function accept(studio: Studio): Promise<string[]> {
    if (!studio.course.heading) studio.select(null); // as the page does
    await studio.recording.accept();
    const { files } = studio.course;
    return lessonsIn(files)
        .filter(({ folder }) => readLesson(files, folder)!.steps.length > 0)
        .map(({ title }) => title);
}

test.each([
    [SECOND, "01-basics/03-renamed"],
    ["01-basics", "05-renamed"],
])("a recording follows its lesson when %s is renamed", async (from, to) => {
    const studio = await awaitingReview(await (await makeDraft()).open());
    await new DraftWorkspace(studio.course.draft).rename(from, to);
    expect(await accept(studio)).toEqual(["Second"]);
});

test("a recording finds its lesson if that was renamed while the page was closed", async () => {
    const { open, draft, takes } = await makeDraft();
    (await awaitingReview(await open())).recording.store();
    await expect.poll(takes).toHaveLength(1);
    await new DraftWorkspace(await draft()).rename(SECOND, "01-basics/03-renamed");
    expect(await accept(await open())).toEqual(["Second"]);
});

test("a recording whose lesson was deleted goes into no other, and is kept until that is back", async () => {
    const studio = await awaitingReview(await (await makeDraft()).open());
    const gone = [...files.keys()].filter(path => path.startsWith(SECOND));
    const undo = await studio.course.draft.edit(new Map(gone.map(path => [path, undefined])));
    expect(await accept(studio)).toEqual([]);
    expect(studio.recording.task.problem).toContain(`The recording's lesson, ${SECOND}, is no longer in the course.`);
    await undo();
    expect(await accept(studio)).toEqual(["Second"]);
});

test("a lesson stays selected when its folder is renamed", async () => {
    const studio = await (await makeDraft()).open();
    await new DraftWorkspace(studio.course.draft).rename(SECOND, "01-basics/03-renamed");
    expect(studio.course.heading?.title).toBe("Second");
});

test("a removed step comes back from the trash at the next visit", async () => {
    const { open } = await makeDraft();
    const studio = await awaitingReview(await open());
    await accept(studio);
    await studio.recording.removeStep(0);
    const { editor, course } = await open();
    expect(readLesson(course.files, SECOND)!.steps).toEqual([]);
    await editor.trash!.restore(editor.trash!.items[0]!.id);
    expect(readLesson(course.files, SECOND)!.steps).toMatchObject([{ title: "Make a file" }]);
});
