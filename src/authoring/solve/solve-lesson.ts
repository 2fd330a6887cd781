/** Solves one lesson under Node: in the VM, natively or on sandboxes. */
import type { Lesson } from "../../course/format/lesson";
import type { RanIn } from "../passes/pass";
import type { HowToProve, Proof, ProvingOptions, SolveNews } from "../solver/proof";
import { proveLesson } from "../solver/prove-lesson";
import type { StartSandbox } from "./sandbox-router";
import { openTarget } from "./solve-target";

export type { SolveNews };

export interface SolvedLesson extends Proof {
    /** A pass on a sandbox is never recorded. */
    ranIn: RanIn | "sandbox";
    /** Why a sandbox could not hold it, if it ran in the VM for that reason. */
    notOnSandbox?: string;
    /** Why it failed natively, if it was then retried in the VM. */
    nativeFailure?: string;
}

export interface HowToSolve extends HowToProve {
    /** Without the emulator. */
    native: boolean;
}

export interface SolvingOptions extends Partial<ProvingOptions> {
    /** On sandboxes, in place of the VM. */
    startSandbox?: StartSandbox;
}

export async function solveLesson(
    lesson: Lesson,
    { native, ...how }: HowToSolve,
    news: SolveNews,
    { startSandbox, ...options }: SolvingOptions = {},
): Promise<SolvedLesson> {
    const proof = await proveLesson(lesson, how, news, {
        open: (one, watch) => openTarget(one, { native, startSandbox, watch, signal: options.signal }),
        where: startSandbox ? " on a sandbox" : "",
        native,
        ...options,
    });
    return { ...proof, ranIn: startSandbox ? "sandbox" : native ? "native" : "vm" };
}
