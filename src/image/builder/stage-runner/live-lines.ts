/** Progress below a command's ordinary output: redrawn in place on a terminal, and printed now and then elsewhere. */

/** Milliseconds between two updates on a terminal. */
const REDRAW = 200;
/** Milliseconds between two updates in a log, which only has to show that the build is alive. */
const HEARTBEAT = 60_000;

export class LiveLines {
    readonly isLive: boolean;
    readonly #timer: NodeJS.Timeout;
    #drawn = 0;

    /** `lines` gives the progress as it is now. */
    constructor(
        private readonly out: NodeJS.WriteStream,
        private readonly lines: () => readonly string[],
    ) {
        this.isLive = out.isTTY === true;
        this.#timer = this.isLive
            ? setInterval(() => this.#draw(""), REDRAW)
            : setInterval(() => lines().forEach(line => out.write(`${line}\n`)), HEARTBEAT);
        this.#timer.unref();
    }

    /** Prints text that stays, above the progress. */
    say(text: string): void {
        if (this.isLive) this.#draw(`${text}\n`);
        else this.out.write(`${text}\n`);
    }

    end(): void {
        clearInterval(this.#timer);
        if (this.#drawn > 0) this.out.write(this.#erase());
    }

    #erase(): string {
        const drawn = this.#drawn;
        this.#drawn = 0;
        return drawn > 0 ? `\x1b[${drawn}A\x1b[J` : "";
    }

    /** In one write, or the terminal flickers. A line that wrapped would not be erased completely. */
    #draw(above: string): void {
        const lines = this.lines().map(line => `${line.slice(0, (this.out.columns || 80) - 1)}\n`);
        const text = this.#erase() + above + lines.join("");
        this.#drawn = lines.length;
        if (text !== "") this.out.write(text);
    }
}
