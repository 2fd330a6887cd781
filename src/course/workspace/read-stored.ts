/** Reads a lesson's stored files. */
import type { DrydockError } from "../../shared/errors";
import type { WorkspaceStore } from "../../shared/storage/stores";
import { damaged } from "./refusals";
import { isPath } from "./saved-files";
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
    return files;
}
