/** The prebuilt checkpoint that Kubernetes lessons share with the playground. With its pack it takes a quarter of an hour. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { packsOfLesson } from "../../authoring/lesson-packs";
import { preparedName } from "../../authoring/prepared/name";
import { DrydockError } from "../../base/errors";
import type { BuiltImage } from "../../host/current-image";
import type { Lesson } from "../../lesson/lesson";
import { KUBERNETES_PLAYGROUND } from "../../lesson/lesson-address";
import { playgroundOf } from "../../lesson/playground";
import { baseIdOf } from "../../vm/image/base";
import { preparedPath } from "../../vm/machine";
import type { Builder, Building } from "./builder";

const playground = playgroundOf(KUBERNETES_PLAYGROUND)!;
const name = preparedName(playground)!;

export const usesKubernetesCheckpoint = (lesson: Lesson): boolean => preparedName(lesson) === name;

export const hasKubernetesCheckpoint = ({ folder }: BuiltImage): boolean =>
    existsSync(join(folder, preparedPath(name)));

/**
 * `coming`: packs that are about to be built anyway. A checkpoint fits one base only, and their layers would make
 * another. Rejects as `Builder.image` does, and with "prepared.failed".
 */
export async function buildKubernetesCheckpoint(
    builder: Pick<Builder, "image" | "checkpoints">,
    currentImage: () => Promise<BuiltImage>,
    coming: readonly string[],
    building: Building,
): Promise<void> {
    for (;;) {
        const { manifest } = await builder.image({ packs: [...packsOfLesson(playground), ...coming] }, building);
        await builder.checkpoints([playground.id], building);
        const now = await currentImage();
        if (hasKubernetesCheckpoint(now)) return;
        // otherwise a pack that a student pulled meanwhile has changed the base
        if (baseIdOf(now.manifest) === baseIdOf(manifest))
            throw new DrydockError(
                "prepared.failed",
                "The cluster's setup failed.",
                "Its message is above. Until it succeeds, each student's VM runs the setup itself.",
            );
    }
}
