/** Kept machines as the interface sees them: the one that runs, and earlier ones. `web/app/checkpoints/checkpoint-list.ts` is the real part. */
import type { DrydockError } from "../../../shared/errors";
import type { Readable } from "../../../shared/state/store";
import type { KeptPoint, SetAsidePoint } from "../../../machine/checkpoints";

/**
 * `at`: when the machine that runs was kept last for the open lesson, in milliseconds since 1970; undefined: not yet.
 * "unsaved": it has changed since.
 */
export type KeepState =
    | { kind: "resting" | "unsaved" | "keeping"; at: number | undefined }
    | { kind: "failed"; at: number | undefined; error: DrydockError };

/** The names that Drydock gives to checkpoints. They are stored in English; `titleOf` translates them. */
export const BEFORE_GOING_BACK = "Before going back";
export const NOT_RESTORED = "Could not be restored";
export const PARTLY_RESTORED = "Not fully restored";

export interface KeptMachine extends KeptPoint {
    /** The site no longer has its base: only files and progress of this one can be used. */
    older: boolean;
}

/** What the student would no longer have after going back. */
export interface Difference {
    /** Titles of steps that have passed since. */
    steps: readonly string[];
    /** Paths of files that have changed since, if that is known. */
    files: readonly string[];
}

/** Bytes. */
export interface StorageSpace {
    /** By all kept machines, with what they share. */
    machines: number;
    /** By all that the browser keeps for this site; undefined: it does not say. */
    site: { used: number; free: number } | undefined;
}

/** Everything rejects with a DrydockError. */
export interface KeptMachines {
    readonly state: Readable<KeepState>;
    /** Newest first, of all lessons. */
    list(): Promise<readonly KeptMachine[]>;
    /** Checkpoints that cannot be read. `remove` takes their ids too. */
    setAside(): Promise<readonly SetAsidePoint[]>;
    /** Keeps the machine that runs, until the student removes it. */
    keep(name: string): Promise<void>;
    /** Compared with now. undefined: it belongs to another lesson. */
    difference(id: string): Promise<Difference | undefined>;
    /** Loads the page anew with machine, files and progress of that moment. */
    goBack(id: string): Promise<void>;
    /** Loads the page anew with the machine as it was kept last. */
    goOn(): Promise<void>;
    name(id: string, name: string): Promise<void>;
    remove(id: string): Promise<void>;
    export(id: string): Promise<Blob>;
    import(file: Blob): Promise<KeptMachine>;
    space(): Promise<StorageSpace>;
}
