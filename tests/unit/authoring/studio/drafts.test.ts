import "fake-indexeddb/auto";
import { zipSync } from "fflate";
import { describe, expect, test } from "vitest";
import { lintPackage } from "../../../../src/authoring/lint/lint-package";
import { builtImages } from "../../../../src/authoring/lint/site-images";
import { checksYaml, lessonMd, solveSh } from "../../../../src/authoring/lint/skeletons";
import { Draft, withEdits } from "../../../../src/authoring/studio/drafts/draft";
import { DraftCopies } from "../../../../src/authoring/studio/drafts/draft-copies";
import { DraftWorkspace } from "../../../../src/authoring/studio/drafts/draft-workspace";
import { folderZip, packageFile } from "../../../../src/authoring/studio/drafts/export-course";
import { copyLesson, importFile } from "../../../../src/authoring/studio/drafts/import-course";
import { courseFilesOf, lessonsIn } from "../../../../src/authoring/studio/lessons/outline";
import { readLesson } from "../../../../src/authoring/studio/lessons/read-lesson";
import { readBackup, writeBackup } from "../../../../src/classroom/backup/backup-file";
import { backUpDrafts, restoreDrafts } from "../../../../src/classroom/backup/drafts";
import { checkKinds } from "../../../../src/course/checks/registry";
import { textOf } from "../../../../src/course/format/file-tree";
import { packCourse } from "../../../../src/course/format/packaging/pack-course";
import { inertSvg } from "../../../../src/hosting/site/picture";
import { decodeText, encodeText, type Bytes } from "../../../../src/shared/bytes/bytes";
import { createMemoryStorage } from "../../../../src/shared/storage/memory";
import { SavedDrafts } from "../../../../src/shared/storage/saved-drafts";

const lesson = { "lesson.md": lessonMd("a/b", "B"), "checks.yaml": checksYaml(undefined), "solve.sh": solveSh };
const below = (folder: string, files: Record<string, string>): Record<string, string> =>
    Object.fromEntries(Object.entries(files).map(([path, text]) => [folder + path, text]));
const part = { "part.yaml": "id: a\ntitle: A\nsummary: s\n", ...below("01-b/", lesson) };
const course = { "course.yaml": "id: c # mine\ntitle: C\nsummary: s\n", ...below("01-a/", part) };
const files = withEdits(new Map([["01-a/01-b/start/x.bin", Uint8Array.of(255, 0)]]), new Map(Object.entries(course)));
const zipOf = (texts: Record<string, string>): File =>
    new File(
        [zipSync(Object.fromEntries(Object.entries(texts).map(([path, text]) => [path, encodeText(text)]))) as Bytes],
        "a.zip",
    );

async function twoTabs(): Promise<{ saved: SavedDrafts; id: string; one: Draft; other: Draft }> {
    const saved = new SavedDrafts(crypto.randomUUID());
    const id = await saved.add({ title: "C", savedAt: 1 }, files);
    const [one, other] = [new Draft(saved.filesOf(id)), new Draft(saved.filesOf(id))];
    await Promise.all([one.refresh(), other.refresh()]);
    return { saved, id, one, other };
}

describe("a draft", () => {
    test("takes nothing of a change that would overwrite another tab's", async () => {
        const { one, other } = await twoTabs();
        await one.edit(new Map([["course.yaml", "one"]]));
        await expect(
            other.edit(
                new Map([
                    ["new", ""],
                    ["course.yaml", "other"],
                ]),
            ),
        ).rejects.toMatchObject({ code: "draft.conflict" });
        expect(other.files.state).toEqual(one.files.state);
    });

    test("lets its editor overwrite only what that has read", async () => {
        const { one, other } = await twoTabs();
        const workspace = new DraftWorkspace(other);
        await workspace.read("course.yaml");
        await one.edit(new Map([["course.yaml", "one"]]));
        await other.refresh();
        await expect(workspace.write("course.yaml", "other")).rejects.toMatchObject({ code: "draft.conflict" });
        expect(decodeText(await workspace.read("course.yaml"))).toBe("one");
        await workspace.write("course.yaml", "other");
    });

    test("gets a deleted folder back after a reload, and its trash goes with it", async () => {
        const { id, one, other } = await twoTabs();
        const { workspace: store } = createMemoryStorage();
        const first = new DraftWorkspace(one, new DraftCopies(store, id));
        await first.create("01-a/empty", "folder");
        await first.trash!.remove("01-a");
        expect(first.files.state.map(({ path }) => path)).toEqual(["course.yaml"]);

        const copies = new DraftCopies(store, id);
        await copies.load();
        const second = new DraftWorkspace(other, copies);
        const item = second.trash!.items.state[0]!.id;
        await second.trash!.restore(item);
        expect(other.files.state).toEqual(files);
        expect(second.files.state).toContainEqual(expect.objectContaining({ path: "01-a/empty" }));

        await new DraftCopies(store, id).clear();
        await expect(second.trash!.restore(item)).rejects.toMatchObject({ code: "workspace.nothing-to-undo" });
    });

    test("stays in a tab when another removes it", async () => {
        const { saved, id, one } = await twoTabs();
        await saved.remove(id);
        await expect(one.refresh()).rejects.toMatchObject({ code: "draft.missing" });
        expect(one.files.state).toEqual(files);
    });

    test("comes back from a backup once, beside a version that differs", async () => {
        const { saved, one } = await twoTabs();
        const file = await writeBackup({
            createdAt: 1,
            seed: "0".repeat(16),
            lessons: [],
            drafts: await backUpDrafts(saved),
        });
        const { drafts = [] } = await readBackup(file);
        await one.edit(new Map([["course.yaml", "later"]]));
        expect([await restoreDrafts(drafts, saved), await restoreDrafts(drafts, saved)]).toEqual([1, 0]);
        const all = (await backUpDrafts(saved)).map(draft => draft.files);
        for (const version of [one.files.state, files]) expect(all).toContainEqual(version);
    });
});

