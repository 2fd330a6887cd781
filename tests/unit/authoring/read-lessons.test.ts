/** Folders as people keep them, through the commands. */
import { readdirSync, readFileSync, symlinkSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { readCourse } from "../../../src/authoring/course-folder";
import { chooseWithHidden } from "../../../src/authoring/solve/hidden-checks";
import { newStep } from "../../../src/authoring/new/step";
import { ServedCourses } from "../../../src/authoring/served-courses";
import { course as pack } from "../../../src/cli/commands/course";
import { lint } from "../../../src/cli/commands/lint";
import { edit, inWindows1252, realCourse, rename, SMALL, type Files } from "../course/format/saved";
import { aboutMine, onDisk } from "./on-disk";

const LESSON = "02-images/01-small";

beforeEach(() => {
    vi.spyOn(console, "log").mockImplementation(() => undefined);
    vi.spyOn(console, "error").mockImplementation(() => undefined);
});
afterEach(() => void vi.restoreAllMocks());

const folderOf = (files: Files, more = {}) => onDisk("lab", more, files);

async function linted(folder: string): Promise<string> {
    vi.mocked(console.log).mockClear();
    const status = await lint.run(["--images", "busybox:latest", "--course", folder]);
    return `${vi.mocked(console.log).mock.calls.join("").replaceAll(`${folder}/`, "")} ${status}`;
}

const solvable = async (folder: string) => {
    const { lessons, unreadable } = await chooseWithHidden([folder], []);
    return unreadable.length === 0 && lessons.map(({ lesson }) => lesson.id);
};

test.each(['id: "images/small"', "id: images/small  # stable", "id:   'images/small' "])(
    "a lesson with %s is found",
    async id => {
        expect(await solvable(folderOf(edit(realCourse(), "lesson.md", "id: images/small", id)))).toEqual([
            "images/small",
        ]);
    },
);

test("a lesson in Windows-1252 is linted and solved, and `course pack` tells of the guess", async () => {
    const files = realCourse();
    files.set(`${SMALL}/lesson.md`, inWindows1252(files.get(`${SMALL}/lesson.md`) as string));
    const folder = folderOf(files, { [`${LESSON}/start/lesson.md`]: "no lesson" });
    expect(await linted(folder)).toMatch(/lesson\.md:12: note: .*“café”[^]*1 lesson, no problems, 1 note\. 0$/);
    expect(await solvable(folder)).toEqual(["images/small"]);
    expect(await pack.run(["pack", folder, "-o", join(folder, "../out")])).toBe(0);
    expect(vi.mocked(console.error).mock.calls.join()).toContain("Windows-1252");
});

test("a course without a lesson is no success", async () => {
    const part = { "course.yaml": aboutMine, "01-a/part.yaml": "id: a\ntitle: A\nsummary: B\n" };
    const folder = folderOf(new Map(), { ...part, "01-a/01-b/lesson1.md": "" });
    const refusal = { code: "course.no-lessons", message: expect.stringContaining("01-a/01-b/lesson1.md") as string };
    await expect(linted(folder)).rejects.toMatchObject(refusal);
    await expect(solvable(folder)).rejects.toMatchObject(refusal);
    await expect(pack.run(["pack", folder])).rejects.toMatchObject(refusal);
    expect(await solvable(folderOf(new Map(), { ...part, "01-a/01-b/checks.yaml": "" }))).toBe(false);
});

describe("an answer that no choice gives", () => {
    const accepting = (fields: string) => folderOf(edit(realCourse(), "checks.yaml", "accept: that", fields));

    test.each([
        ["accept: those", '"those" is not one of the choices'],
        ["accept: [these, those]", '"these" is not one of the choices'],
        ["matches: ^those$", "accepts none of the choices"],
        ["number: 3", "accepts none of the choices"],
    ])("%s is a problem", async (fields, words) =>
        expect(await linted(accepting(fields))).toMatch(new RegExp(`checks\\.yaml:15: (?!note).*${words}[^]* 1$`)),
    );

    test("is not solved", async () => expect(await solvable(accepting("accept: those"))).toBe(false));

    test.each([
        ["accept: ' THAT '", "no problems. 0"],
        ["matches: ^th.t$", "no problems. 0"],
        ["matches: '(?i)THAT'", "no problems. 0"],
        ["matches: '^[[:alpha:]]+$'", "no problems. 0"],
        ["accept: [that, those]", "no problems, 1 note. 0"],
    ])("%s can be given", async (fields, end) => expect(await linted(accepting(fields))).toContain(end));
});

describe("sizes", () => {
    function withSparse(sizes: Record<string, number>): string {
        const folder = folderOf(realCourse(), Object.fromEntries(Object.keys(sizes).map(path => [path, ""])));
        for (const [path, size] of Object.entries(sizes)) truncateSync(join(folder, path), size);
        return folder;
    }

    test.each([
        [{ [`${LESSON}/start/disk.img`]: 3e9 }, /start\/disk\.img has 3000 MB; .* 50 MB/],
        [{ [`${LESSON}/lesson.md`]: 5e7 }, /lesson\.md has 50 MB; .* 250 kB/],
        [Object.fromEntries([1, 2, 3, 4, 5].map(n => [`${LESSON}/${n}.pdf`, 45e6])), /5\.pdf takes .* 200 MB/],
    ])("%j is refused before it is read", async (sizes, words) => {
        await expect(readCourse(withSparse(sizes))).rejects.toMatchObject({
            code: "course.too-large",
            message: expect.stringMatching(words) as string,
        });
    });

    test("what no lesson can use may have any size", async () => {
        const folder = withSparse({ "videos/week1.mp4": 3e9, [`${LESSON}/talk.mp4`]: 3e9, "old/a/start/b": 3e9 });
        expect(await linted(folder)).toBe("1 lesson, no problems. 0");
    });
});

test("a symbolic link is named, not followed", async () => {
    const folder = folderOf(realCourse());
    symlinkSync(folder, join(folder, LESSON, "start/loop"));
    expect(await linted(folder)).toMatch(/start\/loop:1: note: This is a symbolic link[^]* 0$/);
});

test("a served course has its linked handouts", async () => {
    const files = edit(realCourse(), "lesson.md", "Welcome", "[Read](a.pdf)").set(`${SMALL}/a.pdf`, "%PDF-1.7");
    const courses = await ServedCourses.open([folderOf(files)], () => undefined);
    expect(await courses.file("lab", "images/small/a.pdf")).toBe("%PDF-1.7");
});

test("`new step` appends to the files under the names that they have", async () => {
    const folder = folderOf(rename(realCourse(), "checks.yaml", "checks.yml"));
    await newStep("images/small", "more", { course: folder });
    expect(readdirSync(join(folder, LESSON))).not.toContain("checks.yaml");
    expect(readFileSync(join(folder, LESSON, "checks.yml"), "utf8")).toMatch(/héllo[^]*\nmore:/);
});
