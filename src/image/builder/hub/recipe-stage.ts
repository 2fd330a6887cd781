import { mkdir, rm } from "node:fs/promises";
import { join } from "node:path";
import pLimit from "p-limit";
import { readDeb } from "../formats/deb-file";
import { LAYER_LEVEL } from "../formats/oci-folder";
import type { Versions } from "../pins/debian";
import { epochOf } from "../pins/lock";
import type { Recipe } from "../recipes/recipe";
import { GO_TESTS } from "../stage-runner/go";
import { defineStage, type Stage } from "../stage-runner/stage";
import { HUB } from "../stages/container-image";
import type { Inputs } from "../stages/inputs";
import { addHostFiles } from "../tree/host-files";
import { Tree } from "../tree/tree";
import { buildImage } from "./build-image";

/** What is known about an image before it is built. */
export interface PlannedImage {
    /** In vm-images/hub. */
    folder: string;
    /** Hash of that folder; undefined for an image that has no files there. */
    files: string | undefined;
    /** All its names, the main one first. */
    refs: readonly string[];
    version: string | undefined;
    /** What the lock pins for it, beyond its parent's packages. */
    packages: Versions | undefined;
    /** Whether every VM image has it, so that the first start waits for it. */
    core: boolean;
    /** The stages of the images below it, the parent's last. Each has only its own layer. */
    below: readonly Stage[];
}

/** Two at a time: a build waits sometimes for the disk, sometimes for a processor. */
const imageTurn = pLimit(2);

/** Ten times as fast as the level of the other images, for layers about a tenth larger. */
const CORE_LEVEL = 3;

/** Builds an image in Node, on any system and without root. */
export function recipeStage({ workshop, lock, debian }: Inputs, planned: PlannedImage, recipe: Recipe): Stage {
    const { folder, refs, version, packages, below } = planned;
    const level = planned.core ? CORE_LEVEL : LAYER_LEVEL;
    return defineStage(workshop, {
        name: `hub-${folder}`,
        code: [import.meta.filename, recipe.code],
        inputs: [
            planned.files ?? "",
            JSON.stringify([packages, refs, version, level, recipe.env]),
            ...(recipe.inputs ?? []),
        ],
        needs: [...below, ...(recipe.needs ?? [])],
        turn: imageTurn,
        async run({ out, ...context }) {
            const work = join(out, "work");
            await mkdir(work);
            const files = new Tree();
            if (planned.files !== undefined) await addHostFiles(files, join(HUB, folder), "/", { skip: GO_TESTS });
            await buildImage(recipe, {
                ...context,
                out,
                work,
                files,
                refs,
                version,
                level,
                below: below.map(stage => stage.folder),
                epoch: Number(epochOf(lock)),
                debs: async () =>
                    Promise.all((await (await debian()).files(packages ?? {})).map(path => readDeb(path))),
            });
            await rm(work, { recursive: true });
        },
    });
}
