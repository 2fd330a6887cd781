import type { OpenTarget } from "../../../authoring/solver/guest-target";
import type { Action } from "../../../authoring/studio/recording/take";
import type { ExpectationResult } from "../../../course/checks/check";
import type { ProvingOptions } from "../../../authoring/solver/proof";
import type { Lesson, Step } from "../../../course/format/lesson";
import type { Proposal } from "../../../course/proposals/propose";
import type { Readable } from "../../../shared/state/store";
import type { Workbench } from "../workbench.svelte";

/** Where a recording begins. */
export interface Position {
    lesson: Lesson;
    /** How many steps are done. */
    index: number;
    /** The next step's setup has run too. */
    withSetup: boolean;
}

export interface Work {
    signal: AbortSignal;
    progress(text: string): void;
}

/** The machine as recordings use it. */
export interface RecordingMachine {
    /** What the author has done since the machine came to its position. */
    readonly actions: Readable<readonly Action[]>;
    readonly hasPosition: boolean;
    isAt(position: Position): boolean;
    /** From the nearest checkpoint, through the solutions of the steps after it. */
    goTo(position: Position, work: Work): Promise<void>;
    /** `actions` are part of the lesson now, and have led there. */
    advance(position: Position, work: Work): Promise<void>;
    /** The machine is at no position any more. */
    forget(): void;
    /** Resolves to the same actions with their new results. */
    perform(actions: readonly Action[], work: Work): Promise<Action[]>;
    /** Both see only the commands among `actions`. */
    propose(actions: readonly Action[], work: Work): Promise<Proposal[]>;
    judge(step: Step, actions: readonly Action[], work: Work): Promise<ExpectationResult[]>;
}

export type User = "author" | "student" | undefined;

/** The student's workbench with its one machine, which the studio's modes take turns at. */
export interface Bench {
    readonly workbench: Workbench;
    /** undefined: no machine runs. */
    readonly user: Readable<User>;
    /** Paths of the files written under Try. They outlast `stop`, but not another lesson, a recording or `startAsStudent`. */
    readonly triedFiles: readonly string[];
    /** In the student's view. Another folder than before stops the machine; the id may change with any typo. */
    show(lesson: Lesson, folder: string): Promise<void>;
    startAsStudent(lesson: Lesson): Promise<void>;
    /** A fresh machine for the files and progress that Try had before `stop`. */
    resumeAsStudent(): Promise<void>;
    stop(): void;
    /** A fresh machine without terminals on the screen. */
    openTarget(lesson: Lesson, signal: AbortSignal, watch?: Parameters<ProvingOptions["open"]>[1]): Promise<OpenTarget>;
}
