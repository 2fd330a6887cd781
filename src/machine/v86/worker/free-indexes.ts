/**
 * v86's list of free table indexes, as the patch for a larger table leaves it (patch-emulator.ts), has 897 and 898 a
 * second time, for 4065 and 4066. With some 3,170 pages compiled, two pages got one index, and the guest ran the wrong code.
 * Students' checkpoints depend on that emulator and on snapshots with that list, so the list is corrected in memory.
 */
import { JitTables, type JitCpu } from "../precompiled/jit-tables";

const TWICE = [897, 898];
const MISSING = [4065, 4066];

/** Call it once, before the guest runs. */
export function correctFreeIndexes(cpu: JitCpu): void {
    const free = new JitTables(cpu).freeIndexes();
    // v86 takes from the end, so these are still where the list began with them
    const at = TWICE[0]! - 1;
    if (TWICE.every((index, place) => free[at + place] === index)) free.set(MISSING, at);
}
