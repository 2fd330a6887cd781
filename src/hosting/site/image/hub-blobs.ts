/** Apart from hub-part.ts, which imports the builder: the portable folder's server bundles this. */
import * as v from "valibot";

export const blobPath = (digest: string): string => `internet/hub/blobs/${digest.replace(":", "/")}`;

const configSchema = v.object({ rootfs: v.object({ diff_ids: v.array(v.string()) }) });

/** Of the layers that an image's configuration names. */
export const diffIdsOf = (config: string): string[] => v.parse(configSchema, JSON.parse(config)).rootfs.diff_ids;
