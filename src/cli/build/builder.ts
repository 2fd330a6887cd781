/** Builds for the commands. Only the process that builds stages is root: the server and everything else are not. */
import { join } from "node:path";
import { linkPrebuilt } from "../../authoring/prebuilt/prebuild-lessons";
import { asRoot } from "../../shared/node/as-root";
import { currentImage, type BuiltImage } from "../../image/store/current-image";
import { installDebianPackages } from "../../shared/node/debian-packages";
import { root } from "../../shared/node/project";
import { isBuilt, type BuildRequest } from "../../image/builder/pipeline";
import { imageHostPackages } from "../../image/builder/stage-runner/host-packages";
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

export interface Building {
    report: Reporter;
    /** At low priority. */
    background?: boolean;
}

export class Builder {
    /** Stays for later jobs, so that sudo asks once. */
    readonly #privileged = new Worker(() => asRoot(WORKER));
    readonly #plain = new Worker(() => WORKER);

    /** Builds what the cache lacks, and makes the result the current image. */
    async image(request: BuildRequest, { report, background = false }: Building): Promise<BuiltImage> {
        const job: Job = { kind: "image", request, background };
        if (await isBuilt(request)) await runJob(job, report, new AbortController().signal);
        else await this.#asRoot(job, report);
        return currentImage();
    }

    /** Builds the archives that the cache lacks. The sandbox's comes first. */
    async ociImages(request: OciRequest, { report }: Building): Promise<{ ref: string; file: string }[]> {
        const planned = await planOciImages({ report, signal: new AbortController().signal }, request);
        if (request.force || planned.some(({ stage }) => !stage.isBuilt()))
            await this.#asRoot({ kind: "oci", request, background: false }, report);
        return planned.map(({ ref, stage }) => ({ ref, file: join(stage.folder, "image.tar") }));
    }

    /**
     * Prebuilds the checkpoints that the current image lacks: of these lessons, or of all in Drydock's own course. If a
     * cluster is among them, it adds the bare base first, as a student's request would.
     */
    async checkpoints(ids: readonly string[] | "all", building: Building): Promise<void> {
        const { report, background = false } = building;
        const lessons = (await ownLessons()).filter(({ id }) => ids === "all" || ids.includes(id));
        const image = await currentImage();
        const lacking = await linkPrebuilt(image, lessons);
        if (lacking.some(sharesCheckpoint) && !image.manifest.bareBase && (await canAddPacks(image)))
            await this.image({ packs: [], onlyAdd: true, bareBase: true }, building);
        if (lacking.length > 0)
            await this.#plain.run({ kind: "checkpoints", lessons: lacking.map(({ id }) => id), background }, report);
    }

    async close(): Promise<void> {
        await Promise.all([this.#privileged.close(), this.#plain.close()]);
    }

    async #asRoot(job: Job, report: Reporter): Promise<void> {
        if (!this.#privileged.isRunning) {
            installDebianPackages(await imageHostPackages());
            if (process.getuid?.() !== 0)
                report.note("The build needs root; sudo may ask for a password in the terminal.");
        }
        await this.#privileged.run(job, report);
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
