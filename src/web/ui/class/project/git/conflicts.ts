/** Merges the class server's commits, and stops where that needs the student. */
import { DrydockError } from "../../../../../shared/errors";
import { msg, sentences } from "../../../../../shared/i18n/message";
import { somePaths } from "../../../editor/text";
import { commandFailed, UPSTREAM, type WorkspaceGit } from "./workspace-git";

/** Not "=======", which also underlines a heading in Markdown. */
const MARKER = "^(<{7}|>{7})( |$)";

const MARKERS = { start: "<<<<<<<", middle: "=======", end: ">>>>>>>" };

const howToResolve = () =>
    msg(
        "Open each file. Between the lines {start} and {end} it has your version, then {middle}, then the other one. Keep what is right, delete those three lines, and try again.",
        MARKERS,
    );

export const conflictIn = (paths: readonly string[]): DrydockError =>
    new DrydockError(
        "git.conflict",
        msg("Your changes conflict with others on the class server, in {paths}.", { paths: somePaths(paths) }),
        sentences(
            howToResolve(),
            msg("A file without them is not text, or one side deleted it: keep, replace or delete it."),
        ),
    );

/** In the files that git tracks. */
export async function requireNoMarkers(git: WorkspaceGit): Promise<void> {
    const marked = await git.paths("grep", "-I", "--files-with-matches", "--extended-regexp", MARKER);
    if (marked.length > 0)
        throw new DrydockError(
            "git.markers",
            msg("There are still conflict markers in {paths}.", { paths: somePaths(marked) }),
            sentences(howToResolve(), msg("If such a line belongs there, indent it.")),
        );
}

/** A commit in the middle of one of these would leave out the commits that it has yet to apply. */
export async function requireNoRebase(git: WorkspaceGit): Promise<void> {
    const test = ["rebase-merge", "rebase-apply", "sequencer"].flatMap(name => ["-o", "-e", `.git/${name}`]).slice(1);
    if ((await git.host.exec(["test", ...test])).code === 0)
        throw new DrydockError(
            "git.unfinished",
            msg("git is in the middle of a rebase or a cherry-pick."),
            msg("Run git status, which says how to continue or abort it. Then try again."),
        );
}

/** `ignored`: files and folders that git would overwrite without asking. */
export async function mergeUpstream(git: WorkspaceGit, ignored: readonly string[]): Promise<void> {
    if (await git.isAncestor(UPSTREAM, "HEAD")) return;
    const added = await git.paths("diff", "--name-only", "--no-renames", "--diff-filter=A", `HEAD...${UPSTREAM}`, "--");
    const inTheWay: string[] = [];
    for (const path of added)
        if (ignored.some(own => path.startsWith(own)) && (await git.host.exec(["test", "-e", `./${path}`])).code === 0)
            inTheWay.push(path);
    if (inTheWay.length > 0)
        throw new DrydockError(
            "git.in-the-way",
            msg("Files from the class server would overwrite yours, which git ignores: {paths}.", {
                paths: somePaths(inTheWay),
            }),
            msg("Rename yours, then try again."),
        );
    const command = `git merge --no-edit ${UPSTREAM}`;
    if ((await git.host.type(command)) === 0) return;
    const unmerged = await git.paths("diff", "--name-only", "--diff-filter=U");
    throw unmerged.length > 0 ? conflictIn(unmerged) : commandFailed(command);
}
