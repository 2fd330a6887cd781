/** Settings of V8 that suit an emulator. A page cannot choose them; Node can, for its whole process. */
import { setFlagsFromString } from "node:v8";

const FLAGS = [
    // Roughly the bytes of a function's code that run before it is optimised. At the default, 1.8 million, V8 optimises
    // thousands of guest pages that hardly run again, on the processor that a second machine needs.
    "--wasm-tiering-budget=100000000",
    // A machine's thread keeps only 20 MB of objects, so by default V8 collects its whole heap twice a second.
    "--heap-growing-percent=300",
    // Older versions ignore branch hints without it.
    ...(parseFloat(process.versions.v8) < 13.7 ? ["--experimental-wasm-branch-hinting"] : []),
];

let tuned = false;

/** Call it before the emulator is compiled. Only the first call counts: later, other threads read the settings. */
export function tuneV8(): void {
    if (tuned) return;
    tuned = true;
    for (const flag of FLAGS) setFlagsFromString(flag);
}
