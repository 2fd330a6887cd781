/**
 * A base has the layers of all large images unpacked on its disk, whether or not a site offers those images. This finds the
 * chunks that hold nothing else. The chunk table stays as it is, and so does the base's id: checkpoints remain valid when
 * a pack is added or removed.
 */
import { deflateRawSync } from "node:zlib";
import type { Extent } from "../../../image/store/disk/ext4";
import { fileSystemOf, type Disk } from "../../../image/store/disk/image-disk";
import { BLOCK_BYTES, BLOCK_HEADER } from "../../../machine/image/left-out";
import type { LeftOutChunks } from "../../../machine/image/image";

const LAYER_RECORDS = "var/lib/docker/image/overlay2/layerdb/sha256";
const LAYER_FOLDERS = "var/lib/docker/overlay2";

export interface UnusedChunks {
    /** Ascending. */
    chunks: number[];
    /** The content of `LeftOutChunks.blocks`. */
    blocks: Uint8Array;
    /** By the diff id of each other layer, all chunks that hold a part of it. */
    byLayer: Map<string, Set<number>>;
}

/** `layers`: the diff ids of the layers that stay. `pinned`: chunks that stay whatever they hold. */
export async function unusedChunks(
    disk: Disk,
    layers: ReadonlySet<string>,
    pinned: ReadonlySet<number> = new Set(),
): Promise<UnusedChunks> {
    const { files, folders, byLayer } = await blocksOfOtherLayers(disk, layers);
    const perChunk = disk.table.chunkBytes / BLOCK_BYTES;
    const candidates = [...new Set([...files].map(block => Math.floor(block / perChunk)))].sort((a, b) => a - b);
    const chunks: number[] = [];
    const saved: Buffer[] = [];
    for (const chunk of candidates.filter(one => !pinned.has(one) && disk.table.hash(one) !== undefined)) {
        const others: [number, Buffer][] = [];
        for (let index = 0; index < perChunk; index++)
            if (!files.has(chunk * perChunk + index)) {
                const content = (await disk.chunk(chunk)).subarray(index * BLOCK_BYTES, (index + 1) * BLOCK_BYTES);
                others.push([chunk * perChunk + index, content]);
            }
        if (!others.every(([block, content]) => folders.has(block) || content.every(byte => byte === 0))) continue;
        chunks.push(chunk);
        for (const [block, content] of others) {
            const header = Buffer.alloc(BLOCK_HEADER);
            header.writeUInt32LE(block);
            saved.push(header, content);
        }
    }
    return { chunks, blocks: deflateRawSync(Buffer.concat(saved)), byLayer };
}

/** Numbers of the blocks that hold the files, and the folders, of the layers in the engine's store other than these. */
async function blocksOfOtherLayers(disk: Disk, layers: ReadonlySet<string>) {
    const blocks = { files: new Set<number>(), folders: new Set<number>(), byLayer: new Map<string, Set<number>>() };
    const fs = await fileSystemOf(disk);
    const records = await fs?.find(LAYER_RECORDS);
    if (!fs || records === undefined) return blocks;
    const add = (to: Set<number>, chunks: Set<number>, extents: readonly Extent[]): void => {
        for (const { offset, length } of extents)
            for (let at = Math.ceil(offset / BLOCK_BYTES); (at + 1) * BLOCK_BYTES <= offset + length; at++) {
                to.add(at);
                chunks.add(Math.floor((at * BLOCK_BYTES) / disk.table.chunkBytes));
            }
    };
    const walk = async (folder: number, chunks: Set<number>): Promise<void> => {
        add(blocks.folders, chunks, await fs.extents(folder));
        for (const { inode, kind } of await fs.list(folder))
            if (kind === "folder") await walk(inode, chunks);
            else if (kind === "file") add(blocks.files, chunks, await fs.extents(inode));
    };
    for (const record of await fs.list(records)) {
        const [diff, cacheId] = [await fs.file("diff", record.inode), await fs.file("cache-id", record.inode)];
        if (diff === undefined || cacheId === undefined || layers.has(String(diff))) continue;
        const folder = await fs.find(`${LAYER_FOLDERS}/${String(cacheId)}/diff`);
        if (folder === undefined) continue;
        const chunks = blocks.byLayer.get(String(diff)) ?? new Set<number>();
        blocks.byLayer.set(String(diff), chunks);
        await walk(folder, chunks);
    }
    return blocks;
}

/** `chunks`: ascending. */
export function rangesOf(chunks: readonly number[]): LeftOutChunks["ranges"] {
    const ranges: LeftOutChunks["ranges"] = [];
    for (const chunk of chunks) {
        const last = ranges.at(-1);
        if (last && last[0] + last[1] === chunk) last[1]++;
        else ranges.push([chunk, 1]);
    }
    return ranges;
}
