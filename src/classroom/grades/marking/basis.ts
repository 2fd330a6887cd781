import type { StepMark } from "./mark";

/** Whether replays have decided the passes in a mark's challenges. "none": there are none, or all are overridden. */
export type Basis = "unverified" | "verified" | "none";

export function basisOf(steps: readonly StepMark[]): Basis {
    if (steps.some(({ unverified }) => unverified)) return "unverified";
    return steps.some(({ verdict, override }) => verdict && !override) ? "verified" : "none";
}