describe("importing", () => {
    test("reads both downloads", async () => {
        expect((await importFile(folderZip(files))).files).toEqual(files);
        const { publication } = lintPackage(courseFilesOf(files), builtImages(["busybox"]));
        const packed = await importFile(await packageFile(files, publication));
        expect(readLesson(packed.files, "01-a/01-b")).toEqual(readLesson(files, "01-a/01-b"));
    });

    test.each([
        [
            "a repository",
            { ...below("main/lessons/", course), "main/README.md": "", "__MACOSX/main/._course.yaml": "" },
        ],
        ["a part", below("a/", part)],
        ["a lesson", lesson],
    ])("finds the lesson in %s", async (_name, texts) => {
        const imported = (await importFile(zipOf(texts))).files;
        expect(readLesson(imported, lessonsIn(imported)[0]!.folder)?.steps).toHaveLength(2);
    });

    test.each([
        ["a lesson with a start file named course.yaml", { ...lesson, "start/course.yaml": "" }, 1],
        ["parts without part.yaml", { ...below("01-a/01-b/", lesson), ...below("02-c/01-d/", lesson) }, 2],
        ["two lessons", { ...below("a/01-b/", lesson), ...below("a/02-c/", lesson) }, 2],
        ["a course with two spellings of course.yaml", { ...course, "course.yml": "" }, 1],
        [
            "a zip with backslashes",
            Object.fromEntries(
                Object.entries(course).map(([path, text]) => [`Café/${path}`.replaceAll("/", "\\"), text]),
            ),
            1,
        ],
    ])("takes every lesson of %s", async (_name, texts, count) => {
        expect(lessonsIn((await importFile(zipOf(texts))).files)).toHaveLength(count);
    });

    test("leaves out a lesson's repository, but not its students' dot files", async () => {
        const imported = await importFile(zipOf({ ...lesson, ".git/config": "", "start/.env": "" }));
        expect([...imported.files.keys()].filter(path => path.includes("/."))).toEqual([
            "01-part/01-lesson/start/.env",
        ]);
    });

    test("names what it leaves out", async () => {
        const zip = zipOf({ ...below("c/", course), "c/frozen.lock.json": "{}", ...below("extra/", lesson) });
        expect((await importFile(zip)).leftOut).toEqual(["extra/", "frozen.lock.json"]);
    });

    test.each([
        ["draft.several-courses", zipOf({ ...below("a/01-a/", part), ...below("b/01-a/", part) })],
        ["draft.no-course", zipOf({ "a.txt": "" })],
        ["draft.several-courses", zipOf({ ...below("a/", course), ...below("b/", course) })],
        ["workspace.bad-path", zipOf({ ...course, "01-a/01-b/../../../x": "" })],
        ["course.too-large", zipOf({ ...course, "course.yaml": "#".repeat(300_000) })],
        ["transfer.damaged", new File([zipOf(course).slice(0, 200)], "a.zip")],
        ["course.damaged", new File([], "a.drydock")],
    ])("refuses with %s", async (code, file) => {
        await expect(importFile(file)).rejects.toMatchObject({ code });
    });
});

test.each([
    ["a server", (svg: string) => svg],
    ["a static site", (svg: string) => inertSvg(encodeText(svg))],
])("a lesson copied from %s keeps its terms, and its diagram can be edited", async (_where, served) => {
    const drawing = '<rect class="box blue"/><text>Größe</text></svg>';
    const texts = {
        ...course,
        "glossary.yaml": "host: { term: host, definition: The machine with the engine. }",
        "01-a/01-b/lesson.md": `${lesson["lesson.md"]}\nA [host](glossary:host).\n\n![A box.](box.svg)\n`,
        "01-a/01-b/box.svg": `<svg class="diagram" viewBox="0 0 360 90">${drawing}`,
    };
    const site = packCourse(new Map(Object.entries(below("lessons/", texts))), checkKinds).files;
    const copy = await copyLesson("a/b", async path => {
        const text = site.get(path) as string;
        return new Response(path.endsWith(".svg") ? served(text) : text);
    });
    const { folder } = lessonsIn(copy.files)[0]!;
    expect(readLesson(copy.files, folder)?.terms?.map(({ id }) => id)).toEqual(["host"]);
    expect(textOf(copy.files.get(`${folder}/box.svg`)!).replace(/^<svg class="diagram"[^>]*>/, "")).toBe(drawing);
});
