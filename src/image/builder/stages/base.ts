import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { PACKING, packFolder } from "../../../shared/node/file-serving/packed-files";
import type { BaseManifest } from "../../../machine/image/image";
import { fillPool, LayeredDisk, placeChunks, planChunks } from "../formats/chunks";
import { addFile, addFiles } from "../formats/manifest-files";
import { defineStage, type Stage } from "../stage-runner/stage";
import { addCommonParts, addTable, CHUNK_BYTES, MEMORY, type ImageParts } from "./image-parts";
import type { Inputs } from "./inputs";
import { readSnapshot } from "./snapshot";

/**
 * The zstd level for what is shipped. Level 19 makes it an eighth smaller but takes four times as long, minutes of a
 * build.
 */
const SHIPPED = 12;

/** Compresses the disk's chunks while the snapshot is being made: nearly all of them will not change. */
export function chunksStage({ workshop }: Inputs, disk: Stage): Stage {
    return defineStage(workshop, {
        name: "chunks",
        code: [import.meta.filename],
        inputs: [],
        needs: [disk],
        async run(context) {
            const file = await LayeredDisk.open(join(disk.folder, "disk.img"), CHUNK_BYTES);
            try {
                await fillPool(file, await planChunks(file, context.signal), SHIPPED, context);
            } finally {
                await file.close();
            }
        },
    });
}

/** base.json */
export interface BaseRecord {
    manifest: BaseManifest;
    /** The packs whose layers are preloaded on its disk. */
    layered: string[];
}

export const readBase = async (folder: string): Promise<BaseRecord> =>
    JSON.parse(await readFile(join(folder, "base.json"), "utf8")) as BaseRecord;

/** What a VM starts from. Output: base.json, and files/ and disk/ as in an image. */
export function baseStage(
    { workshop }: Inputs,
    { parts, snapshot, chunks }: { parts: ImageParts; snapshot: Stage; chunks: Stage },
    name: string,
    layered: readonly string[],
): Stage {
    return defineStage(workshop, {
        name,
        code: [import.meta.filename],
        inputs: layered,
        needs: [...Object.values(parts), snapshot, chunks],
        async run(context) {
            const { out } = context;
            const { files, raw, code, blocks } = await readSnapshot(snapshot);
            const disk = await LayeredDisk.open(join(parts.disk.folder, "disk.img"), CHUNK_BYTES, blocks);
            try {
                context.progress("reading the disk");
                const plan = await planChunks(disk, context.signal);
                await fillPool(disk, plan, SHIPPED, context);
                await placeChunks(plan, SHIPPED, out);
                const record: BaseRecord = {
                    manifest: {
                        ...(await addCommonParts(out, parts)),
                        disk: await addTable(out, plan.table, disk.bytes, []),
                        snapshot: {
                            file: await addFile(out, files.state),
                            raw,
                            memory: MEMORY,
                            code: { ...code, modules: await addFiles(out, files.code) },
                        },
                    },
                    layered: [...layered],
                };
                await writeFile(join(out, "base.json"), JSON.stringify(record));
            } finally {
                await disk.close();
            }
            context.progress("compressing the emulator");
            await packFolder(join(out, "files"), PACKING.image);
        },
    });
}
