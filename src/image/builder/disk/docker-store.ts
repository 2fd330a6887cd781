/**
 * Writes images into the engine's store as a pull would leave them, so that no engine has to run during a build. This is
 * the private format of Docker 26 to 28 with overlay2: after an upgrade of the engine, run tests/machine/preloaded-layers.test.ts.
 */
import { createHash } from "node:crypto";
import { posix } from "node:path";
import { canonicalImage } from "../../../shared/domain/image-reference";
import { messageOf } from "../../../shared/errors";
import { decompress } from "../formats/compression";
import { OPAQUE, WHITEOUT } from "../tree/layers";
import { readTar, unpack, type ReadEntry, type TarEntry } from "../tree/tar";
import { Tree } from "../tree/tree";
import { inodeBytes } from "./ext4-layout";
import { tarSplit } from "./tar-split";

const HOME = "/var/lib/docker";
const FILES = `${HOME}/overlay2`;
const RECORDS = `${HOME}/image/overlay2`;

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

interface StoredLayer {
    chainId: string;
    cacheId: string;
    /** Short names of it and of those below it, for a mount's options. */
    links: string[];
    /** Including those below it. */
    bytes: number;
}

const sha256 = (content: Buffer | string): string => createHash("sha256").update(content).digest("hex");
/** "sha256/HEX" */
const asPath = (digest: string): string => digest.replace(":", "/");

/** The builder cannot unpack a layer, although the engine may. The layers below it are in the store. */
export class UnfitLayer extends Error {}

export class DockerStore {
    readonly #layers = new Map<string, StoredLayer>();
    /** By a layer's diff id: the blobs that it is known as. */
    readonly #sources = new Map<string, Set<string>>();
    readonly #names: Record<string, Record<string, string>> = {};

    /** `store` takes each layer's files out of memory: see `writeExt4`. */
    constructor(
        private readonly disk: Tree,
        private readonly store: (layer: Tree) => Promise<void>,
    ) {
        for (const path of [HOME, FILES]) disk.mkdir(path, { mode: 0o710 });
        const secluded = ["..", ".", "layerdb", "imagedb", "distribution"].map(name => posix.join(RECORDS, name));
        for (const path of [...secluded, `${FILES}/l`]) disk.mkdir(path, { mode: 0o700 });
    }

    /** The engine will list it. Resolves to its id and its size. */
    async addImage(image: StoreImage): Promise<{ id: string; bytes: number }> {
        const bytes = await this.addLayers(image);
        const id = `sha256:${sha256(image.configuration)}`;
        this.disk.write(`${RECORDS}/imagedb/content/${asPath(id)}`, image.configuration, { mode: 0o600 });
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
        let below: StoredLayer | undefined;
        for (const layer of layers) {
            const chainId = below ? `sha256:${sha256(`${below.chainId} ${layer.diffId}`)}` : layer.diffId;
            below = this.#layers.get(chainId) ?? (await this.#unpack(layer, chainId, below));
            this.#layers.set(chainId, below);
            this.#noteSource(layer, repository);
        }
        return below?.bytes ?? 0;
    }

    async #unpack(layer: StoreImage["layers"][number], chainId: string, below?: StoredLayer): Promise<StoredLayer> {
        const { archive, entries, files } = await readLayer(layer).catch((thrown: unknown) => {
            throw new UnfitLayer(messageOf(thrown), { cause: thrown });
        });
        const bytes = sizeOf(files);
        const split = await tarSplit(archive, entries);
        await this.store(files);

        // the engine draws both at random
        const cacheId = sha256(`files of ${chainId}`);
        const link = cacheId
            .slice(0, 26)
            .toUpperCase()
            .replace(/[0189]/g, digit => "WXYZ"["0189".indexOf(digit)]!);
        const { disk } = this;
        const folder = `${FILES}/${cacheId}`;
        disk.mkdir(folder, { mode: 0o710 });
        disk.put(`${folder}/diff`, files.root);
        disk.write(`${folder}/link`, link);
        disk.symlink(`${FILES}/l/${link}`, `../${cacheId}/diff`);
        const record = `${RECORDS}/layerdb/${asPath(chainId)}`;
        disk.mkdir(record, { mode: 0o700 });
        disk.write(`${record}/cache-id`, cacheId);
        disk.write(`${record}/diff`, layer.diffId);
        disk.write(`${record}/size`, String(bytes));
        disk.write(`${record}/tar-split.json.gz`, split);
        if (below) {
            disk.write(`${record}/parent`, below.chainId);
            disk.write(`${folder}/lower`, below.links.map(one => `l/${one}`).join(":"));
            disk.mkdir(`${folder}/work`, { mode: 0o700 });
            disk.write(`${FILES}/${below.cacheId}/committed`, "", { mode: 0o600 });
        }
        return { chainId, cacheId, links: [link, ...(below?.links ?? [])], bytes: bytes + (below?.bytes ?? 0) };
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
        this.disk.write(`${RECORDS}/distribution/diffid-by-digest/${asPath(digest)}`, diffId);
        this.disk.write(`${RECORDS}/distribution/v2metadata-by-diffid/${asPath(diffId)}`, `[${[...sources].join()}]`);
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

/** With whiteouts as overlayfs has them. */
function overlayFiles(entries: readonly TarEntry[]): Tree {
    const tree = unpack(entries);
    for (const { path, node } of entries) {
        const { dir, base } = posix.parse(path);
        if (!base.startsWith(WHITEOUT)) continue;
        tree.unlink(path);
        const whiteout = { kind: "character", major: 0, minor: 0, mode: 0, uid: node.uid, gid: node.gid } as const;
        if (base === OPAQUE) tree.mkdir(dir, { xattrs: { "trusted.overlay.opaque": Buffer.from("y") } });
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
