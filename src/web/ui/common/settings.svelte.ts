import { MediaQuery } from "svelte/reactivity";
import type { KeptValues } from "../../../shared/storage/saved-values";

export type ThemeChoice = "system" | "light" | "dark";

interface Stored {
    theme: ThemeChoice;
    screenReader: boolean;
    codeSize: number;
}

/** Height of the text in editor and terminal, in CSS pixels. */
export const codeSizes = { smallest: 9, usual: 13, largest: 32 };

const KEY = "drydock.settings";
const initial: Stored = { theme: "system", screenReader: false, codeSize: codeSizes.usual };

/**
 * A field with an unknown value counts as not set: another version of this page may know more values. Throws if there
 * are no fields at all.
 */
function parse(text: string): Stored {
    const found: unknown = JSON.parse(text);
    if (typeof found !== "object" || found === null || Array.isArray(found)) throw new TypeError("no settings");
    const { theme, screenReader, codeSize } = found as Partial<Record<keyof Stored, unknown>>;
    return {
        theme: theme === "light" || theme === "dark" ? theme : "system",
        screenReader: screenReader === true,
        codeSize: typeof codeSize === "number" ? withinSizes(codeSize) : codeSizes.usual,
    };
}

const withinSizes = (size: number) =>
    Math.min(codeSizes.largest, Math.max(codeSizes.smallest, Math.round(size))) || codeSizes.usual;

/** Settings of the interface, stored on this device. */
export class Settings {
    /** Emitted when the chosen theme has changed. */
    onTheme: (() => void) | undefined;
    readonly #systemDark = new MediaQuery("(prefers-color-scheme: dark)");
    readonly #forced = new MediaQuery("(forced-colors: active)");
    #theme = $state<ThemeChoice>("system");
    #screenReader = $state(false);
    #codeSize = $state(codeSizes.usual);

    constructor(
        /** What this browser keeps for the interface. */
        readonly kept: KeptValues,
    ) {
        const { theme, screenReader, codeSize } = kept.read(KEY, "settings", parse) ?? initial;
        this.#theme = theme;
        this.#screenReader = screenReader;
        this.#codeSize = codeSize;
    }

    get theme(): ThemeChoice {
        return this.#theme;
    }

    get dark(): boolean {
        return this.#theme === "dark" || (this.#theme === "system" && this.#systemDark.current);
    }

    /** The system replaces the page's colours (forced colours). */
    get forcedColors(): boolean {
        return this.#forced.current;
    }

    get screenReader(): boolean {
        return this.#screenReader;
    }

    /** Height of the text in editor and terminal, in CSS pixels. */
    get codeSize(): number {
        return this.#codeSize;
    }

    /** Makes the text of editor and terminal larger or smaller; 0 brings back the usual size. */
    changeCodeSize(by: -1 | 0 | 1): void {
        this.#codeSize = by === 0 ? codeSizes.usual : withinSizes(this.#codeSize + by);
        this.#save();
    }

    chooseTheme(theme: ThemeChoice): void {
        this.#theme = theme;
        this.onTheme?.();
        this.#save();
    }

    /** Switches from the system's theme to the opposite one, and back. Two states are enough for a button. */
    toggleTheme(): void {
        this.chooseTheme(this.dark ? "light" : "dark");
    }

    toggleScreenReader(): void {
        this.#screenReader = !this.#screenReader;
        this.#save();
    }

    #save(): void {
        this.kept.write(
            KEY,
            JSON.stringify({
                theme: this.#theme,
                screenReader: this.#screenReader,
                codeSize: this.#codeSize,
            } satisfies Stored),
        );
    }
}
