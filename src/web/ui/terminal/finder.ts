/** Searches the text of a terminal. Loaded with the first search. */
import { SearchAddon } from "@xterm/addon-search";
import type { Terminal } from "@xterm/xterm";
import type { Found } from "./found";

/** The add-on wants colours as #rrggbb. */
const colours = {
    light: { match: "#fdf0cf", active: "#f2c26b" },
    dark: { match: "#453a20", active: "#8a5d10" },
};

export class Finder {
    readonly #search = new SearchAddon();
    #text = "";

    constructor(terminal: Terminal, onFound: (found: Found) => void) {
        terminal.loadAddon(this.#search);
        this.#search.onDidChangeResults(({ resultIndex, resultCount }) =>
            onFound({ at: resultIndex + 1, of: resultCount }),
        );
    }

    find(text: string, way: "up" | "down", dark: boolean): void {
        this.#text = text;
        const { match, active } = colours[dark ? "dark" : "light"];
        const options = {
            decorations: {
                matchBackground: match,
                matchOverviewRuler: match,
                activeMatchBackground: active,
                activeMatchColorOverviewRuler: active,
            },
        };
        if (way === "up") this.#search.findPrevious(text, options);
        else this.#search.findNext(text, options);
    }

    /** Marks the matches in the colours of the other theme. */
    recolour(dark: boolean): void {
        if (this.#text === "") return;
        this.#search.clearDecorations();
        this.find(this.#text, "up", dark); // finds the selected match again
    }

    /** Removes the marks; the last match stays selected, to be copied. */
    end(): void {
        this.#text = "";
        this.#search.clearDecorations();
    }
}
