/**
 * A base is what a checkpoint is a delta against: the emulator, the disk and the snapshot. Images that differ only in
 * their packs share one.
 */
import type { ImageManifest } from "./image";

type Base = Pick<ImageManifest, "emulator" | "disk" | "snapshot">;

/** Identifies a base by its content: two builds from the same inputs have different snapshots, and so different ids. */
export const baseIdOf = ({ emulator, disk, snapshot }: Base): string =>
    snapshot.raw.sha256.slice(0, 16) + disk.table.sha256.slice(0, 16) + emulator.wasm.sha256.slice(0, 8);

/**
 * Where a site serves the manifest of a base that it still has, relative to image.json, like the paths inside it. `id`
 * is a base id, or the image id that checkpoints of release 318b8ed carry.
 */
export const basePath = (id: string): string => `bases/${id}.json`;
