/** Marks in compose files what their schema cannot know: see `composeHints`. */
import type * as Monaco from "monaco-editor/editor/editor.api";
import { composeHints } from "../../../../course/checks/kinds/compose/hints";
import type { WorkspaceEntry } from "../../../../course/workspace/workspace";
import { onPause, rangeBetween } from "../problems";

const OWNER = "compose";

export interface YamlFile {
    path: string;
    model: Monaco.editor.ITextModel;
}

export class ComposeHints {
    #files: readonly YamlFile[] = [];
    #entries: readonly WorkspaceEntry[] = [];
    /** Models whose changes are followed; they outlive a rename. */
    readonly #known = new WeakSet<Monaco.editor.ITextModel>();

    constructor(private readonly monaco: typeof Monaco) {}

    /** `files`: the open compose files. */
    follow(files: readonly YamlFile[], entries: readonly WorkspaceEntry[]): void {
        for (const { model } of this.#files)
            if (!files.some(file => file.model === model) && !model.isDisposed())
                this.monaco.editor.setModelMarkers(model, OWNER, []);
        this.#files = files;
        this.#entries = entries;
        for (const { model } of files) {
            this.#look(model);
            if (this.#known.has(model)) continue;
            this.#known.add(model);
            onPause(model, () => this.#look(model));
        }
    }

    #look(model: Monaco.editor.ITextModel): void {
        const file = this.#files.find(one => one.model === model);
        if (!file || model.isDisposed()) return;
        const { Error, Warning } = this.monaco.MarkerSeverity;
        const markers = composeHints(model.getValue(), file.path, this.#entries).map(
            ({ from, to, message, refused }) => ({
                ...rangeBetween(model, from, to),
                // a line for each sentence: the box that F8 opens does not wrap
                message: message.replace(/(?<=[.?]) (?=[\p{Lu}¿])|(?<=[。？])(?=.)/gu, "\n"),
                severity: refused ? Error : Warning,
            }),
        );
        this.monaco.editor.setModelMarkers(model, OWNER, markers);
    }
}
