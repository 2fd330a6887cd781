/**
 * When the machine is kept without being asked: soon after the student has done something, but not all the time. The time
 * of day plays no part: somebody may set it.
 */

/** Milliseconds. The student has paused for a moment: the machine stands still for some tenths of a second. */
const PAUSE = 3_000;
/**
 * After a command has begun: most end sooner, and one that loads something from the page would break off in the machine
 * that comes back. One that goes on is probably a server.
 */
const RUNNING = 20_000;
/** Between two points: each costs the processor a second or two. */
const LEAST = 45_000;
/** Of uninterrupted work. */
const MOST = 180_000;

export class KeepTimes {
    #timer: ReturnType<typeof setTimeout> | undefined;
    /** When the first work was done that no point has; undefined if there is none. */
    #waiting: number | undefined;
    #running = false;
    /** All that waits is a line at a shell's prompt. */
    #onlyTyped = false;
    #kept = Number.NEGATIVE_INFINITY;

    /**
     * `keep` never rejects; it resolves to whether there is a point now. `busy`: whether the machine computes, or only
     * waits for something; rejects if there is none.
     */
    constructor(
        private readonly keep: () => Promise<boolean>,
        private readonly busy: () => Promise<boolean>,
    ) {}

    /** There is work that would be lost with the machine. */
    get unkept(): boolean {
        return this.#waiting !== undefined;
    }

    /** As `unkept`, but not for a line that has only been typed at a prompt. */
    get changed(): boolean {
        return this.unkept && !this.#onlyTyped;
    }

    worked(running = false): void {
        const now = performance.now();
        this.#waiting ??= now;
        this.#running = running;
        this.#onlyTyped = false;
        const pause = running ? RUNNING : PAUSE;
        this.#plan(Math.max(this.#kept + LEAST, Math.min(now + pause, this.#waiting + MOST)) - now);
    }

    /**
     * Input in a terminal. In a running program (an editor, a shell in a container) any key may start something, so it
     * counts like the start of a command. At the shell's prompt it does not postpone the save of earlier work.
     */
    typed(running: boolean): void {
        if (running) return this.worked(true);
        if (this.unkept) return;
        this.worked(true);
        this.#onlyTyped = true;
    }

    /** What was typed at the prompt has turned out to be a command that changes nothing. */
    looked(): void {
        if (!this.#onlyTyped) return;
        this.#cancel();
        this.#waiting = undefined;
    }

    /** Call it when a point is begun; call what it returns with whether there is one now, unless the machine is gone. */
    begin(): (kept: boolean) => void {
        const before = this.#waiting;
        this.#waiting = undefined;
        this.#cancel();
        return kept => {
            this.#kept = performance.now();
            if (!kept) this.#waiting = before ?? this.#waiting;
            if (!kept && before !== undefined) this.#onlyTyped = false;
            if (this.#waiting !== undefined) this.#plan(LEAST);
        };
    }

    /** The page may not be seen again. */
    now(): void {
        if (!this.unkept) return;
        this.#cancel();
        void this.keep();
    }

    /** The machine is gone, and its work with it. */
    reset(): void {
        this.#cancel();
        this.#waiting = undefined;
        this.#kept = Number.NEGATIVE_INFINITY;
    }

    /** Also what is about to be kept, if the machine is not busy. */
    #cancel(): void {
        clearTimeout(this.#timer);
        this.#timer = undefined;
    }

    #plan(milliseconds: number): void {
        this.#cancel();
        this.#timer = setTimeout(() => void this.#due(), Math.max(0, milliseconds));
    }

    /** A command that computes is no server: a point would take its processor, and have half of its work. */
    async #due(): Promise<void> {
        const timer = this.#timer;
        const since = this.#waiting ?? Number.NEGATIVE_INFINITY;
        const busy = this.#running && performance.now() < since + MOST && (await this.busy().catch(() => false));
        if (timer !== this.#timer) return; // something has happened meanwhile
        if (busy) this.#plan(PAUSE);
        else void this.keep();
    }
}
