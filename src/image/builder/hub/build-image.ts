/** Builds an image from a Dockerfile and a recipe, as one layer on its parent's. */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { DrydockError } from "../../../shared/errors";
import { compressZstd, decompress } from "../formats/compression";
import type { HistoryEntry } from "../formats/image-history";
import {
    blobOf,
    CONFIG_TYPE,
    digestOf,
    LAYER_TYPE,
    readImage,
    writeBlob,
    writeIndex,
    type Configuration,
} from "../formats/oci-folder";
import type { Build, Recipe } from "../recipes/recipe";
import { applyLayer, layerBetween } from "../tree/layers";
import { readTar, writeTar } from "../tree/tar";
import { Tree } from "../tree/tree";
import { copyFiles } from "./copy";
import { interpret, parentOf } from "./dockerfile";
import { DECLARATION, explainMissingCommands } from "./missing-commands";

export interface Order extends Omit<Build, "root"> {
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

/** Throws "image.dockerfile". */
export async function buildImage(recipe: Recipe, { out, refs, below, epoch, level, ...rest }: Order): Promise<void> {
    const { files, version, progress, signal } = rest;
    const dockerfile = files.text("/Dockerfile");
    const parent = below.length > 0 ? await readImage(below.at(-1)!) : undefined;
    const args = { VERSION: version, ...recipe.args };
    const { settings, steps, lines } = interpret(dockerfile, parent?.configuration.config, args);
    const [runs, expected] = [steps.filter(({ kind }) => kind === "run").length, recipe.run ? 1 : 0];
    if (runs !== expected)
        throw new DrydockError(
            "image.dockerfile",
            `The image's Dockerfile has ${runs} RUN instructions, and its recipe stands in for ${expected}.`,
            "Put the commands into the recipe's `run`, and mark its place with one RUN that names the recipe.",
        );

    progress("building");
    const before = await filesOfImage(below);
    const build: Build = { ...rest, root: before.clone() };
    await recipe.prepare?.(build);
    for (const step of steps) {
        signal.throwIfAborted();
        if (step.kind === "copy") copyFiles(step, files, build.root);
        else if (step.kind === "folder") build.root.mkdir(step.path);
        else await recipe.run!(build);
    }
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
        history: [...(parent?.configuration.history ?? []), ...historyOf(lines, created, parentOf(dockerfile))],
    };
    const config = await writeBlob(out, CONFIG_TYPE, JSON.stringify(configuration));
    await writeIndex(out, refs, config, [...(parent?.manifest.layers ?? []), layer]);
}

/** The last line has the layer, as with buildah. Publishing moves it to the lines that made its files. */
const historyOf = (lines: readonly string[], created: string, parent: string | undefined): HistoryEntry[] =>
    lines.map((created_by, index) => ({
        created,
        created_by,
        ...(index < lines.length - 1 ? { empty_layer: true } : parent !== undefined && { comment: `FROM ${parent}` }),
    }));
