/** Builds the VM image, or brings it up to date, while the page is served already. */
import { deferred } from "../../shared/async/deferred";
import type { PackStatus } from "../../shared/domain/pack-status";
import { coreProgress, isCoreStage, type CoreProgress } from "../../image/builder/progress/core-steps";
import { runningStages, type RunningStage } from "../../image/builder/progress/running-stages";
import type { BuildView, ShownBuild } from "./build-view";
import type { Builder } from "./builder";
import { briefCauseOf, causeOf } from "./failures";
import type { WatchedBuild } from "./watched-build";

type State =
    | { kind: "starting" }
    | { kind: "building"; build: WatchedBuild }
    | { kind: "failed"; cause: string }
    | { kind: "ready" }
    | { kind: "stopped" };

export class CoreBuild {
    #state: State = { kind: "starting" };
    #progress = coreProgress([]);
    readonly #ready = deferred<void>();
    readonly #known = deferred<void>();

    /** Starts at once. */
    constructor(
        private readonly builder: Pick<Builder, "image">,
        private readonly view: BuildView,
    ) {
        void this.#run();
    }

    get state(): State["kind"] {
        return this.#state.kind;
    }

    /** Resolves when the image is there. A failed build leaves it pending, since it can be tried again. */
    get ready(): Promise<void> {
        return this.#ready.promise;
    }

    /** Resolves when the image is there, or it is clear that it takes time. */
    get known(): Promise<void> {
        return this.#known.promise;
    }

    async status(): Promise<PackStatus> {
        const ofAll = await runningStages(); // this build may be waiting for another process
        const state = this.#state;
        if (state.kind === "ready") return { state: "built" };
        if (state.kind === "failed") return { state: "failed", cause: state.cause };
        const build = state.kind === "building" ? state.build : undefined;
        const own = build?.running ?? [];
        const others = ofAll.filter(({ name }) => !own.some(stage => stage.name === name));
        const { steps, seconds } = this.#follow([...own, ...others]);
        const progress = steps.find(step => step.state === "now")?.words ?? build?.words ?? "Starting";
        return { state: "building", progress, seconds, steps };
    }

    /** Starts again if the build has failed. */
    retry(): void {
        if (this.#state.kind === "failed") void this.#run();
    }

    /** Starts nothing more, and takes the end of the running build for no failure. */
    stop(): void {
        if (this.#state.kind !== "ready") this.#state = { kind: "stopped" };
    }

    /** Between two stages none is running, and the last progress stands. */
    #follow(running: readonly RunningStage[]): CoreProgress {
        if (running.some(isCoreStage)) this.#progress = coreProgress(running);
        return this.#progress;
    }

    async #run(): Promise<void> {
        this.#state = { kind: "starting" };
        this.#progress = coreProgress([]);
        try {
            await this.#build();
        } catch (thrown) {
            if (this.state === "stopped") return;
            this.#state = { kind: "failed", cause: briefCauseOf(thrown) };
            this.view.say(`  ✗ Could not build the VM image: ${causeOf(thrown)}`);
            this.view.say(`  Correct that, then choose "Try again" in the page, or stop with Ctrl-C and start again.`);
        } finally {
            this.#known.resolve();
        }
    }

    async #build(): Promise<void> {
        const shown: ShownBuild = {
            title: "the VM image",
            seconds: this.#progress.seconds,
            secondsLeft: build => this.#follow(build.running).seconds,
            working: this.#known.resolve,
        };
        await this.view.watch(shown, build => {
            this.#state = { kind: "building", build };
            // at low priority, so that the page is built first although both start together
            return this.builder.image({ packs: [], anyBase: true }, { report: build, background: true });
        });
        this.#state = { kind: "ready" };
        this.#ready.resolve();
    }
}
