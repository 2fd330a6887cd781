/** An image with the layout of a real one, whose files are a few bytes each. No VM starts from it. */
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { chunkPath } from "../../../../src/machine/image/chunk-table";
import { baseIdOf, basePath } from "../../../../src/machine/image/base";
import { clusterBase } from "../../../../src/machine/image/cluster-base";
import type { ImageFile, ImageManifest } from "../../../../src/machine/image/image";
import { manifest as template } from "../../machine/emulator/fake-manifest";

const sha256 = (content: string | Uint8Array): string => createHash("sha256").update(content).digest("hex");

const MANIFEST_TYPE = "application/vnd.oci.image.manifest.v1+json";
const REPOSITORIES = { busybox: "1.37", redis: "8", mariadb: "11" };

/** Paths in the site. */
export const chunkOf = (content: string): string => `vm/${chunkPath(sha256(content).slice(0, 32))}`;
export const layerOf = (image: keyof typeof REPOSITORIES): string => `vm/internet/hub/blobs/sha256/${sha256(image)}`;

export function writeIn(folder: string, path: string, content: string | Uint8Array): ImageFile {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
    return { path, bytes: Buffer.byteLength(content), sha256: sha256(content) };
}

const tableOf = (chunks: readonly string[]): Buffer =>
    Buffer.from(chunks.map(chunk => sha256(chunk).slice(0, 32)).join("") + "0".repeat(32), "hex");

/** `chunks`: the content of the disk's chunk files, which also makes the base. Returns the base's id. */
export function writeTinyImage(folder: string, chunks: readonly string[]): string {
    const write = (path: string, content: string | Uint8Array): ImageFile => writeIn(folder, path, content);
    const named = (name: string, content: string | Uint8Array = name): ImageFile =>
        write(`files/${sha256(content).slice(0, 16)}-${name}`, content);
    const blobs: Record<string, number> = {};
    const blob = (content: string) => {
        const { bytes, sha256: hash } = write(`internet/hub/blobs/sha256/${sha256(content)}`, content);
        blobs[`sha256:${hash}`] = bytes;
        return { mediaType: "application/octet-stream", digest: `sha256:${hash}`, size: bytes };
    };
    const repositories = Object.entries(REPOSITORIES).map(([name, tag]) => {
        const image = { schemaVersion: 2, config: blob(`configuration of ${name}`), layers: [blob(name)] };
        const { digest } = blob(JSON.stringify(image));
        const [tags, manifests] = [{ [tag]: digest, latest: digest }, { [digest]: MANIFEST_TYPE }];
        return { name: `library/${name}`, description: name, tags, manifests };
    });
    for (const chunk of chunks) write(chunkOf(chunk).slice("vm/".length), chunk);
    const table = tableOf(chunks);
    const snapshot = named("state.zst", `snapshot of ${sha256(table)}`);
    const index = (name: string): ImageFile => write(`internet/${name}/index.json`, JSON.stringify({ name }));
    write("internet/python/flask.whl", "a wheel");
    write("internet/debian/pool/curl_8+deb13.deb", "a package");
    write("internet/unbuilt.json", JSON.stringify({ format: 1, packs: [] }));
    const manifest: ImageManifest = {
        ...template(),
        id: sha256(table).slice(0, 20),
        emulator: { version: "0", module: named("libv86.mjs"), wasm: named("v86.wasm") },
        bios: named("bios.bin"),
        vgaBios: named("vgabios.bin"),
        kernel: named("bzImage"),
        disk: { bytes: (chunks.length + 1) * 4096, chunkBytes: 4096, table: named("chunks.bin", table), prefetch: [] },
        snapshot: { file: snapshot, raw: { bytes: 1, sha256: snapshot.sha256 }, memory: 512 },
        internet: {
            python: index("python"),
            pip: index("pip"),
            debian: index("debian"),
            node: index("node"),
            go: index("go"),
            hub: write("internet/hub/catalogue.json", JSON.stringify({ format: 1, repositories, blobs })),
        },
    };
    write("image.json", JSON.stringify(manifest));
    return baseIdOf(manifest);
}

/** Gives the image in `folder` a bare base with these chunks. Returns its id. */
export function addBareBase(folder: string, chunks: readonly string[]): string {
    const read = () => JSON.parse(readFileSync(join(folder, "image.json"), "utf8")) as ImageManifest;
    const main = read();
    const id = writeTinyImage(folder, chunks);
    const { id: _id, internet: _internet, ...bareBase } = read();
    writeIn(folder, "image.json", JSON.stringify({ ...main, bareBase }));
    return id;
}

/** Adds a compacted checkpoint, whose disk has as many chunks as the bare base's. Returns the id of its base. */
export function addClusterBase(folder: string, name: string, chunks: readonly string[]): string {
    for (const chunk of chunks) writeIn(folder, chunkOf(chunk).slice("vm/".length), chunk);
    const table = tableOf(chunks);
    const index = JSON.stringify(writeIn(folder, `files/${sha256(table).slice(0, 16)}-chunks.bin`, table));
    const base = clusterBase(JSON.parse(readFileSync(join(folder, "image.json"), "utf8")) as ImageManifest, index);
    writeIn(folder, basePath(base.id), JSON.stringify(base));
    writeIn(folder, `prepared/${name}.point`, "state");
    writeIn(folder, `prepared/${name}.parts/part-${sha256("memory")}`, "memory");
    writeIn(folder, `prepared/${name}.parts/disk.json`, index);
    return base.id;
}
