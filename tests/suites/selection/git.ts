import { execFileSync } from "node:child_process";
import { DrydockError } from "../../../src/base/errors";
import { root } from "../../../src/host/project";

/**
 * Files that the working tree, or commits that `revision` lacks, have added, changed or deleted. Throws
 * "test.no-revision".
 */
export function changedPaths(revision: string, cwd = root): string[] {
    const git = (...argv: string[]): string => execFileSync("git", argv, { cwd, encoding: "utf8", stdio: "pipe" });
    let base: string;
    try {
        base = git("merge-base", "--end-of-options", revision, "HEAD").trim();
    } catch (thrown) {
        throw new DrydockError(
            "test.no-revision",
            `git cannot compare this working tree with "${revision}".`,
            "Name a branch or a commit: npm test -- --since origin/main",
            { cause: thrown },
        );
    }
    const changed = git("diff", "--name-only", "--no-renames", "--relative", "-z", base, "--");
    const untracked = git("ls-files", "--others", "--exclude-standard", "-z");
    return [...new Set((changed + untracked).split("\0"))].filter(path => path !== "").sort();
}
