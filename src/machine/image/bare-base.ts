/**
 * The second base of an image, on which clusters run. It has neither Python nor the layers of large images, so it stays
 * the same, and the clusters' prebuilt checkpoints stay valid, when those change.
 */
import { CLUSTER_KINDS } from "../../shared/domain/cluster-kinds";
import { baseIdOf } from "./base";
import type { ImageManifest } from "./image";

const CLUSTER_CHECKPOINT = new RegExp(`^prepared/cluster-(${CLUSTER_KINDS.join("|")})-[0-9a-f]+\\.point$`);

/** `path`: as `preparedPath` gives it. */
export const isClusterCheckpoint = (path: string): boolean => CLUSTER_CHECKPOINT.test(path);

/** The image as a cluster's VM has it. One without a bare base, as earlier releases built it, runs clusters on its main base. */
export function forClusters(image: ImageManifest): ImageManifest {
    const { bareBase, ...rest } = image;
    return bareBase ? { ...rest, initrd: undefined, ...bareBase } : image;
}

/** The image on each of its bases, the main one first. */
export const basesOf = (image: ImageManifest): ImageManifest[] =>
    image.bareBase ? [image, forClusters(image)] : [image];

/** The image on its base `id`, if it has that. A version 1 checkpoint names the main one by the image's id. */
export const onBase = (image: ImageManifest, id: string): ImageManifest | undefined =>
    basesOf(image).find(one => id === baseIdOf(one) || id === one.id);
