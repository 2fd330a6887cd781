import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, open, readFile, rm, truncate } from "node:fs/promises";
import { join } from "node:path";
import { renameWithRetry } from "../../shared/node/rename-with-retry";
import { baseIdOf } from "../image/base";
import { chunkPath, ChunkTable } from "../image/chunk-table";
import type { ImageManifest } from "../image/image";
import { LeftOut } from "../image/left-out";
import { decodeFrame } from "../image/zstd";

export interface ImageFolder {
    folder: string;
    manifest: ImageManifest;
}

const disks = new Map<string, Promise<string>>();

/** The image's disk as one file, made once for each base; machines that start together wait for the same one. */
export function diskOf(image: ImageFolder, folder: string): Promise<string> {
    // a site's image has the id of its base, but not all of its disk
    const { leftOut } = image.manifest.disk;
    const name = leftOut ? createHash("sha256").update(JSON.stringify(leftOut)).digest("hex") : "disk";
    const path = join(folder, `native-disk-${baseIdOf(image.manifest)}`, `${name}.img`);
    if (existsSync(path)) return Promise.resolve(path);
    const making = disks.get(path) ?? unpackDisk(image, path).finally(() => disks.delete(path));
    disks.set(path, making);
    return making;
}

async function unpackDisk({ folder, manifest: { disk } }: ImageFolder, path: string): Promise<string> {
    const part = `${path}.${process.pid}.part`;
    await mkdir(join(path, ".."), { recursive: true });
    console.error("Unpacking the VM's disk (once for each base) ...");
    const file = await open(part, "w");
    try {
        await truncate(part, disk.bytes);
        const table = new ChunkTable(await readFile(join(folder, disk.table.path)), disk.chunkBytes);
        const { leftOut: omitted } = disk;
        const leftOut =
            omitted && new LeftOut(omitted, disk.chunkBytes, () => readFile(join(folder, omitted.blocks.path)));
        for (let chunk = 0; chunk < table.length; chunk++) {
            const hash = table.hash(chunk);
            if (hash === undefined) continue;
            const bytes = leftOut?.has(chunk)
                ? await leftOut.substitute(chunk)
                : await decodeFrame(await readFile(join(folder, chunkPath(hash))), disk.chunkBytes);
            await file.write(bytes, 0, bytes.length, chunk * disk.chunkBytes);
        }
        await file.close();
        await renameWithRetry(part, path);
    } catch (thrown) {
        await file.close();
        await rm(part, { force: true });
        throw thrown;
    }
    return path;
}
