/** Variants of the current image, as upgrades leave them. They are hard-linked copies, so they take no build and no room. */
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll } from "vitest";
import { cacheFolder } from "../../src/shared/node/cache";
import { currentImage } from "../../src/image/store/current-image";
import { addBytes } from "../../src/image/builder/formats/manifest-files";
import { HASH_BYTES } from "../../src/machine/image/chunk-table";
import type { ImageManifest } from "../../src/machine/image/image";
import { createNodeMachine } from "../../src/machine/emulator/node/node-machine";
import { zstdCompressSync } from "../unit/machine/emulator/zstd-frame";
import { imageBase } from "./machine";

/** May add files to `folder`, but must not write into any: they are the current image's too. */
type Change = (manifest: ImageManifest, folder: string) => Promise<ImageManifest>;

/** Call it at the top of a test file. What it returns makes a variant and resolves to its folder. */
export function imageVariants(): (change: Change) => Promise<string> {
    const folders: string[] = [];
    afterAll(() => Promise.all(folders.map(folder => rm(folder, { recursive: true, force: true }))));
    return async change => {
        const current = await currentImage();
        const folder = await mkdtemp(join(cacheFolder(), "test-image-")); // links need the same file system
        folders.push(folder);
        await promisify(execFile)("cp", ["-al", `${current.folder}/.`, folder]);
        await rm(join(folder, "image.json"));
        await writeFile(join(folder, "image.json"), JSON.stringify(await change(current.manifest, folder)));
        return folder;
    };
}

/** As after adding a pack: the same base. */
export const otherId: Change = async manifest => ({ ...manifest, id: "0123456789abcdef" });

/** Another base that boots like the current one: the disk's last unused chunk is a copy of its first. */
export const otherDisk: Change = async (manifest, folder) => {
    const { disk } = manifest;
    const table = await readFile(join(folder, disk.table.path));
    let at = table.length - HASH_BYTES;
    while (table.subarray(at, at + HASH_BYTES).some(byte => byte !== 0)) at -= HASH_BYTES;
    table.copy(table, at, 0, HASH_BYTES);
    await rm(join(folder, disk.table.path));
    return {
        ...manifest,
        id: "fedcba9876543210",
        disk: { ...disk, table: await addBytes(folder, table, "chunks.bin") },
    };
};

/** As after a clean rebuild: the same id, and a snapshot of another boot. That boot has only just begun. */
export const otherSnapshot: Change = async (manifest, folder) => {
    const machine = createNodeMachine({ image: { base: await imageBase() }, boot: "cold" });
    try {
        await machine.start();
        const { state } = await machine.save();
        const raw = { bytes: state.length, sha256: createHash("sha256").update(state).digest("hex") };
        const file = await addBytes(folder, zstdCompressSync(state), "state.zst");
        return { ...manifest, snapshot: { file, raw, memory: manifest.snapshot.memory } };
    } finally {
        await machine.stop();
    }
};
