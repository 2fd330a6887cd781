const PASTED = /\x1b\[200~(.*?)\x1b\[201~/gs;
/** Ctrl+E and Ctrl+U before any text change nothing. The replay of a hand-in sends them before each command. */
const CLEARS_LINE = /^[\x05\x15]+/;
const ENDS_LINE = /[\r\x03]$/;
const EDITING_KEY = /[\x00-\x08\x0b\x0c\x0e-\x1f\x7f]/;

const lines = (text: string): number => text.trim().split(/\r\n?|\n/).length;

/** Bash runs all pasted lines as one command line, but reports only the first command. The keys tell the rest. */
export class PromptKeys {
    /** Of the line that is being typed. */
    #open = "";
    /** Of the last line that was entered or cancelled. */
    #entered = "";

    typed(keys: string): void {
        this.#open += keys;
    }

    /** Readline also redraws the prompt within a line, and between Enter and the start of pasted commands. */
    prompted(): void {
        if (ENDS_LINE.test(this.#open)) [this.#open, this.#entered] = ["", this.#open];
    }

    clear(): void {
        [this.#open, this.#entered] = ["", ""];
    }

    /** All that runs with the command that the shell has reported. undefined if lines were pasted and then edited. */
    wholeCommand(reported: string): string | undefined {
        const keys = this.#open.replace(PASTED, "").includes("\r") ? this.#open : this.#entered;
        const pasted = [...keys.matchAll(PASTED)].map(([, text]) => text).join("");
        if (lines(pasted) <= lines(reported)) return reported;
        // keys after Enter are typed ahead, for the next command
        const enter = keys.indexOf("\r", keys.lastIndexOf("\x1b[201~"));
        const typed = keys.slice(0, enter).replace(CLEARS_LINE, "").replace(PASTED, "$1");
        if (enter >= 0 && !EDITING_KEY.test(typed)) return typed.replace(/\r\n?/g, "\n").trim();
        // one command whose lines end in backslashes
        return lines(pasted.replace(/\\\r?\n?/g, "")) <= lines(reported) ? reported : undefined;
    }
}
