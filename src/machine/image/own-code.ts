/** A cluster's prebuilt checkpoint has precompiled code of its own, in a folder beside it. */
import { CLUSTER_KINDS } from "../../shared/domain/cluster-kinds";

const CLUSTER_CHECKPOINT = new RegExp(`^prepared/cluster-(${CLUSTER_KINDS.join("|")})-[0-9a-f]+\\.point$`);

/** In that folder: a `PrecompiledCode` as JSON, whose paths are relative to the folder. */
export const OWN_CODE_INDEX = "index.json";

/** The table index of its first page. The base's code lies below. */
export const FIRST_OWN_INDEX = 32_768;

/** `checkpoint`: as `preparedPath` gives it. undefined for one that has no such code. */
export const ownCodeFolder = (checkpoint: string): string | undefined =>
    CLUSTER_CHECKPOINT.test(checkpoint) ? checkpoint.replace(/\.point$/, ".code/") : undefined;
