/** What `start` builds by itself, what it builds only when asked, and how long each takes. */
import { packsOfLesson } from "../../authoring/lesson-packs";
import type { BuiltImage } from "../../host/current-image";
import { CORE, GENERAL_PACKS, withNeeds } from "../../image-builder/packs/list";
import { BUILD_SECONDS, packSeconds } from "../../image-builder/progress/build-times";
import { isLargeKind, kindOf, type LargeKind } from "../../lesson/cluster/kinds";
import type { Lesson } from "../../lesson/lesson";
import { clusterPlaygrounds } from "../../lesson/playground";
import { packsIn } from "./fixed-image";

/** Kafka, Cassandra, HDFS and Spark: together their checkpoints take hours. */
export const isDataSystem = (name: string): boolean => isLargeKind(name) && name !== "kubernetes";

/** In the order of the lessons. */
export function backgroundPacks(lessons: readonly Lesson[]): string[] {
    const wanted = lessons.filter(({ cluster }) => !cluster || !isDataSystem(kindOf(cluster)));
    return [...new Set([...wanted.flatMap(packsOfLesson), ...GENERAL_PACKS])];
}

/** For these packs and those that they need, without the `built` ones. */
export const packsSeconds = (names: readonly string[], built: readonly string[]): number =>
    withNeeds(names)
        .filter(name => name !== CORE && !built.includes(name))
        .reduce((all, name) => all + packSeconds(name), 0);

const { stages, clusters, clusterRehearsal } = BUILD_SECONDS;
const baseSeconds = ["disk", "chunks", "snapshot"].reduce((all, name) => all + stages[name]!, 0);
const bareBaseSeconds = (image: BuiltImage | undefined): number => (image?.manifest.bareBase ? 0 : baseSeconds);

/** With the packs and the bare base that it needs, as far as `image` lacks them. */
export function checkpointSeconds(kind: LargeKind, image: BuiltImage | undefined): number {
    const playground = clusterPlaygrounds.find(({ cluster }) => kindOf(cluster!) === kind)!;
    const packs = packsSeconds(packsOfLesson(playground), image ? packsIn(image) : []);
    return packs + bareBaseSeconds(image) + clusters[kind] + clusterRehearsal;
}

/** For a base with the layers of large images, its precompiled code, and Swarm, the longest of the other checkpoints. */
export const speedUpSeconds = (image: BuiltImage | undefined): number =>
    baseSeconds + stages.rehearsal! + bareBaseSeconds(image) + clusters.swarm + clusterRehearsal;
