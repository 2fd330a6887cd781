import type { Lesson } from "../lesson";
import { courseOf } from "../lesson-address";
import { clusterPlaygrounds } from "../playground/playground";
import { setupOf } from "./cluster";
import { kindOf } from "./registry";
import { sharesCheckpoint } from "./on-cluster";

type Starting = Pick<Lesson, "id" | "cluster" | "ahead" | "requires">;

const clusterOf = ({ cluster, requires }: Starting): string =>
    JSON.stringify([setupOf(cluster!, requires.images).scene.run, requires.memory]);

/**
 * The id of the lesson under which the site lists this one's prebuilt checkpoint. A site has none for other courses, but
 * a lesson of theirs can start from that of the playground with the same cluster.
 */
export function checkpointOwner(lesson: Starting): string | undefined {
    if (courseOf(lesson.id) === undefined) return lesson.id;
    if (!sharesCheckpoint(lesson)) return undefined;
    return clusterPlaygrounds.find(playground => clusterOf(playground) === clusterOf(lesson))?.id;
}

/**
 * The name of the lesson's prebuilt checkpoint without its hash, which changes from one version of a site to the next.
 * undefined if it has none.
 */
export function checkpointStem(lesson: Starting): string | undefined {
    if (checkpointOwner(lesson) === undefined) return undefined;
    if (sharesCheckpoint(lesson)) return `cluster-${kindOf(lesson.cluster!)}`;
    return lesson.ahead ? lesson.id.replace("/", "-") : undefined;
}
