/** Derives from a cluster's checkpoint the form that starts fastest: its memory in zstd packs, its disk as a base of its own. */
import { mkdir, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { compressZstd } from "../../../image/builder/formats/compression";
import { addBytes } from "../../../image/builder/formats/manifest-files";
import type { StageContext } from "../../../image/builder/stage-runner/stage";
import { separateDiskOf } from "../../../machine/emulator/node/separate-disk";
import { chunkPath } from "../../../machine/image/chunk-table";
import { clusterBase, DISK_INDEX } from "../../../machine/image/cluster-base";
import { dropCaches, type PrebuiltCluster } from "./drop-caches";

/** In the stage's folder, beside `DISK_INDEX` and the image's folders `disk` and `files`. */
export const COMPACTED = { checkpoint: "checkpoint.point", packs: "packs" } as const;

/** The highest levels would take many minutes for Spark's gigabyte. */
const LEVEL = 12;

export async function compactCluster(cluster: PrebuiltCluster, context: StageContext): Promise<void> {
    const { out, signal } = context;
    const { folder, manifest } = cluster.image;
    const write = async (path: string, content: Uint8Array | string): Promise<void> => {
        signal.throwIfAborted();
        await mkdir(dirname(join(out, path)), { recursive: true });
        await writeFile(join(out, path), content);
    };
    const work = join(out, "work");
    await mkdir(work);
    context.progress("dropping the guest's page cache");
    const id = await dropCaches(cluster, work, signal);
    context.progress("compressing its memory and disk");
    const checkpoint = await separateDiskOf(work, id, folder, {
        writeChunk: async (hash, bytes) => write(chunkPath(hash), await compressZstd(bytes, LEVEL)),
        async writeTable(table) {
            const index = JSON.stringify(await addBytes(out, table, "chunks.bin"));
            await write(DISK_INDEX, index);
            return clusterBase(manifest, index).id;
        },
        writePack: (name, bytes) => write(join(COMPACTED.packs, name), bytes),
        compress: async raw => new Uint8Array(await compressZstd(raw, LEVEL)),
    });
    await writeFile(join(out, COMPACTED.checkpoint), checkpoint.stream());
    await rm(work, { recursive: true });
}
