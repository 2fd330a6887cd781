import { availableParallelism, freemem } from "node:os";

/** Bytes that a machine of the usual size needs here: 512 MB for the guest, the rest for compiled code and the disk. */
const MACHINE = 1e9;

/** How many machines this computer has room for now; at least one. */
export const roomForMachines = (processors = availableParallelism(), memory = freemem()): number =>
    Math.max(1, Math.min(processors, Math.floor(memory / MACHINE)));
