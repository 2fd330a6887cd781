/** What a build worker does, and the messages between it and its parent: one line of JSON each. */
import { readdir } from "node:fs/promises";
import { linkPrebuilt, prepareLessons } from "../../authoring/prebuilt/prebuild-lessons";
import { stagesFolder } from "../../shared/node/cache";
import { currentImage, type BuiltImage } from "../../image/store/current-image";
import { buildImage, whileImageStays, type BuildRequest } from "../../image/builder/pipeline";
import type { Reporter } from "../../image/builder/stage-runner/reporter";
import { ownLessons } from "./own-lessons";
import { planOciImages, type OciRequest } from "./oci-images";
import { tidy } from "../../image/builder/stage-runner/prune";

export type Job = (
    | { kind: "image"; request: BuildRequest }
    | { kind: "checkpoints"; lessons: readonly string[] }
    | { kind: "oci"; request: OciRequest }
) & {
    /** Lowers the worker's priority, for good. */
    background: boolean;
};

export interface ToWorker {
    id: number;
    job: Job;
}

export type JobEvent =
    | { kind: "begin"; stage: string }
    | { kind: "progress"; stage: string; text: string }
    | { kind: "finish"; stage: string; how: "built" | "cached" | "failed" }
    | { kind: "note"; text: string }
    | { kind: "done" }
    | { kind: "error"; code: string; message: string; advice: string; cause?: string };

export type FromWorker = JobEvent & { id: number };

/** Parsing the lessons takes seconds, which the first image and its packs are spared. */
async function linkCheckpoints(image: BuiltImage): Promise<void> {
    const hasAny = (await readdir(stagesFolder())).some(name => name.startsWith("lesson-"));
    if (hasAny) await linkPrebuilt(image, await ownLessons());
}

export async function runJob(job: Job, report: Reporter, signal: AbortSignal): Promise<void> {
    if (job.kind === "oci") {
        for (const { stage } of await planOciImages({ report, signal }, job.request)) await stage.make();
        return tidy();
    }
    if (job.kind === "image") await buildImage({ ...job.request, report, signal, complete: linkCheckpoints });
    else {
        const chosen = (await ownLessons()).filter(({ id }) => job.lessons.includes(id));
        await prepareLessons(await currentImage(), chosen, { report, signal, atOnce: job.background ? 1 : 2 });
        // a pack may have been built meanwhile, which makes another image current
        await whileImageStays(signal, async () => linkPrebuilt(await currentImage(), chosen));
    }
}
