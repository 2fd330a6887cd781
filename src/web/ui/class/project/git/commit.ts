/** Commits the workspace as it is, without what tools have generated. */
import { GENERATED, select, type Incoming } from "../../../../../course/workspace/transfer/incoming";
import { DrydockError } from "../../../../../shared/errors";
import { msg } from "../../../../../shared/i18n/message";
import { t } from "../../../../../shared/i18n/translate";
import { somePaths } from "../../../editor/text";
import { conflictIn, requireNoMarkers } from "./conflicts";
import { quoted, type WorkspaceGit } from "./workspace-git";

const EXCLUDE_FILE = ".git/info/exclude";

const DELETED = ["--cached", "--name-only", "--find-renames", "--diff-filter=D"];

/** Also concludes a merge whose conflicts are resolved. Resolves to the student's own files that git ignores. */
export async function commitWorkspace(git: WorkspaceGit, message: string): Promise<string[]> {
    await requireNoMarkers(git);
    await confirmResolved(git);
    const { entries } = await git.host.list();
    const generated = await excludeGenerated(git, entries);
    await requireSubmittable(git, entries);
    await git.run("git add --all");
    const isMerging = (await git.commitOf("MERGE_HEAD")) !== "";
    if (!isMerging) await confirmDeletions(git);
    if (isMerging) await git.run("git commit --no-edit");
    else if (!(await git.holds("diff", "--cached", "--quiet"))) await git.run(`git commit -m ${quoted(message)}`);
    const ignored = await git.paths("ls-files", "--others", "--ignored", "--exclude-standard", "--directory");
    // git also lists a folder that has nothing but ignored files
    return ignored.filter(
        path =>
            !generated.some(folder => `/${path}`.includes(folder.startsWith("/") ? folder : `/${folder}`)) &&
            !ignored.some(other => other !== path && path.endsWith("/") && other.startsWith(path)),
    );
}

/** git writes no markers into a binary file, or one that one side has deleted, so their absence proves nothing. */
async function confirmResolved(git: WorkspaceGit): Promise<void> {
    const unmerged = await git.paths("diff", "--name-only", "--diff-filter=U");
    if (unmerged.length === 0) return;
    const isResolved = await git.host.ask({
        title: t("Have you resolved the conflicts?"),
        text: t("These files will be committed as they are now, in place of both versions: {paths}.", {
            paths: somePaths(unmerged),
        }),
        yes: t("Yes, continue"),
        no: t("Not yet"),
    });
    if (!isResolved) throw conflictIn(unmerged);
}

/** Resolves to the patterns. They stay out of .gitignore, which is the team's own file. */
async function excludeGenerated(git: WorkspaceGit, entries: readonly { path: string }[]): Promise<string[]> {
    const environments = entries.flatMap(({ path }) => /^(.+\/)pyvenv\.cfg$/.exec(path)?.[1] ?? []);
    const patterns = [...GENERATED.map(name => `${name}/`), ...environments.map(folder => `/${folder}`)];
    await git.host.exec(["mkdir", "-p", ".git/info"]);
    const present = (await git.host.exec(["cat", EXCLUDE_FILE])).stdout.split("\n");
    const missing = patterns.filter(pattern => !present.includes(pattern));
    if (missing.length > 0) await git.run(`printf '\\n%s' ${missing.map(quoted).join(" ")} >> ${EXCLUDE_FILE}`);
    return patterns;
}

/** Before the commit, since a later one cannot take a large file out of the history. Rejects as `select` does. */
async function requireSubmittable(
    git: WorkspaceGit,
    entries: readonly { path: string; kind: string; size: number }[],
): Promise<void> {
    const paths = new Set(await git.paths("ls-files", "--cached", "--others", "--exclude-standard"));
    const nested = [...paths].find(path => path.endsWith("/"));
    if (nested !== undefined)
        throw new DrydockError(
            "git.nested",
            msg("{folder} is a git repository of its own, so its files would be left out.", { folder: nested }),
            msg("Move the folder out of the workspace, or run this and try again: {command}", {
                command: `rm -rf ./${quoted(`${nested}.git`)}`,
            }),
        );
    const read = (): Promise<Uint8Array> => Promise.reject(new Error("select reads no content"));
    const files = entries.flatMap(({ path, kind, size }): Incoming[] =>
        kind === "file" && paths.has(path) ? [{ kind, path, size, read }] : [],
    );
    await select(files, msg("The workspace"));
}

/** A reload drops links and large files, and a reset drops all others, without the student meaning to delete them for the team. */
async function confirmDeletions(git: WorkspaceGit): Promise<void> {
    const deleted = await git.paths("diff", ...DELETED);
    if (deleted.length === 0) return;
    const isMeant = await git.host.ask({
        title: t("Delete these files from the repository too?"),
        text: t("They are in the last commit, but no longer in your workspace: {paths}.", {
            paths: somePaths(deleted),
        }),
        yes: t("Delete them"),
        no: t("Restore them"),
        danger: true,
    });
    if (!isMeant)
        await git.run(
            `git diff -z ${DELETED.join(" ")} | xargs -0 git --literal-pathspecs restore --staged --worktree --`,
        );
}
