import { loadMonacoMessages } from "./monaco-messages";
import { breath } from "../../../shared/async/yield";
import { deferred } from "../../../shared/async/deferred";
import { textOf } from "../../../shared/errors";
import { t } from "../../../shared/i18n/translate";
import { explain } from "../common/explain";
import type { Notices } from "../common/notices.svelte";
import type { Colour } from "../lesson/prose";
import type { Editor } from "./editor.svelte";
import { languageOfFence } from "./languages";
import type { Surface } from "./surface";

/**
 * Loads Monaco in steps. As one module, its evaluation alone would block the page for 150 ms and more
 * while the machine boots on the other core.
 */
async function loadMonaco(): Promise<typeof import("./surface")> {
    await loadMonacoMessages();
    for (const load of layers) {
        await load();
        await breath();
    }
    const module = await import("./surface");
    await module.loadGrammars();
    await breath();
    return module;
}

/** Each builds on those before it. */
const layers = [
    () => import("./monaco-base"),
    () => import("./monaco-platform"),
    () => import("./monaco-common"),
    () => import("./monaco-core"),
    () => import("./monaco-features"),
    () => import("./monaco-extras"),
];

/** The editor's large part, once it is loaded: the surface in the pane, diffs, and colours for the lesson's code. */
export class Code {
    #module = $state.raw<typeof import("./surface")>();
    #surface = $state.raw<Surface>();
    #colour = $state.raw<Colour>();

    readonly #wanted = deferred<void>();

    constructor(
        /** The editor of the open lesson. */
        private readonly editor: () => Editor,
        private readonly notices: Notices,
    ) {}

    /** The student turns to the editor while it is not loaded. */
    readonly want = (): void => this.#wanted.resolve();

    /** Resolves once `want` is called. */
    get wanted(): Promise<void> {
        return this.#wanted.promise;
    }

    get module(): typeof import("./surface") | undefined {
        return this.#module;
    }

    get surface(): Surface | undefined {
        return this.#surface;
    }

    get colour(): Colour | undefined {
        return this.#colour;
    }

    /**
     * Sets the theme of the editor and of the lesson's code, as soon as there is one. Code that was coloured for another theme would
     * have that one's colours, so `colour` is a new one each time.
     */
    paint(dark: boolean, forcedColors: boolean): void {
        const module = this.#module;
        if (!module) return;
        module.useTheme(dark, forcedColors);
        this.#colour = async (code, fence) => {
            const language = languageOfFence(fence);
            try {
                return language && (await module.colourise(code, language));
            } catch (thrown) {
                console.warn("The code is shown without colours.", thrown);
                return undefined;
            }
        };
    }

    async load(): Promise<void> {
        try {
            const module = await loadMonaco();
            const surface = new module.Surface({
                onEdit: (file, text) => this.editor().edited(file, text),
                onSave: file => void this.editor().save(file),
                onFailure: thrown => explain(this.notices, thrown),
                onNote: text => this.notices.say(text),
            });
            await breath();
            this.#surface = surface;
            await breath();
            this.#module = module;
        } catch (thrown) {
            this.notices.problem(
                t("The editor could not be loaded: {reason}", { reason: textOf(thrown) }),
                t("Reload the page. Until then you can edit files in the terminal with nano."),
            );
        }
    }
}
