import { execFileSync } from "node:child_process";
import { DrydockError } from "../../../src/shared/errors";
import { root } from "../../../src/shared/node/project";

const gitIn = (cwd: string, ...argv: string[]): string =>
    execFileSync("git", argv, { cwd, encoding: "utf8", stdio: "pipe" });

/** The last commit that the working tree shares with `revision`. Throws "test.no-revision". */
export function mergeBase(revision: string, cwd = root): string {
    try {
        return gitIn(cwd, "merge-base", "--end-of-options", revision, "HEAD").trim();
    } catch (thrown) {
        throw new DrydockError(
            "test.no-revision",
            `git cannot compare this working tree with "${revision}".`,
            "Name a branch or a commit: npm test -- --since origin/main",
            { cause: thrown },
        );
    }
}

/** Files that the working tree, or commits that `revision` lacks, have added, changed or deleted. */
export function changedPaths(revision: string, cwd = root): string[] {
    const changed = gitIn(
        cwd,
        "diff",
        "--name-only",
        "--no-renames",
        "--relative",
        "-z",
        mergeBase(revision, cwd),
        "--",
    );
    const untracked = gitIn(cwd, "ls-files", "--others", "--exclude-standard", "-z");
    return [...new Set((changed + untracked).split("\0"))].filter(path => path !== "").sort();
}
