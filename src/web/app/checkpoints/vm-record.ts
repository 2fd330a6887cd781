import type { DrydockError } from "../../../shared/errors";
import type { KeptPoint } from "../../../machine/checkpoints";

/** How the running VM relates to the checkpoints. A fresh VM gets a new one. */
export class VmRecord {
    /** Ids of the checkpoint that it started from and of those saved from it. */
    readonly own = new Set<string>();
    /** Id of the newest of those. */
    newest: string | undefined;
    /** Id of the checkpoint in whose place it started, because that could not be restored. */
    unrestored: string | undefined;
    /** The newest of its own, by lesson. */
    readonly latest = new Map<string, KeptPoint>();
    /** Lessons for which it is noted that they resume in this VM. */
    readonly noted = new Set<string>();
    /** Lessons that have had something in this VM which their checkpoints lack. */
    readonly behind = new Set<string>();
    /** False while it has nothing that a fresh VM would not. */
    isUsed = false;
    /** The open lesson came to it while it was in use, and needs a checkpoint once it is ready. */
    isInherited = false;
    saving = 0;
    /** Of those saves, the ones with work that no checkpoint has yet. */
    unwritten = 0;
    /** Of the last save. */
    error: DrydockError | undefined;
}
