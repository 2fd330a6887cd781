import type { Stop } from "../async/lifetime";

/** Reads something again after it has changed: once for a burst of changes, and one reading after the other. */
export class Rereading {
    #timer: ReturnType<typeof setTimeout> | undefined;
    /** When the timer ends, as `performance.now` counts. */
    #due = Number.POSITIVE_INFINITY;
    #last: Promise<void> = Promise.resolve();
    /** A reading that has not begun: it will see whatever changes until then. */
    #next: Promise<void> | undefined;

    /** `read` never rejects. */
    constructor(private readonly read: () => Promise<void>) {}

    /** Resolves when all changes so far have been read. */
    now(): Promise<void> {
        this.stop();
        return (this.#next ??= this.#last =
            this.#last.then(() => {
                this.#next = undefined;
                return this.read();
            }));
    }

    /** At the latest after so many milliseconds. */
    soon(milliseconds: number): void {
        const due = performance.now() + milliseconds;
        if (due >= this.#due) return;
        this.stop();
        this.#due = due;
        this.#timer = setTimeout(() => void this.now(), milliseconds);
    }

    /** Forgets what `soon` has planned. */
    readonly stop: Stop = () => {
        clearTimeout(this.#timer);
        this.#due = Number.POSITIVE_INFINITY;
    };
}
