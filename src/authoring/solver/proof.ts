/** What proving a lesson or a project takes, and what comes of it. */
import type { RequestWatch } from "../../course/project/request-watch";
import type { Lesson } from "../../course/format/lesson";
import type { OpenTarget } from "./guest-target";
import type { ProseReport } from "./prose/run";
import type { resultsOf, StepReport } from "./solve-run";
import type { CopiedReport } from "./students/copied";

export interface Proof {
    lesson: string;
    /** Of all its machines together. */
    seconds: number;
    /** Machines that stopped answering; after the first one the lesson was tried once more. */
    lostMachines: number;
    steps: (Pick<StepReport, "step" | "seconds" | "checkSeconds" | "checkInstructions" | "commands" | "keptBytes"> & {
        run: number;
    })[];
    results: ReturnType<typeof resultsOf>;
    /** undefined without --prose. */
    prose: ProseReport[] | undefined;
    /** Only for a challenge: what another student's solution passed. */
    copied?: CopiedReport;
    /** The solution works, and so does the text if it was followed. */
    passed: boolean;
}

export interface HowToProve {
    runs: number;
    prose: boolean;
    /** Seconds between two steps of the run by the text. */
    pause?: number;
    /** Interrupt the lesson after each step, as a reload of the page does. */
    reloads: boolean;
    verbose: boolean;
}

/** What the person who waits is told. */
export interface SolveNews {
    /** Lines that stay. */
    say(text: string): void;
    /** What goes on now, in a few words. */
    progress(text: string): void;
    /** A step has ended in one of the runs, which count from 1, or in the run by the text. */
    onStep?(report: Pick<StepReport, "step" | "problem">, run: number | "text"): void;
}

export interface ProvingOptions {
    signal?: AbortSignal | undefined;
    /** Makes a fresh machine. */
    /** `watch`: wraps the handler of the guest's requests. */
    open: (lesson: Lesson, watch?: RequestWatch["watch"]) => Promise<OpenTarget>;
    /** For the verdict: " on a sandbox". */
    where?: string;
    /** `open` makes native guests. */
    native?: boolean | undefined;
    /** The later runs take these in turn. */
    variants?: readonly Lesson[] | undefined;
    /** Whose solution must not complete the challenge. */
    classmate?: Lesson | undefined;
    /** Does work that takes a machine, as soon as there is room for one. When left out, there is room for one at a time. */
    inRoom?: <Result>(work: () => Promise<Result>) => Promise<Result>;
}
