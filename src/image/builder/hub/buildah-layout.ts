/** OCI layouts for buildah to read, and from what it wrote. */
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { cp, mkdir, readFile, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { renameWithRetry } from "../../../shared/node/rename-with-retry";
import {
    blobOf,
    CONFIG_TYPE,
    entriesOf,
    LAYER_LEVEL,
    LAYER_TYPE,
    readImage,
    REF_NAME,
    writeBlob,
    writeIndex,
    type Descriptor,
    type Manifest,
} from "../formats/oci-folder";
import { run } from "../stage-runner/program";

interface Context {
    log: string;
    signal?: AbortSignal;
}

/**
 * Writes to `folder` a layout of what `buildah push --disable-compression <image> dir:<pushed>` wrote. Layers that come
 * from the image in the layout `base` are named as they are there and not stored again: anyone who has the base has
 * them already. Throws if the base's layers are not the first ones.
 */
export async function writeLayout(
    pushed: string,
    folder: string,
    refs: readonly string[],
    base: string | undefined,
    context: Context,
): Promise<void> {
    const manifest = JSON.parse(await readFile(join(pushed, "manifest.json"), "utf8")) as Manifest;
    const below = base === undefined ? [] : (await readImage(base)).layers;
    const inherited = new Map(below.map(({ diffId, descriptor }) => [diffId, descriptor]));
    const expected = [...inherited.keys()];
    if (expected.some((digest, index) => manifest.layers[index]?.digest !== digest))
        throw new Error(`${refs[0]} does not begin with the layers of its base`);

    await mkdir(join(folder, "blobs/sha256"), { recursive: true });
    const keep = async (file: string, mediaType: string): Promise<Descriptor> => {
        const digest = `sha256:${await hashFile(file)}`;
        const { size } = await stat(file);
        await renameWithRetry(file, blobOf(folder, digest));
        return { mediaType, digest, size };
    };
    const blobIn = (digest: string): string => join(pushed, digest.replace(/^.*:/, ""));
    const layers: Descriptor[] = [];
    for (const { digest } of manifest.layers)
        layers.push(inherited.get(digest) ?? (await keep(await encode(blobIn(digest), context), LAYER_TYPE)));
    const configuration = await readFile(blobIn(manifest.config.digest), "utf8");
    const baseName = base && (await entriesOf(base))[0]!.annotations[REF_NAME];
    const config = await writeBlob(
        folder,
        CONFIG_TYPE,
        // buildah names the base after the folder that it came from, and `docker history` shows it
        configuration.replaceAll(/"comment":"FROM localhost\/[^"]*"/g, `"comment":"FROM ${baseName}"`),
    );

    await writeIndex(folder, refs, config, layers);
}

/** Writes to `folder` the layout of the last of `layouts` with the blobs of all: whole for a program that has none of the others. */
export async function joinLayouts(folder: string, layouts: readonly string[]): Promise<void> {
    for (const layout of layouts) await cp(layout, folder, { recursive: true });
}

async function hashFile(path: string): Promise<string> {
    const hash = createHash("sha256");
    for await (const chunk of createReadStream(path)) hash.update(chunk as Buffer);
    return hash.digest("hex");
}

/** Path of the encoded file, beside the layer; the layer itself is removed. */
async function encode(layer: string, context: Context): Promise<string> {
    const encoded = `${layer}.zst`;
    await run("zstd", [`-${LAYER_LEVEL}`, "-T0", "--quiet", "-o", encoded, layer], context);
    await rm(layer);
    return encoded;
}
