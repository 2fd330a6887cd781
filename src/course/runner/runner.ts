/** The lesson in progress. It knows steps and attempts, but nothing of panes. */
import type { CommandRecord, ExpectationResult } from "../checks/check";
import type { RunningCheck } from "../checks/runner/run";
import type { Stop } from "../../shared/async/lifetime";
import type { Readable } from "../../shared/state/store";
import type { Lesson, Step } from "../format/lesson";
import type { StoredProgress } from "../../shared/storage/stores";
import type { Translatable } from "../../shared/i18n/message";
import type { EarlierResult } from "./earlier-results";
import type { Prices, Score } from "./scoring/score";

export type { ExpectationResult };

/** `stale`: the check runs only on request, and this is what it found at the last one. */
export type StepResult = ExpectationResult & { stale?: true };

export type StepState =
    | { kind: "locked"; /** step ids */ waitsFor: string[] }
    | {
          kind: "open";
          /** results of the last attempt, if there was one */ results: StepResult[];
          attempts: number;
      }
    | { kind: "checking"; results: StepResult[]; attempts: number; running?: RunningCheck }
    | { kind: "passed"; results: StepResult[]; attempts: number; /** Milliseconds since 1970. */ at: number };

export interface LessonState {
    lesson: Lesson;
    /** The step the student is at: the first that has not passed, or one that they chose. "" in the playground, which has none. */
    current: string;
    steps: Record<string, StepState>;
    /** Hints opened so far, by step id. */
    hintsShown: Record<string, number>;
    solutionShown: Record<string, boolean>;
    /** The student's answers, by question id. */
    answers: Record<string, string>;
    /** The first answer to each prediction, by question id. */
    predictions: Readonly<Record<string, string>>;
    /** Why the current answer to a prediction is wrong, once the student has seen the outcome; by question id. */
    explanations: Readonly<Record<string, Translatable>>;
    /** Scenes that were set for this student before, in this machine or another; see lesson-setups.ts for the places. */
    scenesSet: Readonly<Record<string, boolean>>;
    points: { earned: number; possible: number };
    /** The points step by step, with the help behind them. */
    score: Score;
    /** What more help would cost, by step id. */
    prices: Readonly<Record<string, Prices>>;
    /** Results in the lesson's other versions. */
    earlier: readonly EarlierResult[];
    finished: boolean;
    /** Commands that bring back what the current step builds on, if that was lost with an earlier machine. None in a challenge. */
    lost: readonly string[];
}

/** Work in a machine that it no longer knows, because it was set back to an earlier point. Milliseconds since 1970. */
export interface Gap {
    from: number;
    to: number;
}

/** What an engine knows of the student's work, to be kept with the machine that it was done in. */
export interface EngineMemory {
    progress: StoredProgress;
    /** Those that ended in a terminal while the lesson was open, oldest first. */
    commands: readonly CommandRecord[];
}

export interface Engine extends Readable<LessonState> {
    /** Checks one step now and resolves to its state. A second call for the same step joins the first. */
    check(stepId: string, signal?: AbortSignal): Promise<StepState>;
    /** A command ended in a terminal: records it and checks the open steps in the background. */
    commandEnded(record: CommandRecord): void;
    /** Something that checks depend on may have changed (a file was saved): checks the open steps in the background. */
    checkSoon(): void;
    /** The machine that the student works in began at this time, in milliseconds since 1970. */
    inMachine(since: number, gaps?: readonly Gap[]): void;
    readonly memory: EngineMemory;
    /** Continues from what was kept; what is left out stays as it is. */
    recall(memory: Partial<EngineMemory>): void;
    /** In a project: a run of all tests has passed these items, and no others. */
    takeRun(passed: readonly string[]): void;
    choose(stepId: string): void;
    showHint(stepId: string): void;
    /** Does nothing in a challenge. `how`: "applied" if the page runs or saves any of it for the student. */
    showSolution(stepId: string, how?: "shown" | "applied"): void;
    /** Commits an answer. A wrong one goes on the step's record, so this is not for text that is still being typed. */
    answer(questionId: string, text: string): void;
    noteScene(place: string): void;
    /**
     * Ends the look in the background and resolves when no other check runs. No look begins until the returned function
     * is called.
     */
    holdChecks(): Promise<Stop>;
    /** Resolves when no progress is waiting to be saved. */
    idle(): Promise<void>;
    /** Forgets this lesson's progress (not the files, the help on its record, or results in its other versions). */
    reset(): Promise<void>;
    /** Cancels the checks under way and starts no more until something asks again: the student is in another lesson. */
    rest(): void;
    dispose(): void;
}

/** As its author's preview needs it, too. */
export interface LiveEngine extends Engine {
    /**
     * Replaces the lesson by what its author has saved. The steps that are still there keep their progress, unless the
     * lesson has another version.
     */
    revise(lesson: Lesson): void;
    readonly observed: Observed;
}

/** What the student did that the guest does not show. */
export interface Observed {
    commands: readonly CommandRecord[];
    /** By question id. */
    answers: ReadonlyMap<string, string>;
    /** When the student could begin with the step, in milliseconds since 1970; 0: with the lesson. */
    began: number;
}

/**
 * Runs a step's checks; one result for each expectation, in order. With `stopAtFailure` it may end after the first that
 * fails or cannot run. With `readsOnly`, checks that may change the guest do not run, and their result is "waiting".
 * Rejects with the signal's reason, or with a DrydockError if the checks could not run at all.
 */
export type CheckStep = (
    step: Step,
    observed: Observed,
    options: {
        signal: AbortSignal;
        stopAtFailure: boolean;
        readsOnly?: boolean;
        onStart?: (running: RunningCheck) => void;
    },
) => Promise<ExpectationResult[]>;
