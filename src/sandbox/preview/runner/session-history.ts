/** A frame's history. The browser's own cannot hold it: every document of the runner is `about:srcdoc`. */
import type { Navigation } from "./protocol";

/** Chromium keeps as many. */
const MOST_ENTRIES = 50;

export interface Entry {
    url: string;
    state: unknown;
    /** Entries that one document made with `pushState` or fragments share this. */
    document: object;
    /** What was posted. A reload posts it again; it is forgotten when the entry is left. */
    form?: Navigation["form"];
}

export class SessionHistory {
    #entries: Entry[] = [];
    #at = -1;

    get length(): number {
        return this.#entries.length;
    }

    get current(): Entry | undefined {
        return this.#entries[this.#at];
    }

    /** undefined beyond either end. */
    peek(by: number): Entry | undefined {
        return this.#entries[this.#at + by];
    }

    add(entry: Entry, replace: boolean): void {
        if (replace && this.current) return void (this.#entries[this.#at] = entry);
        delete this.current?.form;
        this.#entries = [...this.#entries.slice(0, this.#at + 1), entry].slice(-MOST_ENTRIES);
        this.#at = this.#entries.length - 1;
    }

    /** Does nothing if the entry has been dropped meanwhile. */
    moveTo(entry: Entry): void {
        if (entry === this.current || !this.#entries.includes(entry)) return;
        delete this.current?.form;
        this.#at = this.#entries.indexOf(entry);
    }
}
