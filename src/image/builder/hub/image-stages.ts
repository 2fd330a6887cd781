/** Which stages each container image needs. No stage imports this, so the list of recipes is part of no key. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { writeStacked } from "../formats/oci-folder";
import { recipes } from "../recipes/list";
import type { RecipeInputs } from "../recipes/recipe";
import { GO_TESTS } from "../stage-runner/go";
import { defineStage, hashPath, type Stage } from "../stage-runner/stage";
import { HUB, pinnedRefsOf, pinnedVersionOf } from "../stages/container-image";
import { alpineLikeImages, containerImages, type ContainerImage } from "../stages/container-images";
import { icuStage } from "../stages/icu";
import type { Inputs } from "../stages/inputs";
import { recipeStage, type PlannedImage } from "./recipe-stage";

/**
 * One stage for each image, so that a change rebuilds only that image. Output of each: an OCI layout, without the
 * layers of its base.
 */
export async function containerImageStages(
    inputs: Inputs,
    needs: Pick<RecipeInputs, "base" | "trust">,
): Promise<Map<ContainerImage, Stage>> {
    const icu = await icuStage(inputs);
    const stages = new Map<ContainerImage, Stage>();
    /** By an image's folder: its stage, after those of the images below it. */
    const stacks = new Map<string, Stage[]>([["scratch", []]]);
    const stackOf = (folder: string): Stage[] => stacks.get(folder) ?? notEarlier(folder);
    const stageOf = (folder: string): Stage => stackOf(folder).at(-1)!;
    for (const image of containerImages) {
        const { folder, on = "debian" } = image;
        const version = pinnedVersionOf(image, inputs);
        const planned: PlannedImage = {
            folder,
            files: existsSync(join(HUB, folder)) ? await hashPath(join(HUB, folder), GO_TESTS) : undefined,
            refs: pinnedRefsOf(image, inputs),
            version,
            packages: inputs.lock.debian.images[folder],
            core: image.preloaded === "image",
            below: stackOf(on),
        };
        const stage = recipeStage(inputs, planned, await recipes[folder]!({ ...inputs, ...needs, icu, version }));
        stacks.set(folder, [...planned.below, stage]);
        stages.set(image, stage);
    }
    for (const image of alpineLikeImages)
        stages.set(image, stackedStage(inputs, image, stageOf(image.below!), stageOf("alpine-like")));
    return stages;
}

function notEarlier(name: string): never {
    throw new DrydockError(
        "image.recipe",
        `A container image is built from ${name}, which does not come before it in the list of images.`,
        "Correct the name, or the order in src/image/builder/stages/container-images.ts.",
    );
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
