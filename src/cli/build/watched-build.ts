/** One build of a server, as those who wait for it see it: what it does now, in words, and how long it still takes. */
import type { RunningStage } from "../../image/builder/progress/running-stages";
import type { Reporter, StageReport } from "../../image/builder/stage-runner/reporter";
import { stageWords, withCount } from "../../image/builder/stage-runner/stage-words";

export interface BuildListener {
    /** The cache does not have everything: a stage has begun, or the builder has something to say. */
    working(): void;
    note(text: string): void;
}

export class WatchedBuild implements Reporter {
    readonly started = Date.now();
    readonly #running = new Set<RunningStage>();
    #hasBegun = false;
    /** For the time between two stages. */
    #latest = "Starting";

    /** `seconds`: the estimate for all of it. */
    constructor(
        private readonly seconds: number,
        private readonly listener: BuildListener,
    ) {}

    /** Whether a stage has begun. */
    get hasBegun(): boolean {
        return this.#hasBegun;
    }

    /** The oldest first. */
    get running(): RunningStage[] {
        return [...this.#running];
    }

    get words(): string {
        const [stage] = this.#running;
        return stage ? withCount(stageWords(stage.name), stage.progress) : this.#latest;
    }

    /** 0: it takes longer than usual. */
    get secondsLeft(): number {
        return Math.max(0, Math.round(this.seconds - (Date.now() - this.started) / 1000));
    }

    begin(name: string): StageReport {
        const stage: RunningStage = { name, started: Date.now() };
        this.#running.add(stage);
        this.#latest = stageWords(name);
        this.#hasBegun = true;
        this.listener.working();
        const end = (): void => void this.#running.delete(stage);
        return { progress: text => void (stage.progress = text), done: end, failed: end };
    }

    note(text: string): void {
        // these say what the build waits for; later notes are details for the terminal
        if (!this.#hasBegun) this.#latest = text.trim();
        this.listener.working();
        this.listener.note(text);
    }

    end(): void {
        this.#running.clear();
    }
}
