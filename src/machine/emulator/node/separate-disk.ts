/** What the build needs to give a checkpoint a base of its own. */
import { pathToFileURL } from "node:url";
import { ChunkTable, HASH_BYTES } from "../../image/chunk-table";
import { findBase } from "../../image/find-base";
import { ImageLoader } from "../../image/loader";
import { PointStore } from "../checkpoints/checkpoint-store";
import { separateDisk, type SeparatedFiles } from "../checkpoints/separate-disk";
import { ChunkStore } from "../disk/chunk-store";
import { fetchFile } from "./file-fetch";
import { FolderFiles } from "./folder-files";

/** `folder`: the machine's `pointsFolder`. `image`: the folder of the image that it ran. */
export async function separateDiskOf(folder: string, id: string, image: string, files: SeparatedFiles): Promise<Blob> {
    const point = await new PointStore(new FolderFiles(folder)).open(id);
    const base = pathToFileURL(`${image}/`).href;
    const loader = new ImageLoader(base, fetchFile);
    const { disk } = await findBase(loader, await loader.manifest(), point.record.image);
    const { chunkBytes } = disk;
    // with room for the chunks that the checkpoint has written beyond its end
    const table = new Uint8Array((disk.bytes / disk.chunkBytes) * HASH_BYTES);
    table.set(await loader.file(disk.table));
    const chunks = new ChunkStore({ base, fetchFile, table: new ChunkTable(table, chunkBytes), patience: 0 });
    return separateDisk(point, { table, chunkBytes, loadChunk: chunk => chunks.load(chunk) }, files);
}
