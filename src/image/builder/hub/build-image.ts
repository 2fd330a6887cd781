/** Builds an image from its recipe, as one layer on its parent's. */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { basename } from "node:path";
import { compressZstd, decompress } from "../formats/compression";
import {
    blobOf,
    CONFIG_TYPE,
    digestOf,
    entriesOf,
    LAYER_TYPE,
    readImage,
    REF_NAME,
    writeBlob,
    writeIndex,
    type Configuration,
} from "../formats/oci-folder";
import type { Build, Recipe } from "../recipes/recipe";
import { applyLayer, layerBetween } from "../tree/layers";
import { readTar, writeTar } from "../tree/tar";
import { Tree } from "../tree/tree";
import { copyFiles } from "./copy";
import { DECLARATION, explainMissingCommands } from "./missing-commands";
import { instructionsOf, runtimeSettings } from "./settings";

export interface Order extends Omit<Build, "root" | "env"> {
    /** The folder for the layout. It gets the new layer only. */
    out: string;
    refs: readonly string[];
    /** The layouts of the images below, the parent's last. */
    below: readonly string[];
    /** The date of the image and of each file in its layer, in seconds since 1970. */
    epoch: number;
    /** Of zstd. */
    level: number;
}

/** The files of the last of `layouts`, whose lower layers are in the others. */
export async function filesOfImage(layouts: readonly string[]): Promise<Tree> {
    const tree = new Tree();
    for (const { descriptor } of layouts.length > 0 ? (await readImage(layouts.at(-1)!)).layers : []) {
        const path = layouts.map(layout => blobOf(layout, descriptor.digest)).find(one => existsSync(one));
        if (!path) throw new Error(`no image below has the layer ${descriptor.digest}`);
        applyLayer(tree, readTar(await decompress(await readFile(path))));
    }
    return tree;
}

/** Throws "image.recipe". */
export async function buildImage(recipe: Recipe, { out, refs, below, epoch, level, ...rest }: Order): Promise<void> {
    const { files, version, progress } = rest;
    const parent = below.length > 0 ? await readImage(below.at(-1)!) : undefined;
    const parentRef = parent && (await entriesOf(below.at(-1)!))[0]!.annotations[REF_NAME];
    const labels = {
        "org.opencontainers.image.title": refs[0]!.replace(/:.*/, ""),
        ...(version !== undefined && { "org.opencontainers.image.version": version }),
        "org.opencontainers.image.base.name": parentRef ?? "scratch",
        ...recipe.labels,
    };
    const settings = runtimeSettings({ ...recipe, labels }, parent?.configuration.config);

    progress("building");
    const before = await filesOfImage(below);
    const build: Build = { ...rest, root: before.clone(), env: settings.Env! };
    await recipe.run?.(build);
    copyFiles(build, recipe.copy ?? {});
    for (const folder of [recipe.workdir ?? "/", ...(recipe.volumes ?? [])]) build.root.mkdir(folder);
    if (files.has(DECLARATION)) explainMissingCommands(build.root, files.text(DECLARATION));

    progress("compressing");
    const tar = writeTar(layerBetween(before, build.root), { mtime: epoch });
    const layer = await writeBlob(out, LAYER_TYPE, await compressZstd(tar, level));
    const created = new Date(epoch * 1000).toISOString().replace(".000", "");
    const configuration: Configuration = {
        created,
        architecture: "amd64",
        os: "linux",
        config: settings,
        rootfs: { type: "layers", diff_ids: [...(parent?.configuration.rootfs.diff_ids ?? []), digestOf(tar)] },
        history: [
            ...(parent?.configuration.history ?? []),
            { created, created_by: `RUN recipes/${basename(recipe.code)}`, comment: parentRef && `FROM ${parentRef}` },
            ...instructionsOf(recipe).map(created_by => ({ created, created_by, empty_layer: true })),
        ],
    };
    const config = await writeBlob(out, CONFIG_TYPE, JSON.stringify(configuration));
    await writeIndex(out, refs, config, [...(parent?.manifest.layers ?? []), layer]);
}
