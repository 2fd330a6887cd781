import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { changesOf } from "../../suites/selection/changes";
import { changedPaths } from "../../suites/selection/git";
import { findTestFiles } from "../../suites/selection/test-files";

const sources: Record<string, string> = {
    "src/a.ts": 'import {\n    b,\n} from "./b";\nimport type { T } from "./types";\nexport * from "./gone";',
    "src/b.ts": 'new Worker(new URL("./worker.ts", import.meta.url));\nawait import("./Lazy.svelte");',
    "src/worker.ts": 'readFile(join(root, "data"));\nimage.getAttribute("src");',
    "src/Lazy.svelte": "",
    "src/types.ts": "",
    "src/other.ts": "",
    "data/deep/file.txt": "",
    "tests/unit/a/a.test.ts": 'import { a } from "../../../src/a";',
    "tests/unit/b/b.test.ts": "",
    "tests/unit/b/c.test.ts": "",
};
const files = Object.keys(sources);
const read = (path: string): string => sources[path]!;

test.each([
    ["src/b.ts", ["a"]],
    ["src/worker.ts", ["a"]],
    ["src/Lazy.svelte", ["a"]],
    ["src/gone.ts", ["a"]],
    ["data/deep/file.txt", ["a"]],
    ["src/types.ts", []],
    ["src/other.ts", []],
    ["tests/unit/b/fixtures/old.json", ["b", "c"]],
    ["tests/unit/b/__snapshots__/c.test.ts.snap", ["c"]],
])("a change of %s affects the tests %j", (path, expected) => {
    const affected = findTestFiles(files, read).filter(changesOf([path], files, read).affectsTest);
    expect(affected.map(file => /(\w+)\.test/.exec(file.path)![1])).toEqual(expected);
});

test("the importers of a changed type are linted again", () => {
    expect(changesOf(["src/types.ts"], files, read).sources).toEqual([
        "src/a.ts",
        "src/types.ts",
        "tests/unit/a/a.test.ts",
    ]);
});

test("git: the working tree and the branch's own commits count, later commits of main do not", () => {
    const cwd = mkdtempSync(join(tmpdir(), "drydock-git-"));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    const env = { PATH: process.env.PATH, GIT_CONFIG_GLOBAL: "/dev/null" };
    const git = (...argv: string[]) =>
        execFileSync("git", ["-c", "user.name=T", "-c", "user.email=t@example.com", ...argv], {
            cwd,
            env,
            stdio: "pipe",
        });
    const commit = (...names: string[]): void => {
        for (const name of names) writeFileSync(join(cwd, name), name);
        git("add", ".");
        git("commit", "-m", "files");
    };
    git("init", "-b", "main");
    commit("same", "edited", "renamed");
    git("branch", "work");
    commit("on-main");
    git("checkout", "work");
    commit("committed");
    git("mv", "renamed", "new näme");
    writeFileSync(join(cwd, "edited"), "again");
    writeFileSync(join(cwd, "untracked"), "");

    expect(changedPaths("main", cwd)).toEqual(["committed", "edited", "new näme", "renamed", "untracked"]);
    expect(changedPaths("HEAD", cwd)).not.toContain("committed");
    expect(() => changedPaths("mian", cwd)).toThrow(expect.objectContaining({ code: "test.no-revision" }));
});
