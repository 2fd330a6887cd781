/** The field `within`: an orchestrator works on after the command has returned, so its checks may wait for it. */
import * as v from "valibot";
import { delay } from "../../shared/async/abort";
import type { CheckResult } from "./check";
import { CHECK_LIMIT } from "./limits";
import type { Fail } from "./outcome";

const longestSeconds = 120;

/** Milliseconds between two looks. Each takes processor time from what is starting. */
const pause = 2_000;

export const within = v.optional(
    v.pipe(
        v.number(),
        v.minValue(0, "must not be negative"),
        v.maxValue(longestSeconds, `must be ${longestSeconds} or less`),
        v.description(
            `Seconds to wait, up to ${longestSeconds}, while the failure is one that passes by itself, such as something that is still starting. Any other failure is reported at once. Default: 0.`,
        ),
    ),
    0,
);

/** The last look begins when the seconds are over, and gets the time of a whole check. */
export const withinLimit = (spec: { within: number }): number => spec.within * 1_000 + CHECK_LIMIT;

/** `transient`: it may pass without anybody doing anything. */
export type Problem = Fail & { transient?: boolean };
export type Finding = Exclude<CheckResult, Fail> | Problem;

export const transient = (failure: Fail, when = true): Problem => ({ ...failure, transient: when });

/** Of several problems, one that needs the student comes before those that only need time. */
export function gravest(problems: readonly (Problem | undefined)[]): Problem | undefined {
    const found = problems.filter(one => one !== undefined);
    return found.find(one => !one.transient) ?? found[0];
}

/** `look` must not use `context.memo` for what it waits for. */
export async function poll(seconds: number, signal: AbortSignal, look: () => Promise<Finding>): Promise<CheckResult> {
    const end = Date.now() + seconds * 1_000;
    for (;;) {
        const finding = await look();
        if (finding.status !== "fail") return finding;
        const { transient: mayPass, ...failure } = finding;
        const left = end - Date.now();
        if (!mayPass || left <= 0) return failure;
        await delay(Math.min(pause, left), signal);
    }
}
