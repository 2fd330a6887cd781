/** What the stored contents do not tell: which folders are empty, and which files are executable. */
import * as v from "valibot";
import { decodeText, encodeText } from "../../shared/bytes/bytes";
import type { DrydockError } from "../../shared/errors";
import type { WorkspaceStore } from "../../shared/storage/stores";
import { isPath, type KeptFiles } from "./saved-files";
import { WorkspaceSaver } from "./workspace-saver";

const PATH = "layout-1";

const layoutSchema = v.pipe(
    v.string(),
    v.parseJson(),
    v.object({ folders: v.array(v.string()), executables: v.array(v.string()) }),
);

const EMPTY = JSON.stringify({ folders: [], executables: [] });

export class SavedLayout {
    readonly #key: string;
    readonly #saver: WorkspaceSaver;
    #saved = EMPTY;

    constructor(
        private readonly store: WorkspaceStore,
        lesson: string,
        private readonly kept: KeptFiles,
        onProblem: (error: DrydockError | undefined) => void,
    ) {
        this.#key = `${lesson}~layout`;
        this.#saver = new WorkspaceSaver(store, this.#key, onProblem);
    }

    /** To be called once the files are loaded. A class or a backup may have changed them since the layout was saved. */
    async load(): Promise<void> {
        const bytes = (await this.store.load(this.#key))?.get(PATH);
        if (!bytes) return;
        const parsed = v.safeParse(layoutSchema, decodeText(bytes));
        if (!parsed.success) return this.#saver.protect();
        this.#saved = decodeText(bytes);
        const { kept } = this;
        for (const path of parsed.output.folders) if (isPath(path) && kept.mayBeFolder(path)) kept.addFolder(path);
        for (const path of parsed.output.executables) if (kept.files.has(path)) kept.setExecutable(path, true);
    }

    save(): void {
        const text = JSON.stringify({ folders: this.kept.emptyFolders(), executables: this.kept.plainExecutables() });
        if (text === this.#saved) return;
        this.#saved = text;
        this.#saver.put(PATH, encodeText(text));
    }

    /** The store has lost everything. */
    saveAgain(): void {
        this.#saved = EMPTY;
        this.save();
    }

    idle(): Promise<void> {
        return this.#saver.idle();
    }
}
