import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { changedPaths } from "../../suites/selection/git";

test("the working tree and the branch's own commits count, later commits of main do not", () => {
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
