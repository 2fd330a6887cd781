import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { PACKING, packFolder } from "../../../shared/node/file-serving/packed-files";
import type { BaseManifest, ImageFile } from "../../../machine/image/image";
import { openDisk } from "../../store/disk/image-disk";
import { fillPool, placeChunks, shareFolder } from "../formats/chunks";
import { compressZstd, decompress } from "../formats/compression";
import { addBytes } from "../formats/manifest-files";
import { defineStage, type Stage, type StageContext, type Workshop } from "../stage-runner/stage";
import { readBase, type BaseRecord } from "./base";

/**
 * The zstd level of the disk, which keeps the default site under 500 MB. Level 12 takes half as long, but is 6% larger.
 * Level 19 saves another 1%, and takes more than twice as long.
 */
const DISK_LEVEL = 15;
/** The first prompt waits for the snapshot. From this level on, zstd's window holds nearly all of it. */
const SNAPSHOT_LEVEL = 21;

/**
 * The same base in fewer bytes, for the network. That takes minutes, so the first start does not wait for it. The base's
 * id is a hash of what is uncompressed, so checkpoints fit both. Output: as that of the base.
 */
export function compressedBaseStage(workshop: Workshop, base: Stage): Stage {
    return defineStage(workshop, {
        name: `compressed-${base.name}`,
        code: [import.meta.filename],
        inputs: [],
        needs: [base],
        async run(context) {
            const { out } = context;
            const { manifest, layered } = await readBase(base.folder);
            await shareFolder(join(base.folder, "files"), join(out, "files"));
            const [file] = await Promise.all([
                compressSnapshot(out, manifest.snapshot.file),
                compressDisk(base.folder, manifest, context),
            ]);
            const record: BaseRecord = { manifest: { ...manifest, snapshot: { ...manifest.snapshot, file } }, layered };
            await writeFile(join(out, "base.json"), JSON.stringify(record));
            context.progress("compressing the emulator");
            await packFolder(join(out, "files"), PACKING.image);
        },
    });
}

/** Replaces the file. */
async function compressSnapshot(folder: string, { path }: ImageFile): Promise<ImageFile> {
    const state = await decompress(await readFile(join(folder, path)));
    await rm(join(folder, path));
    return addBytes(folder, await compressZstd(state, SNAPSHOT_LEVEL), "state.zst");
}

async function compressDisk(from: string, manifest: BaseManifest, context: StageContext): Promise<void> {
    const { table, chunk: read } = await openDisk(from, manifest);
    const contents = new Map<string, number>();
    for (let chunk = 0; chunk < table.length; chunk++) {
        const hash = table.hash(chunk);
        if (hash !== undefined) contents.set(hash, chunk);
    }
    await fillPool({ read }, { contents }, DISK_LEVEL, context);
    await placeChunks({ contents }, DISK_LEVEL, context.out);
}
