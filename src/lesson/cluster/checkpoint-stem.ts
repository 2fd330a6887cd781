import type { Lesson } from "../lesson";
import { courseOf } from "../lesson-address";
import { kindOf } from "./kinds";
import { sharesCheckpoint } from "./on-cluster";

/**
 * The name of the lesson's prebuilt checkpoint without its hash, which changes from one version of a site to the next.
 * undefined if it has none, as no lesson of another course does.
 */
export function checkpointStem(lesson: Pick<Lesson, "id" | "cluster" | "ahead">): string | undefined {
    if (courseOf(lesson.id) !== undefined) return undefined;
    if (sharesCheckpoint(lesson)) return `cluster-${kindOf(lesson.cluster!)}`;
    return lesson.ahead ? lesson.id.replace("/", "-") : undefined;
}
