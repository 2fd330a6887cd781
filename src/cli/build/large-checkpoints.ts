/** The prebuilt checkpoints of large clusters, which lessons share with a playground. One can take over an hour. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { packsOfLesson } from "../../authoring/lesson-packs";
import { preparedName } from "../../authoring/prebuilt/name";
import { DrydockError } from "../../shared/errors";
import type { BuiltImage } from "../../image/store/current-image";
import { kindOf, LARGE_KINDS, type LargeKind } from "../../course/format/cluster-setup/registry";
import type { Lesson } from "../../course/format/lesson";
import { clusterPlaygrounds } from "../../course/format/playground/playground";
import { preparedPath } from "../../machine/machine";
import type { Builder, Building } from "./builder";

const playgroundWith = (kind: LargeKind): Lesson => clusterPlaygrounds.find(one => kindOf(one.cluster!) === kind)!;
const nameOf = (kind: LargeKind): string => preparedName(playgroundWith(kind))!;

export const packsOfCluster = (kind: LargeKind): string[] => packsOfLesson(playgroundWith(kind));

export const usesLargeCheckpoint = (lesson: Lesson): boolean =>
    LARGE_KINDS.some(kind => nameOf(kind) === preparedName(lesson));

export const hasLargeCheckpoint = (kind: LargeKind, { folder }: BuiltImage): boolean =>
    existsSync(join(folder, preparedPath(nameOf(kind))));

/** Never changes a pin, since a student may ask for it. Rejects as `Builder.image` does, and with "prepared.failed". */
export async function buildLargeCheckpoint(
    kind: LargeKind,
    builder: Pick<Builder, "image" | "checkpoints">,
    currentImage: () => Promise<BuiltImage>,
    building: Building,
): Promise<void> {
    const playground = playgroundWith(kind);
    await builder.image({ packs: packsOfCluster(kind), onlyAdd: true }, building);
    await builder.checkpoints([playground.id], building);
    if (!hasLargeCheckpoint(kind, await currentImage()))
        throw new DrydockError(
            "prepared.failed",
            "The cluster's setup failed.",
            "Its message is above. Until it succeeds, each student's VM runs the setup itself.",
        );
}
