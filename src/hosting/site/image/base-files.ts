/** A base as a site has it: the same VM, in files that suit any static host. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { CLUSTER_KINDS } from "../../../shared/domain/cluster-kinds";
import { openDisk } from "../../../image/store/disk/image-disk";
import { sha256 } from "../../../image/builder/formats/deb-repository";
import { packWithCheckpoint } from "../../../course/format/cluster-setup/registry";
import { chunkPath } from "../../../machine/image/chunk-table";
import { isClusterCheckpoint } from "../../../machine/image/bare-base";
import type { BaseManifest, ImageFile, ImageManifest, WasmFile } from "../../../machine/image/image";
import { PREPARED_FOLDER } from "../../../machine/machine";
import { filesBelow } from "../files-below";
import type { Content } from "../site-options";
import { isOfCheckpoints } from "../without-lessons";
import { rangesOf, unusedChunks } from "./left-out-layers";
import { chunksNamedBy } from "../../../machine/emulator/node/checkpoint-files";

/**
 * Chunks of the prefetch list that a site keeps: those of a first `docker run`, 4 MB. The other 60 MB are for builds and
 * pulls; the warm-up fetches what a build really reads, also while the student is reading.
 */
const PREFETCHED = 48;

/** `file`: the name of a prebuilt checkpoint. `packs`: those of the site. */
export const isLeftOut = (file: string, packs: ReadonlySet<string>): boolean =>
    CLUSTER_KINDS.some(kind => file.startsWith(`cluster-${kind}-`) && !packs.has(packWithCheckpoint(kind)));

type Base = Pick<ImageManifest, "emulator" | "disk" | "snapshot">;

/**
 * With the prebuilt checkpoints, and the bare base if a cluster's is among them. `files`: by path in the image; `bases`:
 * the fields of the manifest that differ. `layers`: the diff ids of the site's images.
 */
export async function baseFiles(
    folder: string,
    manifest: ImageManifest,
    layers: ReadonlySet<string>,
    packs: ReadonlySet<string>,
    withoutCheckpoints: readonly string[] = [],
): Promise<{ bases: Base & Pick<ImageManifest, "bareBase">; files: Map<string, Content> }> {
    const { bareBase } = manifest;
    const names = [...(await filesBelow(join(folder, PREPARED_FOLDER))).keys()];
    const prebuilt = names
        .filter(name => !isLeftOut(name, packs) && !isOfCheckpoints(name, withoutCheckpoints))
        .map(name => `${PREPARED_FOLDER}/${name}`);
    const checkpoints = prebuilt.filter(path => path.endsWith(".point"));
    const onBare = bareBase ? checkpoints.filter(isClusterCheckpoint) : [];
    const onMain = checkpoints.filter(path => !onBare.includes(path));
    const main = await filesOfBase(folder, manifest, layers, onMain);
    // it has no layers to leave out, so its checkpoints pin no chunks
    const bare = bareBase && onBare.length > 0 ? await filesOfBase(folder, bareBase, layers, []) : undefined;
    const copied = prebuilt.map((path): [string, Content] => [path, { file: join(folder, path) }]);
    return {
        files: new Map([...main.files, ...(bare?.files ?? []), ...copied]),
        bases: { ...main.base, bareBase: bare && { ...bareBase!, ...bare.base } },
    };
}

/** `checkpoints`: paths of the prebuilt ones on it. */
async function filesOfBase(
    folder: string,
    manifest: BaseManifest,
    layers: ReadonlySet<string>,
    checkpoints: readonly string[],
): Promise<{ base: Base; files: Map<string, Content> }> {
    const { emulator, bios, vgaBios, kernel, initrd, snapshot } = manifest;
    const files = new Map<string, Content>();
    const copy = (path: string, to = path): void => void files.set(to, { file: join(folder, path) });
    const add = (name: string, content: Uint8Array): ImageFile => {
        const hash = sha256(content);
        const path = `files/${hash.slice(0, 16)}-${name}`;
        files.set(path, content);
        return { path, bytes: content.byteLength, sha256: hash };
    };
    // not ".gz": some hosts send such a file with a Content-Encoding, and the browser then unpacks it
    const withGzip = async (file: WasmFile): Promise<WasmFile> => {
        copy(file.path);
        return { ...file, gzip: add("wasm-gzip", gzipSync(await readFile(join(folder, file.path)))) };
    };

    // only the bases of earlier releases have a BIOS
    for (const file of [bios, vgaBios, kernel, initrd, manifest.disk.table, snapshot.file]) if (file) copy(file.path);
    // Browsers import a script only if the host calls it one, and many hosts do not know ".mjs". Node needs the package.json.
    const module = { ...emulator.module, path: emulator.module.path.replace(/\.mjs$/, ".js") };
    copy(emulator.module.path, module.path);
    files.set("files/package.json", '{ "type": "module" }\n');

    const disk = await openDisk(folder, manifest);
    const prefetch = manifest.disk.prefetch.slice(0, PREFETCHED);
    const pinned = new Set(prefetch);
    for (const path of checkpoints)
        for (const chunk of await chunksNamedBy(join(folder, path), manifest.disk.chunkBytes)) pinned.add(chunk);
    const unused = await unusedChunks(disk, layers, pinned);
    const isUnused = new Set(unused.chunks);
    for (let chunk = 0; chunk < disk.table.length; chunk++) {
        const hash = disk.table.hash(chunk);
        if (hash !== undefined && !isUnused.has(chunk)) copy(chunkPath(hash));
    }
    const leftOut =
        isUnused.size > 0 ? { ranges: rangesOf(unused.chunks), blocks: add("left-out", unused.blocks) } : undefined;

    return {
        files,
        base: {
            emulator: { ...emulator, module, wasm: await withGzip(emulator.wasm) },
            disk: { ...manifest.disk, prefetch, leftOut },
            snapshot,
        },
    };
}
