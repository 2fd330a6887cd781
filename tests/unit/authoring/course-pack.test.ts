import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { course } from "../../../src/cli/commands/course";
import { readPackage } from "../../../src/course/format/packaging/course-package";
import { aboutMine, onDisk } from "./on-disk";

beforeEach(() => {
    vi.spyOn(console, "log").mockImplementation(() => undefined);
    vi.spyOn(console, "error").mockImplementation(() => undefined);
});
afterEach(() => void vi.restoreAllMocks());

test("a course becomes one file, which reads back", async () => {
    const folder = onDisk("lab", { "course.yaml": aboutMine, ".git/config": "x" });
    const file = join(folder, "..", "out.drydock");
    expect(await course.run(["pack", folder, "-o", file])).toBe(0);
    const { about, files } = await readPackage(new Blob([readFileSync(file)]));
    expect(about.id).toBe("my-course");
    expect(files.has("lessons/02-images/01-small/lesson.md")).toBe(true);
    expect([...files.keys()].filter(path => path.includes("git"))).toEqual([]);
});

test("files that no lesson uses are named, not packed, and the author learns that solutions are readable", async () => {
    const folder = onDisk("lab", { "course.yaml": aboutMine, "grades.csv": "x", "slides/1.txt": "x" });
    const file = join(folder, "..", "out.drydock");
    expect(await course.run(["pack", folder, "-o", file])).toBe(0);
    const { files } = await readPackage(new Blob([readFileSync(file)]));
    expect([...files.keys()].filter(path => /grades|slides/.test(path))).toEqual([]);
    expect(vi.mocked(console.error).mock.lastCall![0]).toMatch(/grades\.csv\n {2}slides\/1\.txt\nStudents can read/);
});

test("a course with mistakes is not packed, and they are told with the folder's names", async () => {
    const folder = onDisk("lab", { "course.yaml": aboutMine, "02-images/02-two/lesson.md": "none" });
    const file = join(folder, "..", "out.drydock");
    expect(await course.run(["pack", folder, "-o", file])).toBe(1);
    expect(existsSync(file)).toBe(false);
    expect(vi.mocked(console.error).mock.lastCall![0]).toContain(`${folder}/02-images/02-two/lesson.md:1: `);
});

test("a course in which text of a skeleton stands is not packed", async () => {
    const left = aboutMine.replace("What it is.", "What the student can do after this course, in one sentence.");
    const folder = onDisk("lab", { "course.yaml": left });
    expect(await course.run(["pack", folder, "-o", join(folder, "..", "out.drydock")])).toBe(1);
    expect(vi.mocked(console.error).mock.lastCall![0]).toContain(`${folder}/course.yaml:3: `);
});

test.each<[string, () => string[], string]>([
    ["no words", () => [], "cli.usage"],
    ["another word", () => ["unpack", "x"], "cli.usage"],
    ["an unknown option", () => ["pack", "x", "--fast"], "cli.usage"],
    ["a folder that is not there", () => ["pack", "/no/such/course"], "course.missing"],
    ["a course without course.yaml", () => ["pack", onDisk("lab")], "course.unnamed"],
    ["a broken course.yaml", () => ["pack", onDisk("lab", { "course.yaml": "id: 7" })], "course.broken"],
])("%s is refused", async (_name, argv, code) => {
    await expect(course.run(argv())).rejects.toMatchObject({ code });
});
