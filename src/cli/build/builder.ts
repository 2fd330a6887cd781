/** Builds for the commands, in other processes, since stages keep the event loop busy. */
import { join } from "node:path";
import { linkPrebuilt } from "../../authoring/prebuilt/prebuild-lessons";
import { currentImage, type BuiltImage } from "../../image/store/current-image";
import { root } from "../../shared/node/project";
import { isBuilt, type BuildRequest } from "../../image/builder/pipeline";
import { requireTools } from "../../image/builder/stage-runner/host-packages";
import { createReporter, type Reporter } from "../../image/builder/stage-runner/reporter";
import { sharesCheckpoint } from "../../course/format/cluster-setup/on-cluster";
import { isFixed } from "./fixed-image";
import { runJob, type Job } from "./jobs";
import { ownLessons } from "./own-lessons";
import { Worker } from "./worker";
import { planOciImages, type OciRequest } from "./oci-images";

const WORKER = [
    process.execPath,
    ...["--import", "tsx", "--disable-warning=ExperimentalWarning"],
    join(root, "src/cli/build/worker-main.ts"),
];

/** Milliseconds after its last job at which a worker exits. That returns its memory, much of which is WebAssembly's. */
const IDLE = 10_000;

export interface Building {
    report: Reporter;
    /** At low priority, and in another process than the jobs that somebody waits for. */
    background?: boolean;
}

export class Builder {
    readonly #foreground = new Worker(WORKER, IDLE);
    readonly #background = new Worker(WORKER, IDLE);
    #hasTools = false;

    /** Builds what the cache lacks, and makes the result the current image. */
    async image(request: BuildRequest, building: Building): Promise<BuiltImage> {
        const { report, background = false } = building;
        const job: Job = { kind: "image", request, background };
        if (await isBuilt(request)) await runJob(job, report, new AbortController().signal);
        else {
            if (!this.#hasTools) requireTools();
            this.#hasTools = true;
            await this.#workerFor(job).run(job, report);
        }
        return currentImage();
    }

    /** Builds the archives that the cache lacks. The sandbox's comes first. */
    async ociImages(request: OciRequest, { report }: Building): Promise<{ ref: string; file: string }[]> {
        const planned = await planOciImages({ report, signal: new AbortController().signal }, request);
        if (request.force || planned.some(({ stage }) => !stage.isBuilt()))
            await this.#foreground.run({ kind: "oci", request, background: false }, report);
        return planned.map(({ ref, stage }) => ({ ref, file: join(stage.folder, "image.tar") }));
    }

    /**
     * Prebuilds the checkpoints that the current image lacks: of these lessons, or of all in Drydock's own course. For a
     * cluster's, the image first gets the bare base.
     */
    async checkpoints(ids: readonly string[] | "all", building: Building): Promise<void> {
        const { report, background = false } = building;
        const lessons = (await ownLessons()).filter(({ id }) => ids === "all" || ids.includes(id));
        const image = await currentImage();
        let lacking = await linkPrebuilt(image, lessons);
        if (lacking.some(sharesCheckpoint) && !image.manifest.bareBase && (await canAddPacks(image))) {
            await this.image({ packs: [], onlyAdd: true, bareBase: true }, building);
            lacking = await linkPrebuilt(await currentImage(), lessons);
        }
        const job: Job = { kind: "checkpoints", lessons: lacking.map(({ id }) => id), background };
        if (lacking.length > 0) await this.#workerFor(job).run(job, report);
    }

    async close(): Promise<void> {
        await Promise.all([this.#foreground, this.#background].map(worker => worker.close()));
    }

    #workerFor(job: Job): Worker {
        return job.background ? this.#background : this.#foreground;
    }
}

/** Shows the stages of `work` on the terminal. A builder is made for it and closed. */
export async function withBuilder<T>(work: (builder: Builder, building: Building) => Promise<T>): Promise<T> {
    const builder = new Builder();
    const report = createReporter(process.stderr);
    try {
        return await work(builder, { report });
    } finally {
        report.end();
        await builder.close();
    }
}

/**
 * Whether packs can be added to the current image here. They cannot to one that was copied from elsewhere, or built
 * from other sources.
 */
export const canAddPacks = async (image: BuiltImage): Promise<boolean> =>
    image.manifest.packs !== undefined &&
    !(await isFixed(image)) &&
    (await isBuilt({ packs: [], onlyAdd: true }).catch(() => false)); // outdated, or no build tools
