import type { Queued } from "./queue";
import type { SuiteName } from "./suites";

export interface Outcome {
    passed: number;
    /** For each failure, what failed and, if that is known, why. */
    failures: string[];
    /** Tests that skipped themselves, each with its reason. */
    skipped?: string[];
    /** Neither a pass nor a failure, but worth a line in the summary. */
    notes?: string[];
}

export interface JobContext {
    log(text: string): void;
    /** Aborted when the run is interrupted. */
    signal: AbortSignal;
}

/** What must be installed or built before a job starts. */
export interface JobNeeds {
    /** The VM image, with these packs besides the core. */
    packs?: readonly string[];
    /** Ids of lessons whose prebuilt checkpoints it starts from. */
    prebuilt?: readonly string[];
    /** The built page and Chromium. */
    page?: boolean;
    go?: boolean;
    skopeo?: boolean;
    shellcheck?: boolean;
    /** Further Debian packages. */
    debian?: readonly string[] | undefined;
}

export interface Job extends Queued {
    suite: SuiteName | "setup";
    needs?: JobNeeds;
    run(context: JobContext): Promise<Outcome>;
    /** Called with --record, after `run`. */
    record?(passed: boolean): void;
}

/** Something that this run leaves out. */
export interface Omission {
    suite: SuiteName | "setup";
    /** A job, a test file or a lesson; undefined for the whole suite. */
    name?: string;
    why: string;
}

export const hasPassed = ({ failures }: Outcome): boolean => failures.length === 0;
