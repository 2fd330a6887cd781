/** What `start` builds by itself, what it builds only when asked, and how long each takes. */
import { packsOfLesson } from "../../authoring/lesson-packs";
import type { BuiltImage } from "../../image/store/current-image";
import { CONDA, CORE, GENERAL_PACKS, withNeeds } from "../../image/builder/packs/list";
import { BUILD_SECONDS, packSeconds } from "../../image/builder/progress/build-times";
import { CLUSTERS, isLargeKind, kindOf, type LargeKind } from "../../course/format/cluster-setup/registry";
import type { Lesson } from "../../course/format/lesson";
import { clusterPlaygrounds } from "../../course/format/playground/playground";
import { packsIn } from "./fixed-image";

/** These are built only on request: together their checkpoints take hours. */
export const isDataSystem = (name: string): boolean => isLargeKind(name) && CLUSTERS[name].builtOnRequest === true;

/** In the order of the lessons. */
export function backgroundPacks(lessons: readonly Lesson[]): string[] {
    // these need further tools on the host
    const wanted = lessons.map(packsOfLesson).filter(packs => !packs.some(one => one === CONDA || isDataSystem(one)));
    return [...new Set([...wanted.flat(), ...GENERAL_PACKS])];
}

/** For these packs and those that they need, without the `built` ones. */
export const packsSeconds = (names: readonly string[], built: readonly string[]): number =>
    withNeeds(names)
        .filter(name => name !== CORE && !built.includes(name))
        .reduce((all, name) => all + packSeconds(name), 0);

const { first, stages } = BUILD_SECONDS;
const baseSeconds = stages.disk! + first.snapshot! + stages["compressed-base"]!;

const modulesSeconds = stages["linked-system"]! + stages["linked-python"]! + stages["linked-node"]!;

const bareBaseSeconds = (image: BuiltImage | undefined): number => (image?.manifest.bareBase ? 0 : baseSeconds);

/** undefined: the stage is not a cluster's setup. */
export const setupStageSeconds = (stage: string): number | undefined =>
    Object.entries(CLUSTERS).find(([kind]) => stage === `lesson-cluster-${kind}`)?.[1].setupSeconds;

/** With the packs and the bare base that it needs, as far as `image` lacks them. */
export function checkpointSeconds(kind: LargeKind, image: BuiltImage | undefined): number {
    const playground = clusterPlaygrounds.find(({ cluster }) => kindOf(cluster!) === kind)!;
    const packs = packsSeconds(packsOfLesson(playground), image ? packsIn(image) : []);
    return packs + bareBaseSeconds(image) + CLUSTERS[kind].setupSeconds;
}

/** For a base with the layers of large images, the linked modules, and Swarm, the longest of the other checkpoints. */
export const speedUpSeconds = (image: BuiltImage | undefined): number =>
    baseSeconds + stages.prefetch! + modulesSeconds + bareBaseSeconds(image) + CLUSTERS.swarm.setupSeconds;
