import type { RanIn } from "../../src/authoring/passes/pass";
import type { Queued } from "./queue";
import type { LessonEntry } from "./selection/project";
import type { TestFile } from "./selection/test-files";
import type { SuiteName } from "./suites";

export interface Outcome {
    passed: number;
    /** For each failure, what failed and, if that is known, why. */
    failures: string[];
    /** Tests that skipped themselves, each with its reason. */
    skipped?: string[];
    /** Neither a pass nor a failure, but worth a line in the summary. */
    notes?: string[];
    /** Only for a lesson. */
    ranIn?: RanIn;
}

export interface JobContext {
    log(text: string): void;
    /** Aborted when the run is interrupted. */
    signal: AbortSignal;
    /** For the job's child processes. */
    env?: Record<string, string>;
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

/** What a job with a guest tests. */
export type Subject = { kind: "test"; file: TestFile } | { kind: "lesson"; lesson: LessonEntry; ranIn: RanIn };

export interface Job extends Queued {
    suite: SuiteName | "setup";
    needs?: JobNeeds;
    /** It is not in the fixed set of `npm test`. */
    slow?: boolean;
    subject?: Subject;
    /** It tries only a part of what a record stands for: it can refute a pass, but not give one. */
    partial?: boolean;
    run(context: JobContext): Promise<Outcome>;
}

/** Something that this run leaves out. */
export interface Omission {
    suite: SuiteName | "setup";
    /** A job, a test file or a lesson; undefined for the whole suite. */
    name?: string;
    why: string;
}

export const hasPassed = ({ failures }: Pick<Outcome, "failures">): boolean => failures.length === 0;
