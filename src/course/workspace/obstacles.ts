/** While the workspace was not joined to a guest, one of them may have got a file where the other has a folder. */
import type { GuestFiles } from "../../machine/agent/agent";
import type { DrydockError } from "../../shared/errors";
import { movedAside } from "./refusals";
import { asideName, foldersAbove } from "./saved-files";
import { WORKSPACE } from "./workspace";

type Paths = Pick<ReadonlySet<string>, "has">;

/**
 * Renames what the guest has in the way of these paths of `local`, since the browser may have no copy of it. Only a
 * folder without files is removed. Resolves to a notice for each new name.
 */
export async function clearObstacles(
    guest: GuestFiles,
    local: { files: Paths; folders: Paths },
    paths: readonly string[],
): Promise<DrydockError[]> {
    if (paths.length === 0) return [];
    const needed = new Set(paths.flatMap(path => [path, ...foldersAbove(path)]));
    const entries = await guest.list(WORKSPACE, { recursive: true });
    const there = new Set(entries.map(({ path }) => path));
    const notices: DrydockError[] = [];
    for (const { path, kind } of entries) {
        const differs = kind === "folder" ? local.files.has(path) : kind === "file" && local.folders.has(path);
        if (!differs || !needed.has(path)) continue;
        if (kind === "folder" && !entries.some(one => one.kind !== "folder" && one.path.startsWith(`${path}/`))) {
            await guest.remove(`${WORKSPACE}/${path}`);
            continue;
        }
        const to = asideName(path, one => [there, local.files, local.folders].some(taken => taken.has(one)));
        await guest.rename(`${WORKSPACE}/${path}`, `${WORKSPACE}/${to}`);
        notices.push(movedAside(path, to));
    }
    return notices;
}
