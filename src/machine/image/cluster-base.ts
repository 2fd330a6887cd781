/**
 * A large cluster has a base of its own: the bare base, with the disk as the cluster's setup has left it. So that disk is
 * loaded on demand, and students' checkpoints name it as they name any base. A VM can start on it only from a checkpoint,
 * because the snapshot is still the bare base's.
 */
import * as v from "valibot";
import { damaged } from "../errors";
import { forClusters } from "./bare-base";
import { baseIdOf } from "./base";
import type { ImageFile, ImageManifest } from "./image";

/** Has the packs of its memory. `checkpoint`: as `preparedPath` gives it. */
export const partsFolder = (checkpoint: string): string => checkpoint.replace(/\.point$/, ".parts/");

/** In that folder: the `ImageFile` of the disk's chunk table. */
export const DISK_INDEX = "disk.json";

/** In the checkpoint, in place of its packs: by the name of each, its `ImageFile` in that folder. */
export const PACK_INDEX = "packs.json";

export const listedFile = v.object({
    path: v.pipe(v.string(), v.regex(/^(files\/)?\w[\w.-]*$/)),
    bytes: v.pipe(v.number(), v.integer(), v.minValue(0)),
    sha256: v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/)),
});

/** `index`: the content of `DISK_INDEX`. The result's `id` is that of the base. Throws "image.damaged". */
export function clusterBase(image: ImageManifest, index: string): ImageManifest {
    const bare = forClusters(image);
    // the bare base prefetches for builds, and for programs that a cluster has in memory already
    const base = { ...bare, disk: { ...bare.disk, table: tableIn(index), prefetch: [] } };
    return { ...base, id: baseIdOf(base) };
}

function tableIn(index: string): ImageFile {
    try {
        return v.parse(listedFile, JSON.parse(index));
    } catch (thrown) {
        throw damaged(DISK_INDEX, thrown);
    }
}
