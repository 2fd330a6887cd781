import { isTerminalReply } from "./keys";

/** What the student has typed at the prompt and not run, as far as their keys tell. */
export class TypedLine {
    #text = "";
    #entered = false;
    #uncertain = false;

    /** Without what was run or removed. Empty only if nothing stands at the prompt. */
    get text(): string {
        return this.#text;
    }

    /** Enter was pressed, and the shell has not said what came of it: it may wait for the rest, such as a closing quote. */
    get entered(): boolean {
        return this.#entered;
    }

    /** The shell was kept with its machine, perhaps in the middle of a word. */
    get uncertain(): boolean {
        return this.#uncertain;
    }

    resume(): void {
        this.#uncertain = true;
    }

    take(data: string): void {
        if (isTerminalReply(data)) return;
        // pasted lines stand at the prompt until Enter is pressed
        const pasted = /^\x1b\[200~(.*)\x1b\[201~$/s.exec(data)?.[1];
        if (pasted !== undefined) this.#text += pasted;
        else if (data === "\x7f") this.#text = this.#text.slice(0, -1);
        else if (data === "\x15" || data === "\x03") this.#text = "";
        else {
            this.#text += data;
            if (/[\r\n]/.test(data)) this.#entered = true;
        }
    }

    /** There is a new prompt, or a command has begun. */
    clear(): void {
        this.#text = "";
        this.#entered = false;
        this.#uncertain = false;
    }
}
