/** Where progress and files outlive the page: IndexedDB in the browser, memory in tests. */

/** The help that a student had in a step until it first passed. */
export interface StepHelp {
    hints: number;
    solution?: "shown" | "applied";
    /** Distinct wrong guesses, by question id. */
    wrong: Record<string, string[]>;
    /** The step has passed before, so nothing is added any more. */
    final?: true;
}

/** Progress in one version of a lesson. */
export interface VersionProgress {
    /** The lesson's. */
    version: number;
    /** Points of all its steps, by id, so that a result can be shown when this version is gone. Older records lack it. */
    points?: Record<string, number>;
    /** What help cost, in percent of a step's points; left out if it was free. */
    scoring?: { hint: number; solution: number; wrongGuess: number };
    /**
     * `workedAt`: the step's work was in the VM by then, which may be well before it passed. `origin`: the seed of the
     * browser in which it passed; see classroom/hand-in/origin.ts.
     */
    passed: Record<string, { at: number; attempts: number; workedAt?: number; origin?: string }>;
    /** What is open in the page. A reset closes it; `help` is what counts. */
    hintsShown: Record<string, number>;
    solutionShown: Record<string, boolean>;
    answers: Record<string, string>;
    /** By step id. Older records lack it. */
    help?: Record<string, StepHelp>;
    /** The first answer to each prediction, by question id. */
    predictions?: Record<string, string>;
    /** Scenes that have been set; left out if there are none. */
    scenes?: Record<string, boolean>;
}

/** Progress of one lesson as stored. */
export interface StoredProgress extends VersionProgress {
    /** Version of this record's format; absent means 1. */
    format?: number;
    lesson: string;
    /** Progress in the lesson's other versions; left out if there is none. */
    earlier?: VersionProgress[];
}

export interface ProgressStore {
    /** The data as stored: another version of this page, or a fault, may have written it. undefined: never saved. */
    load(lesson: string): Promise<unknown>;
    save(progress: StoredProgress): Promise<void>;
    clear(lesson: string): Promise<void>;
    /** Moves what is stored to a separate key (`asideKey`), where it is neither read nor overwritten. */
    setAside(lesson: string): Promise<void>;
}

/** Which tab holds a lesson. Each change is atomic, whatever other tabs do at the same moment. */
export interface ClaimStore {
    /** The tab that holds it. */
    holder(lesson: string): Promise<string | undefined>;
    /** Gives the lesson to `to` if `from` holds it now. Resolves to whether that was so. */
    pass(lesson: string, from: string | undefined, to: string | undefined): Promise<boolean>;
    /** Gives the lesson to `tab`, whichever tab holds it. */
    take(lesson: string, tab: string): Promise<void>;
}

/** What was typed into a file, and is not stored with the other files yet. */
export interface UnsavedText {
    path: string;
    text: string;
    /** The stored text that it began from. */
    base: string;
}

/** Synchronous, because a page that is closing does not wait for the database. */
export interface UnsavedTexts {
    read(): UnsavedText[];
    /** False if the browser refuses. */
    write(texts: readonly UnsavedText[]): boolean;
}

export interface WorkspaceStore {
    /**
     * Path relative to the workspace -> content, or undefined where the stored value is not content. undefined: never
     * saved.
     */
    load(lesson: string): Promise<Map<string, Uint8Array | undefined> | undefined>;
    put(lesson: string, path: string, bytes: Uint8Array): Promise<void>;
    remove(lesson: string, path: string): Promise<void>;
    clear(lesson: string): Promise<void>;
    /** As in `ProgressStore`, for one file. */
    setAside(lesson: string, path: string): Promise<void>;
    /** Absent where nothing outlives the page. */
    unsaved?: ((lesson: string) => UnsavedTexts | undefined) | undefined;
}

/** The key under which damaged data of `lesson` is kept. */
export const asideKey = (lesson: string): string => `${lesson}~damaged-${new Date().toISOString()}`;

export const isAsideKey = (key: string): boolean => key.includes("~damaged-");
