/** An image that can only boot cold, for a build that has to run a guest. */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { ImageManifest } from "../../../machine/image/image";
import { fillPool, placeChunks, planChunks } from "../formats/chunks";
import { addBytes } from "../formats/manifest-files";
import type { StageContext } from "../stage-runner/stage";
import { addBootParts, addTable, MEMORY, openDisk, QUICK_LEVEL, type BootParts } from "./image-parts";

export interface Draft extends BootParts {
    /** Path of the disk's file. */
    disk: string;
    /** Added to the kernel's command line. */
    options?: string;
}

export async function writeDraft(folder: string, draft: Draft, context: StageContext): Promise<void> {
    await mkdir(folder);
    const disk = await openDisk(draft.disk);
    try {
        context.progress("reading the disk");
        const plan = await planChunks(disk, context.signal);
        await fillPool(disk, plan, QUICK_LEVEL, context);
        await placeChunks(plan, QUICK_LEVEL, folder);
        const nothing = await addBytes(folder, new Uint8Array(1), "none");
        const boot = await addBootParts(folder, draft);
        const manifest: ImageManifest = {
            ...boot,
            commandLine: `${boot.commandLine} ${draft.options ?? ""}`,
            id: "draft",
            preloaded: [],
            disk: await addTable(folder, plan.table, disk.bytes, []),
            snapshot: { file: nothing, raw: nothing, memory: MEMORY },
            internet: { python: nothing, debian: nothing, node: nothing, go: nothing, hub: nothing },
        };
        await writeFile(join(folder, "image.json"), JSON.stringify(manifest));
    } finally {
        await disk.close();
    }
}
