/** Reads a commit's files without a checkout, so that no link, filter or hook takes effect. */
import { select, type Incoming, type Selection } from "../../course/workspace/transfer/incoming";
import { DrydockError } from "../../shared/errors";
import { runGit } from "./run-git";

const FILE_MODES = ["100644", "100755"];
const TREE_MODE = "040000";

/** `repository`: a bare one. A submodule counts as a link. Rejects as `runGit` does. */
export async function commitEntries(repository: string, commit: string): Promise<Incoming[]> {
    // with -t, billions of empty folders reach the limit on output instead of the timeout
    const listing = await runGit(["--git-dir", repository, "ls-tree", "-r", "-t", "-l", "-z", commit]);
    return [...listing.toString().matchAll(/(\d+) \w+ (\w+) +(\S+)\t([^\0]+)\0/g)]
        .filter(([, mode]) => mode !== TREE_MODE)
        .map(([, mode, id, size, path]): Incoming =>
            FILE_MODES.includes(mode!)
                ? {
                      kind: "file",
                      path: path!,
                      size: Number(size),
                      read: () => runGit(["--git-dir", repository, "cat-file", "blob", id!]),
                  }
                : { kind: "link", path: path! },
        );
}

/** Rejects as `runGit` and `select` do. */
export const commitFiles = async (repository: string, commit: string): Promise<Selection> =>
    select(await commitEntries(repository, commit), "The submission");

/** Whether `commitFiles` failed because of the commit itself, and so will every time. */
export const isBeyondLimits = (thrown: unknown): thrown is DrydockError =>
    thrown instanceof DrydockError && (thrown.code === "git.too-large" || thrown.code.startsWith("transfer."));
