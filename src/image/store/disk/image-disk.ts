/** Reads the disk of an image's folder, without a VM. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Bytes } from "../../../shared/bytes/bytes";
import { chunkPath, ChunkTable } from "../../../machine/image/chunk-table";
import { LeftOut } from "../../../machine/image/left-out";
import type { ImageManifest } from "../../../machine/image/image";
import { decodeFrame } from "../../../machine/image/zstd";
import { Ext4 } from "./ext4";

export interface Disk {
    table: ChunkTable;
    /** Decoded. */
    chunk: (number: number) => Promise<Buffer>;
}

/** 16 MB. A class server reads the disk too, and must stay small. */
const CACHED_CHUNKS = 64;

/** The disk of the image in `folder`, which may itself come from a site. */
export async function openDisk(folder: string, { disk }: Pick<ImageManifest, "disk">): Promise<Disk> {
    const read = (path: string) => readFile(join(folder, path)) as Promise<Bytes>;
    const table = new ChunkTable(await read(disk.table.path), disk.chunkBytes, disk.bytes);
    const leftOut = disk.leftOut && new LeftOut(disk.leftOut, disk.chunkBytes, () => read(disk.leftOut!.blocks.path));
    const decode = async (number: number): Promise<Uint8Array> => {
        const hash = table.hash(number);
        if (hash === undefined) return new Uint8Array(disk.chunkBytes);
        if (leftOut?.has(number)) return leftOut.substitute(number);
        return decodeFrame(await read(chunkPath(hash)), disk.chunkBytes);
    };
    const decoded = new Map<number, Buffer>();
    return {
        table,
        async chunk(number) {
            const content = decoded.get(number) ?? Buffer.from(await decode(number));
            decoded.delete(number); // a Map keeps its order, so the first is the least recently used
            decoded.set(number, content);
            if (decoded.size > CACHED_CHUNKS) decoded.delete(decoded.keys().next().value!);
            return content;
        },
    };
}

/** undefined: the disk holds no ext4. */
export const fileSystemOf = ({ table: { chunkBytes }, chunk }: Disk): Promise<Ext4 | undefined> =>
    Ext4.open(async (offset, length) =>
        (await chunk(Math.floor(offset / chunkBytes))).subarray(offset % chunkBytes, (offset % chunkBytes) + length),
    );
