/** A server's builds in its terminal: one line for each while it runs, and one when it is done. */
import { format } from "node:util";
import { aboutTime, timeLeft } from "../../shared/text/estimate";
import { LiveLines } from "../../image/builder/stage-runner/live-lines";
import { seconds } from "../../image/builder/stage-runner/reporter";
import { WatchedBuild } from "./watched-build";

export interface ShownBuild {
    /** Completes "Building …". */
    title: string;
    /** The estimate for all of it. */
    seconds: number;
    /** A better estimate than counting that one down. */
    secondsLeft?(build: WatchedBuild): number;
    /** Called once, when it turns out that the cache does not have everything. */
    working?(): void;
}

export class BuildView {
    readonly #builds = new Map<WatchedBuild, ShownBuild>();
    readonly #lines: LiveLines;
    readonly #console = { log: console.log, error: console.error };

    constructor(out: NodeJS.WriteStream = process.stderr) {
        this.#lines = new LiveLines(out, () =>
            [...this.#builds].filter(([build]) => build.hasBegun).map(([build, shown]) => lineOf(build, shown)),
        );
        if (!this.#lines.isLive) return;
        // the next redraw would erase what the server prints meanwhile
        console.error = (...parts: unknown[]) => this.say(format(...parts));
        if (process.stdout.isTTY) console.log = console.error;
    }

    say(text: string): void {
        this.#lines.say(text);
    }

    /** Settles as `work` does. Work that finds everything in the cache prints nothing. */
    async watch(shown: ShownBuild, work: (build: WatchedBuild) => Promise<unknown>): Promise<void> {
        let isWorking = false;
        const build: WatchedBuild = new WatchedBuild(shown.seconds, {
            note: text => this.say(text),
            working: () => {
                if (isWorking) return;
                isWorking = true;
                const time = aboutTime(shown.secondsLeft?.(build) ?? shown.seconds);
                if (!this.#lines.isLive) this.say(`  Building ${shown.title}, ${time} ...`);
                shown.working?.();
            },
        });
        this.#builds.set(build, shown);
        try {
            await work(build);
        } finally {
            this.#builds.delete(build);
        }
        if (isWorking) this.say(`  ✓ Built ${shown.title} in ${seconds(Date.now() - build.started)}`);
    }

    close(): void {
        this.#lines.end();
        if (this.#lines.isLive) Object.assign(console, this.#console);
    }
}

function lineOf(build: WatchedBuild, shown: ShownBuild): string {
    return `  ▸ ${shown.title}, ${timeLeft(shown.secondsLeft?.(build) ?? build.secondsLeft)} · ${build.words}`;
}
