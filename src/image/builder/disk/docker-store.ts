/** Writes images into the engine's store as a pull would leave them, so that no engine has to run during a build. */
import { createHash } from "node:crypto";
import { posix } from "node:path";
import {
    blobRecordOf,
    chainIdOf,
    describeLayer,
    digestPath,
    ENGINE_HOME,
    ENGINE_RECORDS as RECORDS,
    hexDigestOf,
    LAYER_FOLDERS,
    OPAQUE,
    OPAQUE_XATTR,
    recordFolderOf,
    WHITEOUT,
    type StoredLayer,
} from "../../../machine/docker/layer-store";
import { TarSplit } from "../../../machine/docker/tar-split";
import { canonicalImage } from "../../../shared/domain/image-reference";
import { messageOf } from "../../../shared/errors";
import { decompress } from "../formats/compression";
import { readTar, unpack, type ReadEntry, type TarEntry } from "../tree/tar";
import { Tree } from "../tree/tree";
import { inodeBytes } from "./ext4-layout";

export interface StoreImage {
    /** "python:3.13-slim" */
    ref: string;
    /** "library/python" */
    repository: string;
    /** Of its manifest. */
    digest: string;
    configuration: Buffer;
    /** The lowest first. `read` gives the blob as it is served. */
    layers: readonly { digest: string; diffId: string; read: () => Promise<Buffer> }[];
}

interface SizedLayer extends StoredLayer {
    /** Including those below it. */
    bytes: number;
}

const sha256 = (content: Buffer): string => createHash("sha256").update(content).digest("hex");

/** The builder cannot unpack a layer, although the engine may. The layers below it are in the store. */
export class UnfitLayer extends Error {}

export class DockerStore {
    readonly #layers = new Map<string, SizedLayer>();
    /** By a layer's diff id: the blobs that it is known as. */
    readonly #sources = new Map<string, Set<string>>();
    readonly #names: Record<string, Record<string, string>> = {};

    /** `store` takes each layer's files out of memory: see `writeExt4`. */
    constructor(
        private readonly disk: Tree,
        private readonly store: (layer: Tree) => Promise<void>,
    ) {
        for (const path of [ENGINE_HOME, LAYER_FOLDERS]) disk.mkdir(path, { mode: 0o710 });
        const secluded = ["..", ".", "layerdb", "imagedb", "distribution"].map(name => posix.join(RECORDS, name));
        for (const path of [...secluded, `${LAYER_FOLDERS}/l`]) disk.mkdir(path, { mode: 0o700 });
    }

