/**
 * Has the engine compile a module's regions before the guest needs them. Compiled code belongs to the module and not to an
 * instance, so this can run in another thread. Engines have no call for it: they compile a function when it first runs,
 * and optimise it when it has run for long enough.
 */
import { importedFunctions, manifestOf } from "./manifest";

/** V8 optimises a function after 13 million bytes of its code have run, and counts a call as about 60. */
const [TIERING_BUDGET, CALL_BYTES] = [14e6, 60];

/** V8's queue has no order, so it must stay short for the hottest to come first. Optimising takes this many times as long as compiling. */
const OPTIMISING_RATIO = 2.5;
const TURN_MILLISECONDS = 10;

/** The result calls a region so many times, each of which returns at once. */
function repeaterOf(module: WebAssembly.Module, regions: number): (region: number, times: number) => void {
    const cpu: WebAssembly.ModuleImports = {
        ...Object.fromEntries(importedFunctions(module).map(name => [name, () => 0])),
        memory: new WebAssembly.Memory({ initial: 1 }),
        table: new WebAssembly.Table({ element: "anyfunc", initial: regions }),
        tableBase: 0,
    };
    return new WebAssembly.Instance(module, { cpu }).exports[0] as (region: number, times: number) => void;
}

/** With the engine's baseline compiler. Returns this computer's pace, in milliseconds for a byte. */
export function compileRegions(module: WebAssembly.Module): number {
    const { entries, hotSizes } = manifestOf(module);
    const repeat = repeaterOf(module, entries.length);
    const start = performance.now();
    for (let region = 0; region < hotSizes.length; region++) repeat(region, 1);
    const pace = (performance.now() - start) / hotSizes.reduce((sum, size) => sum + size, 1);
    for (let region = hotSizes.length; region < entries.length; region++) repeat(region, 1);
    return pace;
}

/** The hottest first. `pace`: from `compileRegions`. */
export async function optimise(module: WebAssembly.Module, pace: number): Promise<void> {
    const { entries, hotSizes } = manifestOf(module);
    const repeat = repeaterOf(module, entries.length);
    let pause = 0;
    for (const [region, size] of hotSizes.entries()) {
        repeat(region, Math.ceil(TIERING_BUDGET / (size + CALL_BYTES)));
        pause += OPTIMISING_RATIO * pace * size;
        if (pause < TURN_MILLISECONDS) continue;
        await new Promise(resolve => setTimeout(resolve, pause));
        pause = 0;
    }
}
