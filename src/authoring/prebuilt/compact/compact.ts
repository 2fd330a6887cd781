/** Derives from a cluster's checkpoint the form that starts fastest: its memory in zstd packs, its disk as a base of its own. */
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Bytes } from "../../../shared/bytes/bytes";
import { addBytes } from "../../../image/builder/formats/manifest-files";
import { run } from "../../../image/builder/stage-runner/program";
import type { StageContext } from "../../../image/builder/stage-runner/stage";
import { separateDiskOf } from "../../../machine/emulator/node/separate-disk";
import { chunkPath } from "../../../machine/image/chunk-table";
import { clusterBase, DISK_INDEX } from "../../../machine/image/cluster-base";
import { dropCaches, type PrebuiltCluster } from "./drop-caches";

/** In the stage's folder, beside `DISK_INDEX` and the image's folders `disk` and `files`. */
export const COMPACTED = { checkpoint: "checkpoint.point", packs: "packs" } as const;

/** The highest levels would take many minutes for Spark's gigabyte. */
const ZSTD = ["-q", "-f", "--rm", "--no-check", "-12"];

export async function compactCluster(cluster: PrebuiltCluster, context: StageContext): Promise<void> {
    const { out, log, signal } = context;
    const { folder, manifest } = cluster.image;
    const zstd = (...argv: string[]) => run("zstd", [...ZSTD, ...argv], { log, signal, cwd: out });
    const write = async (path: string, content: Bytes | string): Promise<void> => {
        signal.throwIfAborted();
        await mkdir(dirname(join(out, path)), { recursive: true });
        await writeFile(join(out, path), content);
    };
    const work = join(out, "work");
    await mkdir(work);
    context.progress("dropping the guest's page cache");
    const id = await dropCaches(cluster, work, signal);
    context.progress("compressing its memory");
    const checkpoint = await separateDiskOf(work, id, folder, {
        writeChunk: (hash, bytes) => write(chunkPath(hash).replace(/\.zst$/, ""), bytes),
        async writeTable(table) {
            const index = JSON.stringify(await addBytes(out, table, "chunks.bin"));
            await write(DISK_INDEX, index);
            return clusterBase(manifest, index).id;
        },
        writePack: (name, bytes) => write(join(COMPACTED.packs, name), bytes),
        async compress(raw) {
            await write("work/part", raw);
            await zstd("--long=23", "work/part");
            return new Uint8Array(await readFile(join(work, "part.zst")));
        },
    });
    await writeFile(join(out, COMPACTED.checkpoint), checkpoint.stream());
    context.progress("compressing its disk");
    await zstd("-r", "disk");
    await rm(work, { recursive: true });
}
