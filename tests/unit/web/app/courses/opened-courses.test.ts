import { IDBFactory } from "fake-indexeddb";
import "fake-indexeddb/auto";
import { beforeEach, describe, expect, test, vi } from "vitest";
import { repositoryOf } from "../../../../../src/web/app/class/repository-access";
import { OpenedCourses } from "../../../../../src/web/app/courses/opened-courses";
import { keptCourseIds } from "../../../../../src/web/app/startup/first-page";
import type { DrydockError } from "../../../../../src/shared/errors";
import { writePackage } from "../../../../../src/course/format/packaging/course-package";
import { keptCourses } from "../../../../../src/shared/storage/saved-courses";
import { Lessons } from "../../../../../src/web/app/courses/lessons";
import { markdownParser } from "../../../../../src/course/format/markdown/markdown";
import { PACKED_FORMAT } from "../../../../../src/course/format/packaging/packed-course";
import { broken, course } from "../../../course/format/fixture";
import { generatedCourse, generatedId } from "../../../course/format/generated";

const about = (id: string, title = "The lab") => `id: ${id}\ntitle: ${title}\nsummary: What it is.\n`;
const packed = async (id = "lab", title?: string, files = course()) =>
    new Blob([await writePackage(files.set("lessons/course.yaml", about(id, title)))]);

/** What a fresh page has. */
function page(served: string[] = []) {
    const told: DrydockError[] = [];
    const opened = new OpenedCourses({
        kept: keptCourses(),
        served: Promise.resolve(served),
        tell: error => told.push(error),
    });
    const fetchFile = opened.fetchFrom(async () => new Response("server", { status: 404 }));
    return { opened, told, read: async (path: string) => (await fetchFile(path)).text() };
}

beforeEach(() => {
    globalThis.indexedDB = new IDBFactory();
    const kept = new Map<string, string>();
    vi.stubGlobal("localStorage", {
        getItem: (key: string) => kept.get(key) ?? null,
        setItem: (key: string, text: string) => void kept.set(key, text),
        removeItem: (key: string) => void kept.delete(key),
    });
});

