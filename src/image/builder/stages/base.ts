import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { BaseManifest } from "../../../machine/image/image";
import { fillPool, placeChunks, planChunks } from "../formats/chunks";
import { addFile } from "../formats/manifest-files";
import { defineStage, type Stage } from "../stage-runner/stage";
import type { Preloaded } from "./disk";
import { addBootParts, addTable, MEMORY, openDisk, QUICK_LEVEL, type ImageParts } from "./image-parts";
import type { Inputs } from "./inputs";
import { readSnapshot } from "./snapshot";

/** base.json */
export interface BaseRecord {
    manifest: BaseManifest;
    /** The packs whose layers are preloaded on its disk. */
    layered: string[];
}

export const readBase = async (folder: string): Promise<BaseRecord> =>
    JSON.parse(await readFile(join(folder, "base.json"), "utf8")) as BaseRecord;

/** What a VM starts from, hardly compressed. Output: base.json, and files/ and disk/ as in an image. */
export function baseStage(
    { workshop }: Inputs,
    { parts, snapshot }: { parts: ImageParts; snapshot: Stage },
    name: string,
    layered: string[],
): Stage {
    return defineStage(workshop, {
        name,
        code: [import.meta.filename],
        inputs: layered,
        needs: [...Object.values(parts), snapshot],
        async run(context) {
            const { out } = context;
            const { file, raw, blocks } = await readSnapshot(snapshot);
            const disk = await openDisk(join(parts.disk.folder, "disk.img"), blocks);
            try {
                context.progress("reading the disk");
                const plan = await planChunks(disk, context.signal);
                await fillPool(disk, plan, QUICK_LEVEL, context);
                await placeChunks(plan, QUICK_LEVEL, out);
                const preloaded = await readFile(join(parts.disk.folder, "preloaded.json"), "utf8");
                const record: BaseRecord = {
                    manifest: {
                        ...(await addBootParts(out, parts)),
                        preloaded: JSON.parse(preloaded) as Preloaded[],
                        disk: await addTable(out, plan.table, disk.bytes, []),
                        snapshot: { file: await addFile(out, file), raw, memory: MEMORY },
                    },
                    layered,
                };
                await writeFile(join(out, "base.json"), JSON.stringify(record));
            } finally {
                await disk.close();
            }
        },
    });
}
