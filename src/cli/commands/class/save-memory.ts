/** Settings of V8 for a server that runs all day on a laptop. They hold for the whole process. */
import { setFlagsFromString } from "node:v8";

const FLAGS = [
    // Loading modules, or a room's downloads, would grow the young generation of each thread to its limit.
    "--semi-space-growth-factor=1",
    // By default, garbage may pile up to several times the size of the live objects.
    "--heap-growing-percent=30",
    // Optimising SQLite's largest functions takes 50 MB, of which the process keeps half. Both are needed to stop it.
    "--no-wasm-dynamic-tiering",
    "--no-wasm-tier-up",
];

/** Call it before the server's modules are imported: that grows the heap, and compiles SQLite. */
export function saveMemory(): void {
    for (const flag of FLAGS) setFlagsFromString(flag);
}
