import { limited } from "../../shared/async/abort";
import { adviceFor, RUN_AGAIN } from "../../shared/advice";
import { asDrydockError, DrydockError, isAbort, textWithAdviceOf } from "../../shared/errors";
import { authored, msg } from "../../shared/i18n/message";
import type { ExpectationResult } from "../checks/check";
import { saying } from "../checks/outcome";
import { stepLimit } from "../checks/runner/run";
import type { Step } from "../format/lesson";
import type { CheckStep, Observed } from "./runner";

/** Runs a step's checks. Rejects only through the signal; any other failure, or taking too long, becomes a result. */
export async function checkInTime(
    check: CheckStep,
    step: Step,
    observed: Observed,
    { signal, ...options }: Parameters<CheckStep>[2],
): Promise<ExpectationResult[]> {
    const milliseconds = stepLimit(step.expect);
    const late = () =>
        new DrydockError(
            "check.timeout",
            msg("The checks did not finish within {seconds} s.", { seconds: milliseconds / 1000 }),
            adviceFor({ page: msg("Try again. If that fails too, restart the machine."), commandLine: RUN_AGAIN }),
        );
    try {
        return await limited(both => check(step, observed, { signal: both, ...options }), {
            milliseconds,
            late,
            signal,
        });
    } catch (thrown) {
        signal.throwIfAborted();
        if (isAbort(thrown)) throw thrown;
        const error = asDrydockError(thrown, "check.failed", msg("The checks could not run."), msg("Try again."));
        return [
            {
                kind: "step",
                describes: step.goal,
                description: authored(step.goal),
                result: { status: "error", code: error.code, ...saying(textWithAdviceOf(error)) },
            },
        ];
    }
}