    /** The engine will list it. Resolves to its id and its size. */
    async addImage(image: StoreImage): Promise<{ id: string; bytes: number }> {
        const bytes = await this.addLayers(image);
        const id = `sha256:${sha256(image.configuration)}`;
        this.disk.write(`${RECORDS}/imagedb/content/${digestPath(id)}`, image.configuration, { mode: 0o600 });
        const name = image.ref.slice(0, image.ref.lastIndexOf(":"));
        this.#names[name] = { ...this.#names[name], [image.ref]: id, [`${name}@${image.digest}`]: id };
        this.disk.write(`${RECORDS}/repositories.json`, JSON.stringify({ Repositories: this.#names }), { mode: 0o600 });
        return { id, bytes };
    }

    /**
     * The engine will hold the layers without knowing the image, so a pull has nothing to unpack. It removes a layer only
     * when its last reference goes, never at its start. Resolves to their size.
     */
    async addLayers({ repository, layers }: StoreImage): Promise<number> {
        let below: SizedLayer | undefined;
        for (const layer of layers) {
            const chainId = chainIdOf(layer.diffId, below?.chainId);
            below = this.#layers.get(chainId) ?? (await this.#unpack(layer, chainId, below));
            this.#layers.set(chainId, below);
            this.#noteSource(layer, repository);
        }
        return below?.bytes ?? 0;
    }

    async #unpack(layer: StoreImage["layers"][number], chainId: string, below?: SizedLayer): Promise<SizedLayer> {
        const { archive, entries, files } = await readLayer(layer).catch((thrown: unknown) => {
            throw new UnfitLayer(messageOf(thrown), { cause: thrown });
        });
        const bytes = sizeOf(files);
        const tarSplit = await splitTar(archive, entries);
        await this.store(files);

        const cacheId = hexDigestOf(`files of ${chainId}`);
        const { folder, record, links } = describeLayer({ diffId: layer.diffId, cacheId, bytes, tarSplit }, below);
        const { disk } = this;
        const writeFolder = (path: string, mode: number, contents: typeof folder): void => {
            disk.mkdir(path, { mode });
            for (const [name, content] of Object.entries(contents)) disk.write(`${path}/${name}`, Buffer.from(content));
        };
        writeFolder(`${LAYER_FOLDERS}/${cacheId}`, 0o710, folder);
        writeFolder(recordFolderOf(chainId), 0o700, record);
        disk.put(`${LAYER_FOLDERS}/${cacheId}/diff`, files.root);
        disk.symlink(`${LAYER_FOLDERS}/l/${links[0]}`, `../${cacheId}/diff`);
        if (below) disk.mkdir(`${LAYER_FOLDERS}/${cacheId}/work`, { mode: 0o700 });
        return { chainId, cacheId, links, bytes: bytes + (below?.bytes ?? 0) };
    }

    /** By these records a pull knows that it has a blob already, and a push that it can mount one. */
    #noteSource({ digest, diffId }: StoreImage["layers"][number], repository: string): void {
        const sources = this.#sources.get(diffId) ?? new Set();
        sources.add(
            JSON.stringify({
                Digest: digest,
                SourceRepository: canonicalImage(repository).replace(/:latest$/, ""),
                HMAC: "",
            }),
        );
        this.#sources.set(diffId, sources);
        this.disk.write(blobRecordOf(digest), diffId);
        this.disk.write(
            `${RECORDS}/distribution/v2metadata-by-diffid/${digestPath(diffId)}`,
            `[${[...sources].join()}]`,
        );
    }
}

async function readLayer({
    digest,
    diffId,
    read,
}: StoreImage["layers"][number]): Promise<{ archive: Buffer; entries: ReadEntry[]; files: Tree }> {
    const archive = await decompress(await read());
    if (`sha256:${sha256(archive)}` !== diffId) throw new Error(`the layer ${digest} is damaged`);
    const entries = readTar(archive);
    if (entries.some(({ name }) => name.includes("\uFFFD"))) throw new Error("a file's name is not UTF-8");
    const files = overlayFiles(entries);
    // throws for what the disk's writer cannot store, which would otherwise fail the whole disk at its end
    for (const [, node] of files.walk())
        inodeBytes(node, 1, { first: 0, bytes: node.kind === "file" ? node.data.length : 0 }, 0);
    return { archive, entries, files };
}

export async function splitTar(archive: Buffer, entries: readonly ReadEntry[]): Promise<Uint8Array> {
    const split = await TarSplit.create();
    let done = 0;
    for (const { name, offset, size } of entries) {
        split.addSegment(archive.subarray(done, offset));
        split.addContent(archive.subarray(offset, (done = offset + size)));
        split.endEntry(name, size);
    }
    split.addSegment(archive.subarray(done));
    return split.finish();
}

/** With whiteouts as overlayfs has them. */
function overlayFiles(entries: readonly TarEntry[]): Tree {
    const tree = unpack(entries);
    for (const { path, node } of entries) {
        const { dir, base } = posix.parse(path);
        if (!base.startsWith(WHITEOUT)) continue;
        tree.unlink(path);
        const whiteout = { kind: "character", major: 0, minor: 0, mode: 0, uid: node.uid, gid: node.gid } as const;
        if (base === OPAQUE) tree.mkdir(dir, { xattrs: { [OPAQUE_XATTR]: Buffer.from("y") } });
        else tree.put(posix.join(dir, base.slice(WHITEOUT.length)), whiteout);
    }
    return tree;
}

/** As the engine counts: links too, and a file with several names once. */
function sizeOf(tree: Tree): number {
    let bytes = 0;
    for (const node of new Set([...tree.walk()].map(([, one]) => one)))
        if (node.kind === "file") bytes += node.data.length;
        else if (node.kind === "link") bytes += Buffer.byteLength(node.target);
    return bytes;
}
