/** What is ready, what any process is building, and what the rest costs. It changes nothing in the cache. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { preparedName } from "../../authoring/prebuilt/name";
import { currentImage } from "../../image/store/current-image";
import { originOf } from "../../image/store/image-origin";
import { CORE, packs } from "../../image/builder/packs/list";
import { coreProgress } from "../../image/builder/progress/core-steps";
import { runningStages, stageSecondsLeft } from "../../image/builder/progress/running-stages";
import { stageWords } from "../../image/builder/stage-runner/stage-words";
import { LARGE_KINDS, type LargeKind } from "../../course/format/cluster-setup/registry";
import { preparedPath } from "../../machine/machine";
import { canAddPacks } from "./builder";
import {
    backgroundPacks,
    checkpointSeconds,
    isDataSystem,
    packsSeconds,
    speedUpSeconds,
    setupStageSeconds,
} from "./costs";
import { isFixed, missingPacks, packsIn } from "./fixed-image";
import { hasLargeCheckpoint, usesLargeCheckpoint } from "./large-checkpoints";
import { ownLessons } from "./own-lessons";
import { configuredSite } from "./site-image";

export interface Part<Name extends string = string> {
    name: Name;
    built: boolean;
    /** Whether `start` builds it without being asked. */
    background: boolean;
    /** Estimated, with the packs that it needs; 0 if it is built. */
    seconds: number;
}

/** The output of `status --json`. */
export interface BuildStatus {
    image: {
        /** "outdated": it was built from other sources, and `start` builds it again. */
        state: "ready" | "outdated" | "missing";
        id?: string;
        /** The site that `image use` took it from. */
        origin?: string;
        seconds: number;
    };
    /** False after `image use`, and with a `site`. */
    canBuild: boolean;
    /** The site whose image `start` takes. */
    site?: string;
    building: { stage: string; description: string; elapsedSeconds: number; secondsLeft?: number }[];
    packs: Part[];
    /** Of all lessons but those on the large clusters. */
    lessonCheckpoints: { built: number; total: number; seconds: number };
    clusters: Part<LargeKind>[];
}

export async function buildStatus(): Promise<BuildStatus> {
    const found = await currentImage().catch(() => undefined); // a build replaces a missing or damaged one
    const site = configuredSite()?.name;
    const fixed = found !== undefined && (await isFixed(found));
    const canBuild = !fixed && site === undefined;
    const image = found && (fixed || (await canAddPacks(found))) ? found : undefined;
    const [running, lessons] = await Promise.all([runningStages(), ownLessons()]);
    const built = image ? packsIn(image) : [];
    const background = backgroundPacks(lessons);
    const names = new Set(lessons.flatMap(lesson => (usesLargeCheckpoint(lesson) ? [] : (preparedName(lesson) ?? []))));
    const prebuilt = [...names].filter(name => image && existsSync(join(image.folder, preparedPath(name)))).length;
    return {
        image: {
            state: image ? "ready" : found ? "outdated" : "missing",
            id: found?.id,
            origin: found && (await originOf(found.folder)),
            seconds: image ? 0 : coreProgress(running).seconds,
        },
        canBuild,
        site,
        building: running.map(stage => ({
            stage: stage.name,
            description: stageWords(stage.name),
            elapsedSeconds: Math.max(0, Math.round((Date.now() - stage.started) / 1000)),
            secondsLeft: stageSecondsLeft(stage, Date.now(), setupStageSeconds(stage.name)),
        })),
        packs: packs
            .filter(({ name }) => name !== CORE)
            .map(({ name }) => {
                const has = image !== undefined && missingPacks(image, [name]).length === 0;
                const seconds = has ? 0 : packsSeconds([name], built);
                return { name, built: has, background: background.includes(name), seconds };
            }),
        lessonCheckpoints: {
            built: prebuilt,
            total: names.size,
            seconds: prebuilt < names.size ? speedUpSeconds(image) : 0,
        },
        clusters: LARGE_KINDS.map(name => {
            const has = image !== undefined && hasLargeCheckpoint(name, image);
            const seconds = has ? 0 : checkpointSeconds(name, image);
            return { name, built: has, background: !isDataSystem(name), seconds };
        }),
    };
}
