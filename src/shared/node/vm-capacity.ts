import { availableParallelism, freemem, platform, totalmem } from "node:os";

/** Bytes that a machine of the usual size needs here: 512 MB for the guest, the rest for compiled code and the disk. */
const MACHINE = 1e9;

/**
 * macOS fills its memory with caches that it gives back on demand, and `freemem` counts those as used. Node has no call
 * for them, so half of the memory stands in.
 */
const availableMemory = (): number => (platform() === "darwin" ? Math.max(freemem(), totalmem() / 2) : freemem());

/** How many machines this computer has room for now; at least one. */
export const roomForMachines = (processors = availableParallelism(), memory = availableMemory()): number =>
    Math.max(1, Math.min(processors, Math.floor(memory / MACHINE)));
