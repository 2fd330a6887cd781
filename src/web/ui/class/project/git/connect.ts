/** Makes the workspace a clone of the class server's repository. `git clone` would refuse a folder with files; this changes none of them. */
import { STARTER_TAG } from "../../../../../shared/domain/class-git";
import { DrydockError } from "../../../../../shared/errors";
import { msg, type Message } from "../../../../../shared/i18n/message";
import { t } from "../../../../../shared/i18n/translate";
import { somePaths } from "../../../editor/text";
import { quoted, UPSTREAM, type WorkspaceGit } from "./workspace-git";

export interface Origin {
    remote: string;
    student: number;
    name: string;
    /** A folder outside the workspace, for a damaged repository. */
    aside: string;
}

const emailOf = (student: number): string => `student-${student}@class.internal`;

/** Resolves to what the student should know about it. */
export async function connect(git: WorkspaceGit, origin: Origin): Promise<Message[]> {
    const notes: Message[] = [];
    let formerHead = "";
    let exists = (await git.host.exec(["test", "-e", ".git"])).code === 0;
    if (exists && !(await isIntact(git))) {
        formerHead = (await git.host.exec(["git", "rev-parse", "--quiet", "--verify", "HEAD"])).stdout.trim();
        await git.run(`mv .git ${quoted(origin.aside)}`);
        notes.push(
            msg(
                "The workspace's git history was incomplete, so it was fetched again. The old one is in {folder} until the machine restarts.",
                { folder: origin.aside },
            ),
        );
        exists = false;
    }
    if (!exists) await git.run("git init --initial-branch=main");
    await configure(git, origin);
    await fetchOrigin(git);
    const head = await git.commitOf("HEAD");
    if (head && (await git.holds("merge-base", head, UPSTREAM))) return notes;
    // the student's own `git init`, or an imported project
    if (head) {
        const branch = `earlier-${head.slice(0, 7)}`;
        await git.run(`git branch --force ${branch}`);
        notes.push(msg("Your earlier commits are on the branch {branch}.", { branch }));
    }
    await git.run(`git reset --quiet ${await baseOf(git, origin, formerHead)} --`);
    if (await git.holds("symbolic-ref", "--quiet", "HEAD")) await git.run(`git branch --set-upstream-to=${UPSTREAM}`);
    return notes;
}

export async function fetchOrigin(git: WorkspaceGit): Promise<void> {
    if ((await git.host.type("git fetch origin")) !== 0)
        throw new DrydockError(
            "git.no-fetch",
            msg("git could not fetch from the class server."),
            msg("The terminal says why. Check your connection, then try again."),
        );
}

/** The browser and the class server store .git like any folder: without large files, and not always with empty folders. */
async function isIntact(git: WorkspaceGit): Promise<boolean> {
    await git.host.exec(["mkdir", "-p", ".git/objects", ".git/refs"]);
    return git.holds("--git-dir=.git", "fsck", "--connectivity-only", "--no-dangling");
}

async function configure(git: WorkspaceGit, { remote, student, name }: Origin): Promise<void> {
    const url = await git.read("config", "remote.origin.url");
    if (url !== remote) await git.run(`git remote ${url ? "set-url" : "add"} origin ${quoted(remote)}`);
    const settings = {
        // git refuses a name of only punctuation
        "user.name": /[\p{L}\p{N}]/u.test(name) ? name : `Student ${student}`,
        "user.email": emailOf(student),
        "pull.rebase": "false",
    };
    for (const [key, value] of Object.entries(settings))
        if (!(await git.read("config", "--local", key))) await git.run(`git config ${key} ${quoted(value)}`);
}

/**
 * The commit that the files were edited from. One that is too early only causes conflicts, but one that is too late would
 * silently undo other work, so the student decides where it is not certain.
 */
async function baseOf(git: WorkspaceGit, { student }: Origin, formerHead: string): Promise<string> {
    if (formerHead && (await git.isAncestor(formerHead, UPSTREAM))) return formerHead.slice(0, 12);
    const author = `--author=<${emailOf(student)}>`;
    const own = await git.read("log", "-1", "--fixed-strings", author, "--format=%h", UPSTREAM, "--");
    if (!own) return STARTER_TAG;
    await git.read("read-tree", own);
    const changedByThen = await git.paths("diff", "--name-only", "--no-renames", STARTER_TAG, own, "--");
    const edited = (await git.paths("diff", "--name-only", "--diff-filter=M")).filter(path =>
        changedByThen.includes(path),
    );
    const isNewer =
        edited.length === 0 ||
        (await git.host.ask({
            title: t("Are these files newer than your last commit?"),
            text: t(
                "They differ from your last commit on the class server: {paths}. If you are not sure, git keeps the changes of both, and shows where they conflict.",
                { paths: somePaths(edited) },
            ),
            yes: t("Yes, use these"),
            no: t("Keep both"),
        }));
    return isNewer ? own : STARTER_TAG;
}
