import { Lifetime } from "../../../shared/async/lifetime";
import { t, translate } from "../../../shared/i18n/translate";
import type { WorkspaceEntry } from "../../../course/workspace/workspace";
import { serveFormatting } from "./formatting";
import type { SchemaSource } from "./kubernetes/cluster-schemas";
import { languageOf } from "./languages";
import { colourise, monaco, useTheme } from "./monaco";
import type { OpenFile } from "./open-file.svelte";
import { helpWithProgram, isProgram } from "./programs/program-help";
import { suggestionOptions } from "./suggestions";
import type { FileSchema, YamlHelp } from "./yaml-language";

export { colourise, monaco, useTheme };

/** Monaco has one set of language services, which the surface on show has to itself. */
let yaml: Promise<YamlHelp> | undefined;
let hasFormatting = false;

interface Shown {
    model: monaco.editor.ITextModel;
    view: monaco.editor.ICodeEditorViewState | null;
    lifetime: Lifetime;
}

export interface SurfaceEvents {
    onEdit(file: OpenFile, text: string): void;
    onSave(file: OpenFile): void;
    /** Something that the student asked for did not work. */
    onFailure(thrown: unknown): void;
    /** Says something about what the student asked for. */
    onNote(text: string): void;
}

/** What the student has set. */
export interface SurfaceLook {
    /** Height of the text in CSS pixels. */
    fontSize: number;
    screenReader: boolean;
    /** Id of the element that says how to leave the editor by keyboard. */
    wayOut: string;
}

const look = {
    automaticLayout: true,
    fontSize: 13,
    lineHeight: 1.54,
    fontLigatures: false,
    minimap: { enabled: false },
    scrollBeyondLastLine: false,
    smoothScrolling: false,
    cursorSmoothCaretAnimation: "off",
    renderLineHighlight: "line",
    overviewRulerLanes: 0,
    hideCursorInOverviewRuler: true,
    padding: { top: 10, bottom: 10 },
    lineNumbersMinChars: 3,
    fixedOverflowWidgets: true,
    stickyScroll: { enabled: false },
    guides: { indentation: true },
    scrollbar: { verticalScrollbarSize: 10, horizontalScrollbarSize: 10, useShadows: false },
    wordWrap: "on", // beside the lesson and a panel there is room for some fifty columns
    wrappingIndent: "indent",
    occurrencesHighlight: "singleFile",
    unicodeHighlight: { ambiguousCharacters: false },
} as const satisfies monaco.editor.IStandaloneEditorConstructionOptions;

const plainBrackets = { enabled: false, independentColorPoolPerBracketType: false };

const fontFamily = () => getComputedStyle(document.documentElement).getPropertyValue("--mono");

/** How many have been made. Two cannot have one address. */
let models = 0;

/** The page's code editor: shows one open file at a time and keeps the undo history and scroll position of each. */
export class Surface {
    readonly element = document.createElement("div");
    readonly #editor: monaco.editor.IStandaloneCodeEditor;
    readonly #shown = new Map<OpenFile, Shown>();
    readonly #events: SurfaceEvents;
    #current: OpenFile | undefined;
    #entries: readonly WorkspaceEntry[] = [];
    #cluster: SchemaSource | undefined;
    #helps = false;
    /** For other YAML than compose files and manifests. */
    schemas: readonly FileSchema[] = [];

