import type { MemoryViews } from "../host";
import { budget } from "../state";

/** An operation in softfloat.ts takes at least as long as this many instructions. */
const SOFT_OPERATION = 100;

/** Otherwise a loop of such operations would keep interrupts waiting for most of a second. */
export const chargeSoftOperation = (memory: MemoryViews): void =>
    memory.write(budget, memory.read(budget) - SOFT_OPERATION);
