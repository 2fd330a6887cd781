/** Divides a base's disk into what any command may read, and the layers of large images. */
import { fileSystemOf, openDisk, type Disk } from "../../image/store/disk/image-disk";
import { chunkPath } from "../../machine/image/chunk-table";
import type { BaseManifest } from "../../machine/image/image";
import { diffIdsOf } from "../site/image/hub-blobs";
import { unusedChunks } from "../site/image/left-out-layers";

const IMAGE_CONFIGS = "var/lib/docker/image/overlay2/imagedb/content/sha256";

export interface DiskFiles {
    /** With the preloaded images, which the warm-up and the checks run in any lesson. One missing chunk blocks the whole disk. */
    common: string[];
    /** By the diff id of each layer on the disk, what it needs besides. */
    layers: Map<string, string[]>;
}

/** `folder` has the base's files. */
export async function diskFiles(folder: string, manifest: Pick<BaseManifest, "disk">): Promise<DiskFiles> {
    const disk = await openDisk(folder, manifest);
    const preloaded = await preloadedLayers(disk);
    const { chunks, byLayer } = await unusedChunks(disk, new Set(preloaded));
    const ofLayers = new Set(chunks);
    const pathsOf = (numbers: readonly number[]): string[] =>
        [...new Set(numbers.flatMap(chunk => disk.table.hash(chunk) ?? []))].map(hash => `vm/${chunkPath(hash)}`);
    const all = Array.from({ length: disk.table.length }, (_, chunk) => chunk);
    const layers = new Map<string, string[]>(preloaded.map(id => [id, []]));
    for (const [id, own] of byLayer) layers.set(id, pathsOf([...own].filter(chunk => ofLayers.has(chunk))));
    return { common: pathsOf([...manifest.disk.prefetch, ...all.filter(chunk => !ofLayers.has(chunk))]), layers };
}

async function preloadedLayers(disk: Disk): Promise<string[]> {
    const fs = await fileSystemOf(disk);
    const folder = await fs?.find(IMAGE_CONFIGS);
    if (!fs || folder === undefined) return [];
    const configs = await Promise.all((await fs.list(folder)).map(({ inode }) => fs.content(inode)));
    return configs.flatMap(config => diffIdsOf(String(config)));
}
