/** The packs and the large clusters' checkpoints that a server builds: when a student asks, and in the background. */
import { aboutTime } from "../../shared/text/estimate";
import { checkpointPack, type PackStatus } from "../../shared/domain/pack-status";
import { currentImage, type BuiltImage } from "../../image/store/current-image";
import { packs } from "../../image/builder/packs/list";
import { packsOfLesson } from "../../authoring/lesson-packs";
import { CLUSTERS, LARGE_KINDS, type LargeKind } from "../../course/format/cluster-setup/registry";
import type { ServedPacks } from "../../hosting/server/pack-routes";
import type { BuildView } from "./build-view";
import type { Builder } from "./builder";
import { checkpointSeconds, isDataSystem, packsSeconds, speedUpSeconds } from "./costs";
import { causeOf } from "./failures";
import { missingPacks, packsIn } from "./fixed-image";
import { buildLargeCheckpoint, hasLargeCheckpoint, usesLargeCheckpoint } from "./large-checkpoints";
import { PackQueue, type PackWork } from "./pack-queue";
import type { WatchedBuild } from "./watched-build";
import type { Lesson } from "../../course/format/lesson";

export interface BackgroundWork {
    packs: readonly string[];
    /** Those whose checkpoints are prebuilt. */
    lessons: readonly Lesson[];
}

const kindOfCheckpoint = (name: string): LargeKind | undefined =>
    LARGE_KINDS.find(kind => checkpointPack(kind) === name);

export const isServedPack = (name: string): boolean =>
    kindOfCheckpoint(name) !== undefined || packs.some(pack => pack.name === name);

function titleOf(name: string): string {
    const kind = kindOfCheckpoint(name);
    return kind ? `the ${CLUSTERS[kind].title} cluster` : `the pack ${name}`;
}

function isIn(image: BuiltImage, name: string): boolean {
    const kind = kindOfCheckpoint(name);
    return kind ? hasLargeCheckpoint(kind, image) : missingPacks(image, [name]).length === 0;
}

function secondsOf(name: string, image: BuiltImage): number {
    const kind = kindOfCheckpoint(name);
    return kind ? checkpointSeconds(kind, image) : packsSeconds([name], packsIn(image));
}

/** There must be a current image by the first call. */
export class PackBuilds implements ServedPacks {
    readonly #running = new Map<string, WatchedBuild>();
    readonly #packs: PackQueue;
    /** A queue of its own, so that no pack waits behind a checkpoint. */
    readonly #checkpoints: PackQueue;
    #isStopped = false;

    constructor(
        private readonly builder: Pick<Builder, "image" | "checkpoints">,
        private readonly view: BuildView,
    ) {
        const work: PackWork = {
            build: (name, isRequested) => this.#build(name, isRequested),
            failed: (name, cause) => view.say(`  ✗ Could not build ${titleOf(name)}: ${cause}`),
        };
        this.#packs = new PackQueue(work);
        this.#checkpoints = new PackQueue(work);
    }

    async status(name: string): Promise<PackStatus | undefined> {
        if (!isServedPack(name)) return undefined;
        const image = await currentImage();
        if (isIn(image, name)) return { state: "built" };
        const queue = this.#queueOf(name);
        const left = (one: string): number => this.#running.get(one)?.secondsLeft ?? secondsOf(one, image);
        const status = queue.status(name) ?? { state: "idle" as const };
        if (status.state === "building")
            return { ...status, progress: this.#running.get(name)?.words ?? "Starting", seconds: left(name) };
        const seconds = [...queue.ahead(name), name].reduce((all, one) => all + left(one), 0);
        if (status.state === "queued") return { ...status, seconds };
        return { ...status, seconds, confirm: isDataSystem(kindOfCheckpoint(name) ?? "") };
    }

    async want(name: string): Promise<void> {
        if (!isIn(await currentImage(), name)) this.#queueOf(name).want(name);
    }

    /**
     * In the order in which a student needs them: the packs, a base with their layers, the lessons' checkpoints, and then
     * Kubernetes, if it is among the packs.
     */
    async inBackground({ packs: names, lessons }: BackgroundWork): Promise<void> {
        const image = await currentImage();
        const lacking = missingPacks(image, names).filter(name => name !== "kubernetes");
        const last = names.includes("kubernetes") ? [checkpointPack("kubernetes")] : [];
        const seconds =
            (lacking.length > 0 ? packsSeconds(lacking, packsIn(image)) + speedUpSeconds(image) : 0) +
            last.reduce((all, name) => all + (isIn(image, name) ? 0 : secondsOf(name, image)), 0);
        if (seconds > 0)
            this.view.say(
                `  The VM is ready. What later lessons need is built in the background: ${aboutTime(seconds)}.\n` +
                    "  `npm run drydock -- status` lists it.",
            );

        await this.#packs.start(lacking);
        await this.#speedUp(lessons);
        for (const name of last) await this.want(name);
    }

    stop(): void {
        this.#isStopped = true;
        this.#packs.stop();
        this.#checkpoints.stop();
    }

    #queueOf(name: string): PackQueue {
        return kindOfCheckpoint(name) ? this.#checkpoints : this.#packs;
    }

    async #build(name: string, isRequested: boolean): Promise<void> {
        const image = await currentImage();
        if (isIn(image, name)) return; // along with another that needs it
        const kind = kindOfCheckpoint(name);
        const seconds = secondsOf(name, image);
        try {
            await this.view.watch({ title: titleOf(name), seconds }, report => {
                this.#running.set(name, report);
                // a cluster keeps a core busy for up to an hour, which a student's VM needs more
                if (kind) return buildLargeCheckpoint(kind, this.builder, currentImage, { report, background: true });
                if (isRequested) return this.builder.image({ packs: [name], onlyAdd: true }, { report });
                return this.builder.image({ packs: [name], anyBase: true }, { report, background: true });
            });
        } finally {
            this.#running.delete(name);
        }
    }

    async #speedUp(lessons: readonly Lesson[]): Promise<void> {
        if (this.#isStopped) return;
        try {
            const shown = { title: "the lessons' checkpoints", seconds: speedUpSeconds(await currentImage()) };
            await this.view.watch(shown, async report => {
                const image = await this.builder.image({ packs: [] }, { report, background: true });
                const quick = lessons
                    .filter(lesson => !usesLargeCheckpoint(lesson))
                    .filter(lesson => missingPacks(image, packsOfLesson(lesson)).length === 0)
                    .map(({ id }) => id);
                if (!this.#isStopped && quick.length > 0)
                    await this.builder.checkpoints(quick, { report, background: true });
            });
        } catch (thrown) {
            if (!this.#isStopped) this.view.say(`  ✗ Pulls and lesson setups stay slower: ${causeOf(thrown)}`);
        }
    }
}