describe("a course from a file", () => {
    test("is there at once, and after a reload; the first script knows of it", async () => {
        const first = page();
        expect(await first.opened.ids()).toEqual([]);
        expect(await first.opened.add(await packed())).toBe("lab");
        for (const { opened, read } of [first, page()]) {
            expect(await opened.ids()).toEqual(["lab"]);
            expect(JSON.parse(await read("courses/lab/index.json"))).toMatchObject({ course: { title: "The lab" } });
            expect(JSON.parse(await read("courses/lab/images/small.json"))).toMatchObject({ id: "images/small" });
            expect(opened.picture("courses/lab/images/small/parts.svg")).toBe(
                `data:image/svg+xml;base64,${btoa("<svg/>")}`,
            );
        }
        expect(keptCourseIds()).toEqual(["lab"]);
    });

    test("gets no repository under the id of a class's project, even once it is removed", async () => {
        const project = { id: "@lab/images/small", project: true } as const;
        const { opened, read } = page();
        await read("courses/lab/images/small.json");
        expect(repositoryOf(project, opened)).toBe(project.id);
        expect(repositoryOf({ id: project.id }, opened)).toBeUndefined();
        await opened.add(await packed());
        await read("courses/lab/images/small.json");
        expect(repositoryOf(project, opened)).toBeUndefined();
        await opened.remove("lab");
        expect(repositoryOf(project, opened)).toBeUndefined();
    });

    test("has its handouts, also after a reload, until it is removed", async () => {
        const files = broken("lesson.md", "Welcome.", "[Read](a.pdf)").set(
            "lessons/02-images/01-small/a.pdf",
            "%PDF-1.7",
        );
        await page().opened.add(await packed("lab", "The lab", files));
        const { opened, read } = page();
        await read("courses/lab/images/small.json");
        const address = opened.picture("courses/lab/images/small/a.pdf")!;
        const handout = await (await fetch(address)).blob();
        expect([handout.type, await handout.text()]).toEqual(["application/pdf", "%PDF-1.7"]);
        await opened.remove("lab");
        await expect(fetch(address)).rejects.toThrow();
    });

    test("of fifty lessons: the next visit parses the lesson that is opened, and no other", async () => {
        await page().opened.add(await packed("long", "Long", generatedCourse(50)));
        const parsed = vi.spyOn(markdownParser, "parse");
        const later = page();
        const lessons = new Lessons("seed", later.opened.fetchFrom(fetch));
        const { parts } = await lessons.loadIndex("long");
        expect(parts.flatMap(part => part.lessons)).toHaveLength(50);
        expect(parsed).not.toHaveBeenCalled();
        await lessons.load(`@long/${generatedId(30)}`);
        const texts = parsed.mock.calls.map(([text]) => text).join("\n");
        expect(texts.match(/word\d+/g)?.every(word => word === "word30")).toBe(true);
        parsed.mockRestore();
    });

    test("that another version of the page has kept is read anew, once", async () => {
        const kept = keptCourses();
        await kept.put({ id: "lab", packed: await packed(), made: { format: "old", files: new Map() } });
        for (const { opened, read } of [page(), page()]) {
            expect(await opened.ids()).toEqual(["lab"]);
            expect(await read("courses/lab/index.json")).toContain("The lab");
        }
        expect((await kept.all())[0]!.format).toBe(PACKED_FORMAT);
    });

    test("answers for its own files only", async () => {
        const { opened, read } = page();
        await opened.add(await packed());
        for (const path of ["lessons/index.json", "courses/other/index.json", "courses/lab/none.json", "vm/image.json"])
            expect(await read(path), path).toBe("server");
        expect(opened.picture("lessons/images/small/parts.svg")).toBeUndefined();
    });

    test("takes the place of an earlier one with its id, but not of one that the server has", async () => {
        const { opened, read } = page(["theirs"]);
        await opened.add(await packed());
        await opened.add(await packed("lab", "The new lab"));
        expect(await read("courses/lab/index.json")).toContain("The new lab");
        await expect(opened.add(await packed("theirs"))).rejects.toMatchObject({ code: "course.id-taken" });
    });

    test("keeps its id when the server gets a course with it, until it is removed", async () => {
        await page().opened.add(await packed());
        const { opened, read } = page(["lab"]);
        expect(await read("courses/lab/index.json")).toContain("The lab");
        await opened.remove("lab");
        expect(await read("courses/lab/index.json")).toBe("server");
    });

    test("is gone when it is removed", async () => {
        const { opened } = page();
        await opened.add(await packed());
        await opened.remove("lab");
        expect(await opened.ids()).toEqual([]);
        expect(await page().opened.ids()).toEqual([]);
        expect(keptCourseIds()).toEqual([]);
    });

    test("without a lesson that can be read it is refused, and nothing is kept", async () => {
        const { opened } = page();
        const files = course();
        files.delete("lessons/02-images/01-small/lesson.md");
        await expect(opened.add(await packed("lab", "Empty", files))).rejects.toMatchObject({ code: "course.empty" });
        await expect(opened.add(new Blob(["x"]))).rejects.toMatchObject({ code: "course.damaged" });
        expect(await page().opened.ids()).toEqual([]);
    });

    test("damaged in the browser's storage it is named, and the others are there", async () => {
        await page().opened.add(await packed());
        await keptCourses().put({ id: "old", packed: new Blob(["damaged"]) });
        const { opened, told } = page();
        expect(await opened.ids()).toEqual(["lab"]);
        expect(told.map(error => error.code)).toEqual(["course.damaged"]);
    });

    test("where the browser keeps nothing it is there until the page is closed, and the student is told", async () => {
        vi.spyOn(indexedDB, "open").mockImplementation(() => {
            throw new DOMException("private", "SecurityError");
        });
        vi.spyOn(console, "warn").mockImplementation(() => undefined);
        const { opened, read } = page();
        await expect(opened.add(await packed())).rejects.toMatchObject({ code: "course.not-kept" });
        expect(await read("courses/lab/index.json")).toContain("The lab");
    });
});
