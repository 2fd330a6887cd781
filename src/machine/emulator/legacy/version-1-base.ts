/**
 * A version 1 checkpoint names its base by an image id, which hashes the build's inputs: two builds with that id have
 * different snapshots and disks. So its other data has to show that it belongs on the base at hand.
 *
 * On a snapshot, the network card's MAC address shows it: v86 draws 24 random bits of it at a cold boot, and every state
 * that descends from that boot keeps them (`MachinePoints.restore` compares it). A VM that booted cold has an address of
 * its own and depends only on the disk, for which there is the weaker evidence below.
 */
import { inParallel } from "../../../shared/async/parallel";
import type { ChunkStore } from "../disk/chunk-store";
import { pointOfOtherImage } from "../../errors";
import { baseIdOf } from "../../image/base";
import type { ImageManifest } from "../../image/image";
import { PAGE_BYTES } from "../saved-state";
import { CHUNKS_AT_ONCE } from "../checkpoints/place-checkpoint";
import type { PointRecord } from "../checkpoints/checkpoint-record";

/** Throws "point.other-image" for a cold-booted VM that was saved before its image was built. */
export function refuseLaterBuild({ image, onSnapshot, at }: PointRecord, manifest: ImageManifest): void {
    if (!onSnapshot && image !== baseIdOf(manifest) && at < Date.parse(manifest.builtAt))
        throw pointOfOtherImage(image, new Error(`the image was built again at ${manifest.builtAt}`));
}

/** `copies`: pages of the disk that the checkpoint ran on, by number. Rejects with "point.other-image" if one differs. */
export async function refuseOtherDisk(
    { image }: PointRecord,
    copies: ReadonlyMap<number, Uint8Array>,
    chunks: Pick<ChunkStore, "table" | "load">,
): Promise<void> {
    const { chunkBytes } = chunks.table;
    await inParallel(CHUNKS_AT_ONCE, [...copies].sort(byNumber), async ([number, copy]) => {
        const start = number * PAGE_BYTES;
        const chunk = await chunks.load(Math.floor(start / chunkBytes));
        const page = chunk.subarray(start % chunkBytes);
        if (copy.some((byte, at) => byte !== page[at]))
            throw pointOfOtherImage(image, new Error(`block ${number} of the disk differs`));
    });
}

/** So that each chunk is loaded once. */
const byNumber = ([one]: [number, unknown], [other]: [number, unknown]): number => one - other;
