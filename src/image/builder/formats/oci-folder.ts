/** An image as a folder in the OCI image layout (index.json, blobs/sha256/), its layers encoded as they are served. */
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { link, mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";

/**
 * How layers are stored and transferred. Measured in the emulated machine with nginx's layer (7.7 MB of files) over
 * plain HTTP: a pull took 6.5 s in zstd, 8.3 s in gzip and 9-10 s uncompressed. Every transferred byte is carried,
 * hashed, written and read again; zstd sends a third of them and decompresses faster than that. (An archive on the
 * guest's own disk is another matter: there, uncompressed is best.) Level 19 would save an eighth, in twelve times the
 * time. The bytes are the same for any number of threads.
 */
export const LAYER_TYPE = "application/vnd.oci.image.layer.v1.tar+zstd";
export const LAYER_LEVEL = 9;
export const CONFIG_TYPE = "application/vnd.oci.image.config.v1+json";
export const REF_NAME = "org.opencontainers.image.ref.name";

export interface Descriptor {
    mediaType: string;
    digest: string;
    size: number;
}

export interface Manifest {
    config: Descriptor;
    layers: Descriptor[];
}

/** What a container starts with: `config` in an image's configuration. */
export interface RuntimeSettings {
    User?: string;
    ExposedPorts?: Record<string, object>;
    Env?: string[];
    Entrypoint?: string[];
    Cmd?: string[];
    Volumes?: Record<string, object>;
    WorkingDir?: string;
    Labels?: Record<string, string>;
    StopSignal?: string;
}

export interface Configuration {
    created?: string;
    architecture: string;
    os: string;
    config?: RuntimeSettings;
    rootfs: { type: string; diff_ids: string[] };
    history?: { created?: string; created_by?: string; empty_layer?: boolean; comment?: string }[];
}

export interface Layer {
    descriptor: Descriptor;
    /** Digest of its uncompressed bytes. */
    diffId: string;
    /** A layout has no file for a layer of its base. */
    path: string;
}

export interface Image {
    manifest: Manifest;
    configuration: Configuration;
    /** From the bottom up. */
    layers: Layer[];
}

/** An entry of index.json: an image under one of its names. */
export interface LayoutEntry extends Descriptor {
    platform: { os: string; architecture: string };
    annotations: Record<string, string>;
}

export const digestOf = (bytes: Uint8Array): string => `sha256:${createHash("sha256").update(bytes).digest("hex")}`;

export const blobOf = (folder: string, digest: string): string => join(folder, "blobs", digest.replace(":", "/"));

async function readJson<T>(path: string): Promise<T> {
    return JSON.parse(await readFile(path, "utf8")) as T;
}

export const entriesOf = async (folder: string): Promise<LayoutEntry[]> =>
    (await readJson<{ manifests: LayoutEntry[] }>(join(folder, "index.json"))).manifests;

/** The image whose manifest has this digest, in any folder with blobs/. */
export async function readImageAt(folder: string, digest: string): Promise<Image> {
    const manifest = await readJson<Manifest>(blobOf(folder, digest));
    const configuration = await readJson<Configuration>(blobOf(folder, manifest.config.digest));
    const layers = manifest.layers.map((descriptor, index) => ({
        descriptor,
        diffId: configuration.rootfs.diff_ids[index]!,
        path: blobOf(folder, descriptor.digest),
    }));
    return { manifest, configuration, layers };
}

/** The image of a layout. */
export const readImage = async (layout: string): Promise<Image> =>
    readImageAt(layout, (await entriesOf(layout))[0]!.digest);

export const topLayerOf = async (layout: string): Promise<string> => (await readImage(layout)).layers.at(-1)!.path;

/**
 * Writes to `folder` a layout of the image in `below` with those layers of `top` above it that it lacks. It stores no layer:
 * both layouts have theirs. Everything else of the configuration is that of `below`.
 */
export async function writeStacked(
    folder: string,
    refs: readonly string[],
    { below, top }: { below: string; top: string },
): Promise<void> {
    const [entry] = await entriesOf(below);
    const { manifest, configuration } = await readImage(below);
    const inherited = new Set(configuration.rootfs.diff_ids);
    const added = (await readImage(top)).layers.filter(({ diffId }) => !inherited.has(diffId));
    const [named] = await entriesOf(top);
    const [belowName, topName] = [entry!, named!].map(one => one.annotations[REF_NAME]);
    const created_by = `the layer of ${topName}`;
    const labels = configuration.config?.Labels ?? {};
    const stacked: Configuration = {
        ...configuration,
        config: {
            ...configuration.config,
            Labels: {
                ...labels,
                "org.opencontainers.image.description": `${labels["org.opencontainers.image.description"]}; with the commands of ${topName} on top`,
                "org.opencontainers.image.base.name": belowName!,
            },
        },
        rootfs: {
            ...configuration.rootfs,
            diff_ids: [...configuration.rootfs.diff_ids, ...added.map(({ diffId }) => diffId)],
        },
        history: [...(configuration.history ?? []), ...added.map(() => ({ created_by }))],
    };
    const config = await writeBlob(folder, manifest.config.mediaType, JSON.stringify(stacked));
    await writeIndex(folder, refs, config, [...manifest.layers, ...added.map(({ descriptor }) => descriptor)]);
}

/** Adds the image in `layout` to the blobs of `folder`. Returns its entries for the folder's index. */
export async function publishImage(layout: string, folder: string): Promise<LayoutEntry[]> {
    const entries = await entriesOf(layout);
    const { manifest } = await readImage(layout);
    for (const { digest } of [entries[0]!, manifest.config, ...manifest.layers])
        if (existsSync(blobOf(layout, digest)) && !existsSync(blobOf(folder, digest)))
            await link(blobOf(layout, digest), blobOf(folder, digest));
    return entries;
}

export async function writeBlob(folder: string, mediaType: string, content: string | Uint8Array): Promise<Descriptor> {
    const bytes = typeof content === "string" ? Buffer.from(content) : content;
    await mkdir(join(folder, "blobs/sha256"), { recursive: true });
    const digest = digestOf(bytes);
    await writeFile(blobOf(folder, digest), bytes);
    return { mediaType, digest, size: bytes.length };
}

/** The manifest, and the index that names it. */
export async function writeIndex(
    folder: string,
    refs: readonly string[],
    config: Descriptor,
    layers: readonly Descriptor[],
): Promise<void> {
    const mediaType = "application/vnd.oci.image.manifest.v1+json";
    const manifest = await writeBlob(
        folder,
        mediaType,
        JSON.stringify({ schemaVersion: 2, mediaType, config, layers }),
    );
    const manifests = refs.map((ref): LayoutEntry => ({
        ...manifest,
        platform: { os: "linux", architecture: "amd64" },
        annotations: { [REF_NAME]: ref },
    }));
    await writeFile(join(folder, "oci-layout"), JSON.stringify({ imageLayoutVersion: "1.0.0" }));
    await writeFile(join(folder, "index.json"), JSON.stringify({ schemaVersion: 2, manifests }));
}
