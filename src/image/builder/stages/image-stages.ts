/** Which stages each container image needs. Apart from container-image.ts, whose imports count for every image. */
import { join } from "node:path";
import { writeStacked } from "../formats/oci-folder";
import { GO_TESTS } from "../stage-runner/go";
import { defineStage, hashPath, type Stage } from "../stage-runner/stage";
import { containerImageStage, HUB, pinnedRefsOf, type ContainerNeeds } from "./container-image";
import { alpineLikeImages, containerImages, type ContainerImage } from "./container-images";
import { ICU_PACKAGE, icuStage } from "./icu";
import { imageWheelsStage } from "./image-wheels";
import type { Inputs } from "./inputs";
import { jarsStage } from "./jars";
import { kubernetesProgramsStage } from "./kubernetes";

/**
 * One stage for each image, so that a change rebuilds only that image. Output of each: an OCI layout, without the
 * layers of its base.
 */
export async function containerImageStages(inputs: Inputs, needs: ContainerNeeds): Promise<Map<ContainerImage, Stage>> {
    const common = await hashPath(join(HUB, "common"));
    const icu = icuStage(inputs);
    const kubernetes = await kubernetesProgramsStage(inputs.workshop);
    const stages = new Map<ContainerImage, Stage>();
    const byFolder = new Map<string, Stage>();
    for (const image of containerImages) {
        const files = await hashPath(join(HUB, image.folder), GO_TESTS);
        const [debian, busybox] = [byFolder.get("debian"), byFolder.get("busybox")];
        const on = image.on === undefined ? undefined : byFolder.get(image.on);
        const stage = containerImageStage(inputs, image, {
            files,
            common,
            debian,
            busybox,
            on,
            icu: ICU_PACKAGE in (inputs.lock.debian.images[image.folder] ?? {}) ? icu : undefined,
            kubernetes,
            jars: jarsStage(inputs, image.folder),
            wheels: imageWheelsStage(inputs, image.folder),
            ...needs,
        });
        byFolder.set(image.folder, stage);
        stages.set(image, stage);
    }
    for (const image of alpineLikeImages)
        stages.set(image, stackedStage(inputs, image, byFolder.get(image.below!)!, byFolder.get("alpine-like")!));
    return stages;
}

/** An image that is another with one layer on top. The layer is the same for all, so it is pulled once. */
function stackedStage(inputs: Inputs, image: ContainerImage, below: Stage, top: Stage): Stage {
    const refs = pinnedRefsOf(image, inputs);
    return defineStage(inputs.workshop, {
        name: `hub-${image.folder}`,
        code: ["src/image/builder/formats/oci-folder.ts"],
        inputs: [JSON.stringify(refs)],
        needs: [below, top],
        run: ({ out }) => writeStacked(out, refs, { below: below.folder, top: top.folder }),
    });
}
