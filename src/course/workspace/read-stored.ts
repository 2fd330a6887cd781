/** Reads a lesson's stored files. */
import type { DrydockError } from "../../shared/errors";
import type { WorkspaceStore } from "../../shared/storage/stores";
import { damaged, movedAside } from "./refusals";
import { asideName, foldersAbove, isPath } from "./saved-files";
import type { WorkspaceSaver } from "./workspace-saver";

type Files = ReadonlyMap<string, Uint8Array>;

export interface StoredParts {
    store: WorkspaceStore;
    saver: WorkspaceSaver;
    starter: Files;
    onDamage(path: string, error: DrydockError): void;
}

/** A damaged file is set aside and named; the lesson's own version, if there is one, takes its place. */
export async function readStored(
    lesson: string,
    { store, saver, starter, onDamage }: StoredParts,
): Promise<Files | undefined> {
    const found = await store.load(lesson);
    if (!found) return undefined;
    const files = new Map<string, Uint8Array>();
    for (const [path, bytes] of found) {
        if (bytes && isPath(path)) {
            files.set(path, bytes);
            continue;
        }
        const own = starter.get(path);
        if (own) files.set(path, own);
        try {
            await store.setAside(lesson, path);
            if (own) saver.put(path, own);
            onDamage(path, damaged(path, own !== undefined));
        } catch (thrown) {
            saver.protect(path);
            onDamage(path, damaged(path, own !== undefined, thrown));
        }
    }
    moveFilesAside(files, { saver, onDamage });
    return files;
}

/** The store takes any paths, so an earlier release or a class may have left both "app" and "app/main.py" in it. */
function moveFilesAside(
    files: Map<string, Uint8Array>,
    { saver, onDamage }: Pick<StoredParts, "saver" | "onDamage">,
): void {
    const folders = new Set([...files.keys()].flatMap(foldersAbove));
    for (const [path, bytes] of [...files].filter(([path]) => folders.has(path))) {
        const to = asideName(path, one => files.has(one) || folders.has(one));
        files.set(to, bytes).delete(path);
        saver.protect(path); // in case the new name cannot be stored
        saver.put(to, bytes);
        saver.put(path, undefined);
        onDamage(path, movedAside(path, to));
    }
}
