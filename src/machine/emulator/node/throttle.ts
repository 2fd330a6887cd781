/** Slows VMs down as a weak or busy computer does: the CPU gets less done, while the clock keeps its pace. */
import { performance } from "node:perf_hooks";
import { getEnvironmentData, setEnvironmentData } from "node:worker_threads";

const KEY = "drydock-throttle";

/** About the time slice of a busy computer's scheduler. */
const SLICE_MILLISECONDS = 10;

/** Loading a snapshot is one long task, and a pause in proportion to it would look like a frozen tab. */
const LONGEST_PAUSE_MILLISECONDS = 1_000;

/** VMs that this process starts from now on run `factor` times slower. */
export const throttleMachines = (factor: number): void => setEnvironmentData(KEY, factor);

/** Both in milliseconds. */
export interface Thread {
    /** How long it has not been idle so far, including the time in `block`. */
    active(): number;
    block(duration: number): void;
}

const thisThread: Thread = {
    active: () => performance.eventLoopUtilization().active,
    block: duration => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, duration),
};

/** Call it in the VM's thread. It lasts as long as the thread. */
export function applyThrottle(thread: Thread = thisThread): void {
    const factor: unknown = getEnvironmentData(KEY);
    if (typeof factor !== "number" || factor <= 1) return;
    let counted = thread.active();
    const pause = (): void => {
        thread.block(Math.min((thread.active() - counted) * (factor - 1), LONGEST_PAUSE_MILLISECONDS));
        counted = thread.active();
        setTimeout(pause, SLICE_MILLISECONDS);
    };
    setTimeout(pause, SLICE_MILLISECONDS);
}
