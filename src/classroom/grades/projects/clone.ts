/** Reads the commit to mark from a student's repository. */
import { gitFolderOf, isHistory } from "../../../course/workspace/transfer/git-history";
import type { Incoming } from "../../../course/workspace/transfer/incoming";
import { encodeText } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import { commitEntries } from "../../git/commit-files";
import { runGit } from "../../git/run-git";
import type { MarkedCommit } from "../submissions/submissions";
import { folderEntries } from "./entries";

export interface WantedCommit {
    /** An id, a tag or a branch; "" for the last commit of the default branch before `due`. */
    named: string;
    due: Date | undefined;
}

/** The instructor's own settings, for their login. No address can name a file on this computer, or a program. */
const cloning = (): NodeJS.ProcessEnv => ({
    ...process.env,
    GIT_ALLOW_PROTOCOL: "https:http:ssh:git",
    GIT_TERMINAL_PROMPT: "0",
});

async function historyOf(repository: string, commit: string): Promise<Incoming[]> {
    const head = encodeText(`${commit}\n`);
    const stored = (await folderEntries(repository)).map(entry => ({ ...entry, path: `.git/${entry.path}` }));
    return [
        ...stored.filter(({ path }) => isHistory(path) && path !== ".git/HEAD"),
        { kind: "file", path: ".git/HEAD", size: head.byteLength, read: () => Promise.resolve(head) },
    ];
}

async function commitIn(folder: string, { named, due }: WantedCommit): Promise<MarkedCommit> {
    const list = async (...args: string[]): Promise<string> =>
        (await runGit(["--git-dir", folder, "rev-list", "--ignore-missing", ...args, "--"])).toString().trim();
    const before = due ? [`--min-age=${Math.floor(due.getTime() / 1_000)}`] : [];
    const wanted = named === "" ? ["--first-parent", ...before, "HEAD"] : [`${named}^{commit}`];
    // neither an option nor a range
    const found = /^(\w[\w/-]*(\.[\w/-]+)*)?$/.test(named) ? await list("-1", "--timestamp", ...wanted) : "";
    const [seconds, id] = found.split(" ");
    if (id === undefined)
        throw new DrydockError(
            "project.no-commit",
            `The repository has no commit${named === "" ? (due ? " before the due date" : "") : ` "${named}"`}.`,
            "Review it by hand.",
        );
    const at = Number(seconds) * 1_000;
    const later = Number(await list("--count", "--branches", `--max-age=${seconds!}`, `^${id}`));
    return { id, at, later, isLate: due !== undefined && at > due.getTime() };
}

/** Into `folder`, from which the entries are read. Rejects with "project.no-commit", and as `runGit` does. */
export async function cloneCommit(
    address: string,
    folder: string,
    wanted: WantedCommit,
): Promise<{ entries: Incoming[]; commit: MarkedCommit }> {
    await runGit(["clone", "--quiet", "--bare", "--template=", "--", address, folder], {
        env: cloning(),
        milliseconds: 300_000,
    });
    const commit = await commitIn(folder, wanted);
    const files = (await commitEntries(folder, commit.id)).filter(({ path }) => !gitFolderOf(path));
    return { entries: [...files, ...(await historyOf(folder, commit.id))], commit };
}
