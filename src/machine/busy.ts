import { delay } from "../shared/async/abort";
import type { Tuning } from "./machine";

/** An idle engine takes about 5 M instructions a second, a command 50 M and more. */
export const IDLE_PER_MILLISECOND = 20_000;

const LOOK_MILLISECONDS = 1_000;

/** Whether the guest computes, by its instructions during a second. Rejects if the machine has stopped. */
export async function isBusy(machine: Pick<Tuning, "statistics">): Promise<boolean> {
    const before = await machine.statistics();
    const began = performance.now();
    await delay(LOOK_MILLISECONDS);
    const after = await machine.statistics();
    return (after.instructions - before.instructions) / (performance.now() - began) >= IDLE_PER_MILLISECOND;
}
