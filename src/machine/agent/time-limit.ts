import type { Stop } from "../../shared/async/lifetime";

/** Milliseconds: the most that one freeze takes from a limit. */
const SLICE = 5_000;

/**
 * Calls `late` after `milliseconds` in which this tab was running. It waits in slices, because a single timer would fire
 * when a frozen tab thaws, before the guest has had time to respond.
 */
export function timeLimit(milliseconds: number, late: () => void): Stop {
    let timer: ReturnType<typeof setTimeout>;
    const wait = (left: number): void => {
        timer = left > SLICE ? setTimeout(() => wait(left - SLICE), SLICE) : setTimeout(late, left);
    };
    wait(milliseconds);
    return () => clearTimeout(timer);
}