    constructor(events: SurfaceEvents) {
        this.#events = events;
        if (!hasFormatting) serveFormatting(monaco, thrown => events.onFailure(thrown));
        hasFormatting = true;
        this.element.className = "surface";
        this.element.style.height = "100%";
        this.#editor = monaco.editor.create(this.element, {
            ...look,
            fontFamily: fontFamily(),
            model: null,
            ariaLabel: t("Editor"),
        });
        this.#addKey(monaco.KeyMod.CtrlCmd | monaco.KeyCode.KeyS, () => {
            if (this.#current) this.#events.onSave(this.#current);
        });
        this.#editor.onDidFocusEditorText(() => {
            this.help();
            this.#setSuggestions(); // Monaco shares some of these options among all editors
        });
        this.#addKeys();
        this.#keepCursorInView();
    }

    /** An on-screen keyboard shrinks the editor after the tap that placed the cursor. */
    #keepCursorInView(): void {
        let before = 0;
        this.#editor.onDidLayoutChange(({ height }) => {
            const cursor = this.#editor.getPosition();
            if (height < before && cursor && this.#editor.hasTextFocus()) this.#editor.revealPosition(cursor);
            before = height;
        });
    }

    /**
     * The key for formatting everywhere: on Linux, Monaco has one that opens the browser's developer tools. And what the
     * keys for formatting and renaming do where a language offers neither.
     */
    #addKeys(): void {
        const format = monaco.KeyMod.Shift | monaco.KeyMod.Alt | monaco.KeyCode.KeyF;
        this.#addKey(
            format,
            () => this.#editor.trigger("keyboard", "editor.action.formatDocument", undefined),
            "editorHasDocumentFormattingProvider",
        );
        this.#addKey(
            format,
            () => {
                const { label } = languageOf(this.#current?.path ?? "", this.#current?.text);
                this.#events.onNote(t("There is no formatter for files of this kind ({kind}).", { kind: label }));
            },
            "!editorHasDocumentFormattingProvider",
        );
        this.#addKey(
            monaco.KeyCode.F2,
            () => this.#editor.trigger("keyboard", "editor.action.changeAll", undefined),
            "!editorHasRenameProvider",
        );
    }

    /** Without the editor's id, a key would go to whichever surface was created last. */
    #addKey(key: number, run: () => void, when = "true"): void {
        this.#editor.addCommand(key, run, `editorId == '${this.#editor.getId()}' && ${when}`);
    }

    mount(parent: HTMLElement): () => void {
        parent.append(this.element);
        // in a place that is not shown yet it would shrink to nothing, and stay so: its observer sees no other size than before
        if (parent.clientHeight > 0) this.#editor.layout();
        this.#reveal();
        return () => this.element.remove();
    }

    show(file: OpenFile | undefined): void {
        if (file === this.#current) return;
        if (this.#current) {
            const left = this.#shown.get(this.#current);
            if (left) left.view = this.#editor.saveViewState();
        }
        this.#current = file;
        if (!file) return this.#editor.setModel(null);
        const { model, view } = this.#shown.get(file) ?? this.#open(file);
        this.#editor.setModel(model);
        this.#editor.restoreViewState(view);
        const { tabSize, spaces } = languageOf(file.path, file.text);
        this.#setAriaLabel();
        this.#setSuggestions();
        // After the editor's options: when those change, Monaco takes new models back to its own indentation.
        model.updateOptions({
            tabSize,
            indentSize: "tabSize",
            insertSpaces: spaces,
            bracketColorizationOptions: plainBrackets,
        });
        this.#followYaml();
        this.#followProgram();
        this.#reveal();
    }

    #setSuggestions(): void {
        this.#editor.updateOptions(suggestionOptions(this.model?.getLanguageId() ?? "plaintext"));
    }

    /** Shows the line that somebody asked for. A surface outside the page has no height to scroll in, so the line waits. */
    #reveal(): void {
        const line = this.element.isConnected ? this.#current?.takeLine() : undefined;
        if (line === undefined) return;
        this.#editor.setPosition({ lineNumber: line, column: 1 });
        this.#editor.revealLineInCenter(line);
        this.#editor.focus();
    }

    /** Call it after a rename. */
    relabel(file: OpenFile): void {
        const shown = this.#shown.get(file);
        const { id } = languageOf(file.path, file.text);
        if (!shown || shown.model.getLanguageId() === id) return;
        monaco.editor.setModelLanguage(shown.model, id);
        this.#followProgram();
    }

    /**
     * Call it when the workspace's files have changed, or the name of an open one. `cluster`: where the schemas of
     * manifests come from, in a lesson with Kubernetes.
     */
    follow(entries: readonly WorkspaceEntry[], cluster?: SchemaSource): void {
        this.#cluster = cluster;
        this.#entries = entries;
        this.#followYaml();
    }

    /**
     * From now on, languages may load their help: completion, hover texts, problems. Call it when the machine has
     * started, which needs the processor more. The student's first look into the editor calls it too.
     */
    help(): void {
        if (this.#helps) return;
        this.#helps = true;
        this.#followYaml();
        this.#followProgram();
    }

    #followProgram(): void {
        if (this.#helps && this.model) helpWithProgram(monaco, this.model.getLanguageId());
    }

    #followYaml(): void {
        const files = [...this.#shown]
            .map(([{ path }, { model }]) => ({ path, model }))
            .filter(({ model }) => model.getLanguageId() === "yaml");
        if (!this.#helps || (files.length === 0 && !yaml)) return;
        yaml ??= import("./yaml-language").then(module => new module.YamlHelp(monaco));
        yaml.then(
            help => help.follow(files, this.#entries, this.#cluster, this.schemas),
            (thrown: unknown) => {
                yaml = undefined; // the next file tries again
                console.warn("YAML suggestions could not be loaded.", thrown);
            },
        );
    }

    /** Releases files that are no longer open. */
    keepOnly(files: readonly OpenFile[]): void {
        for (const [file, shown] of this.#shown) {
            if (files.includes(file)) continue;
            if (this.#current === file) this.show(undefined);
            shown.lifetime.end();
            this.#shown.delete(file);
        }
        // names are completed from the models, also of tabs that have not been shown since a reload
        for (const file of files) if (!this.#shown.has(file) && isProgram(languageOf(file.path).id)) this.#open(file);
    }

    /** Of the file on show. */
    get model(): monaco.editor.ITextModel | null {
        return this.#editor.getModel();
    }

    focus(): void {
        this.#editor.focus();
    }

    set look({ fontSize, screenReader, wayOut }: SurfaceLook) {
        this.#editor.updateOptions({ fontSize, accessibilitySupport: screenReader ? "on" : "auto" });
        this.element.querySelector("[role=textbox]")?.setAttribute("aria-describedby", wayOut);
        this.#setAriaLabel(); // so that the effect which sets the look follows the language
    }

    #setAriaLabel(): void {
        const file = this.#current;
        this.#editor.updateOptions({
            ariaLabel: file ? `${file.path}, ${translate(languageOf(file.path, file.text).label)}` : t("Editor"),
        });
    }

    #open(file: OpenFile): Shown {
        // Monaco's box for a problem takes its title from the address
        const address = monaco.Uri.from({ scheme: "inmemory", path: `/${++models}/${file.path}` });
        const model = monaco.editor.createModel(file.text, languageOf(file.path, file.text).id, address);
        const lifetime = new Lifetime();
        lifetime.add(() => model.dispose());
        let replacing = false;
        const listening = model.onDidChangeContent(() => {
            if (!replacing) this.#events.onEdit(file, model.getValue());
        });
        lifetime.add(() => listening.dispose());
        lifetime.add(
            file.replaced.listen(text => {
                replacing = true;
                // An edit rather than setValue: the cursor stays, and Ctrl+Z brings the old text back.
                model.pushEditOperations([], [{ range: model.getFullModelRange(), text }], () => null);
                replacing = false;
            }),
        );
        lifetime.add(
            file.revealed.listen(() => {
                if (this.#current !== file) this.show(file);
                else this.#reveal();
            }),
        );
        const shown: Shown = { model, view: null, lifetime };
        this.#shown.set(file, shown);
        return shown;
    }
}

/** Shows two texts side by side, or one below the other if there is little room. Read-only. */
export function showDifference(parent: HTMLElement, path: string, before: string, after: string): () => void {
    const language = languageOf(path, after).id;
    const original = monaco.editor.createModel(before, language);
    const modified = monaco.editor.createModel(after, language);
    for (const model of [original, modified]) model.updateOptions({ bracketColorizationOptions: plainBrackets });
    const editor = monaco.editor.createDiffEditor(parent, {
        ...look,
        fontFamily: fontFamily(),
        readOnly: true,
        originalEditable: false,
        renderSideBySide: true,
        useInlineViewWhenSpaceIsLimited: true,
        renderOverviewRuler: false,
        renderLineHighlight: "none", // on a changed line, it would leave the text too little contrast
        hideUnchangedRegions: { enabled: true },
        ignoreTrimWhitespace: false,
    });
    editor.setModel({ original, modified });
    editor.getOriginalEditor().updateOptions({ ariaLabel: t("{path} now", { path }) });
    editor.getModifiedEditor().updateOptions({ ariaLabel: t("{path} after", { path }) });
    return () => {
        editor.dispose();
        original.dispose();
        modified.dispose();
    };
}

/** Monaco would fetch each when a file first needs it, and does not recover if the server is away by then. */
export async function loadGrammars(): Promise<void> {
    const languages: { id: string; loader?: () => Promise<unknown> }[] = monaco.languages.getLanguages();
    await Promise.all(languages.map(async ({ loader }) => loader?.()));
}
