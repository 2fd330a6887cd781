import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { lessonFolders } from "../../../src/course/format/read/lesson-folders";
import { readLessons } from "../../../src/authoring/read-lessons";
import { root } from "../../../src/shared/node/project";
import { ADDED_IMAGES, CORE, packs } from "../../../src/image/builder/packs/list";
import { SMOKE_LESSON } from "../../suites/jobs/lesson";
import { listFiles } from "../../suites/selection/files";
import { findTestFiles } from "../../suites/selection/test-files";

const files = listFiles();
const read = (path: string) => readFileSync(join(root, path), "utf8");
const testFiles = findTestFiles(files, read);
const foldersNamedBy = (path: string) => read(path).match(/(?<=")lessons\/[\w-]+(?=["/])/g) ?? [];

test("every pack has a test file that runs when the pack changes", () => {
    const tested = testFiles
        .filter(({ project }) => project === "machine" || project === "e2e")
        .flatMap(file => file.tests);
    // the core is tested on every run, and added images are an instructor's own
    const untested = packs.map(({ name }) => name).filter(name => ![CORE, ADDED_IMAGES, ...tested].includes(name));
    expect(untested).toEqual([]);
});

test("every test file belongs to a suite", () => {
    const all = files.filter(path => path.startsWith("tests/") && path.endsWith(".test.ts"));
    expect(testFiles.map(({ path }) => path)).toEqual(all);
});

test("the lesson of the fixed set exists", async () => {
    expect(lessonFolders(await readLessons()).has(SMOKE_LESSON)).toBe(true);
});

test("every part of the course has a test on sandboxes", () => {
    const parts = files.filter(path => /^lessons\/[^/]+\/part\.yaml$/.test(path)).map(path => dirname(path));
    const onSandboxes = testFiles.filter(({ path }) => path.startsWith("tests/machine/sandboxes/lessons/"));
    expect(new Set(onSandboxes.flatMap(({ path }) => foldersNamedBy(path)))).toEqual(new Set(parts));
});
