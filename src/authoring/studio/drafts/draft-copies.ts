/** A draft's trash and unsaved text. They are in the browser, also for a draft that is a folder on disk. */
import { foldersAbove } from "../../../course/workspace/saved-files";
import type { Plan } from "../../../course/workspace/trash/plan";
import type { Trash } from "../../../course/workspace/trash/trash";
import { TrashStore } from "../../../course/workspace/trash/trash-store";
import { WorkspaceTrash } from "../../../course/workspace/trash/workspace-trash";
import { missing } from "../../../course/workspace/refusals";
import type { EditedFiles } from "../../../course/workspace/workspace";
import type { UnsavedTexts, WorkspaceStore } from "../../../shared/storage/stores";
import type { Draft } from "./draft";

export class DraftCopies {
    readonly unsaved: UnsavedTexts | undefined;
    readonly #store: TrashStore;

    constructor(store: WorkspaceStore, draft: string) {
        this.#store = new TrashStore(store, `draft:${draft}`);
        this.unsaved = store.unsaved?.(`draft:${draft}`);
    }

    load(): Promise<void> {
        return this.#store.load();
    }

    /** For a draft that is removed. */
    async clear(): Promise<void> {
        this.unsaved?.write([]);
        await this.load();
        for (const { id } of this.#store.items.state) await this.#store.remove(id);
    }

    trashOf(draft: Draft, files: Pick<EditedFiles, "files" | "create" | "remove">): Trash {
        const apply = async ({ remove, write }: Pick<Plan, "remove" | "write">): Promise<void> => {
            for (const path of remove) await files.remove(path);
            const contents = write.flatMap(entry =>
                entry.kind === "file" ? [[entry.path, entry.bytes] as const] : [],
            );
            await draft.edit(new Map(contents));
            for (const { kind, path } of write)
                if (kind === "folder" && !write.some(other => other.path.startsWith(`${path}/`)))
                    await files.create(path, "folder");
        };
        return new WorkspaceTrash(this.#store, {
            contents: () => draft.files.state,
            idle: () => draft.refresh(),
            original: async () => [],
            apply,
            async list() {
                const entries = new Map(files.files.state.map(({ path, kind, size }) => [path, { path, kind, size }]));
                for (const path of [...entries.keys()].flatMap(foldersAbove))
                    entries.set(path, { path, kind: "folder", size: 0 });
                return {
                    // the draft itself, which has no size limit for a file as the browser's copy of a workspace has
                    fromGuest: true,
                    entries: [...entries.values()].map(entry => ({ ...entry, mode: 0o755 })),
                    read: path => Promise.reject(missing(path)), // `contents` has every file
                };
            },
        });
    }
}
