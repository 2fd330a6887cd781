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

/** The disk of the image in `folder`, which may itself come from a site. */
export async function openDisk(folder: string, { disk }: Pick<ImageManifest, "disk">): Promise<Disk> {
    const read = (path: string) => readFile(join(folder, path)) as Promise<Bytes>;
    const table = new ChunkTable(await read(disk.table.path), disk.chunkBytes);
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
            if (!decoded.has(number)) decoded.set(number, Buffer.from(await decode(number)));
            return decoded.get(number)!;
        },
    };
}

/** undefined: the disk holds no ext4. */
export const fileSystemOf = ({ table: { chunkBytes }, chunk }: Disk): Promise<Ext4 | undefined> =>
    Ext4.open(async (offset, length) =>
        (await chunk(Math.floor(offset / chunkBytes))).subarray(offset % chunkBytes, (offset % chunkBytes) + length),
    );
