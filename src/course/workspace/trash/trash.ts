/** What a deletion, a reset or a replacement removes is copied first, so that it can be restored after a reload too. */
import type { DrydockError } from "../../../shared/errors";
import type { Readable } from "../../../shared/state/store";

export const TRASH_LIMITS = {
    /** Items of one lesson; the oldest is dropped. */
    items: 30,
    /** Bytes of all of them; the oldest is dropped. */
    bytes: 100 << 20,
    /** Bytes of one item. */
    itemBytes: 50 << 20,
    /** Links, and files that only the VM has, in one item: each takes a request to the VM. */
    fromGuest: 500,
} as const;

export const TRASH_REASONS = ["deleted", "reset", "replaced", "checkpoint", "restored"] as const;
export type TrashReason = (typeof TRASH_REASONS)[number];

/** What one change removed or overwrote. */
export interface TrashItem {
    id: string;
    /** Milliseconds since 1970; undefined for the copy that releases without a trash made before a reset. */
    at?: number | undefined;
    reason: TrashReason;
    /** The first few of its topmost paths. */
    paths: string[];
    /** Files and links. */
    files: number;
    bytes: number;
}

/** Why a change could not be undone in full. */
export type Loss = { kind: "limit"; paths: readonly string[] } | { kind: "storage"; error: DrydockError };

export interface TrashOptions {
    /**
     * Asked before anything changes; false rejects with an AbortError. Without it, what is over the limits is removed,
     * and a storage error rejects.
     */
    confirm?: (loss: Loss) => Promise<boolean>;
    /** Writes only what a challenge's recording can hold: no modes, links or large files. */
    recordable?: boolean;
}

export interface TrashResult {
    /** The id of the item that undoes the change; undefined if nothing changed, or the copy could not be stored. */
    item: string | undefined;
    /** The paths that `recordable` kept from being restored as they were. */
    leftOut: string[];
}

export interface Trash {
    /** Newest first. */
    readonly items: Readable<readonly TrashItem[]>;
    /** Deletes a file, or a folder with everything in it. */
    remove(path: string, options?: TrashOptions): Promise<TrashResult>;
    /**
     * Leaves only the starter files and what the setups have written. `starterOnly` is for a lesson whose setups will
     * run again.
     */
    reset(options?: TrashOptions & { starterOnly?: boolean }): Promise<TrashResult>;
    /**
     * Undoes a change. The item stays, and whatever this overwrites becomes another. Rejects with
     * "workspace.needs-machine" and "workspace.nothing-to-undo".
     */
    restore(id: string, options?: TrashOptions): Promise<TrashResult>;
    /** Copies files that are about to be overwritten. */
    backUp(paths: readonly string[], options?: TrashOptions): Promise<TrashResult>;
    /** Deletes an item permanently. */
    purge(id: string): Promise<void>;
}
