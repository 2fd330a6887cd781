/**
 * Has the engine compile a module's regions before the guest needs them. Compiled code belongs to the module and not to an
 * instance, so this can run in another thread. Engines have no call for it: they compile a function when it first runs,
 * and optimise it when it has run for long enough.
 */
import { importedFunctions, manifestOf } from "./manifest";

/** V8 optimises a function after 13 million bytes of its code have run, and counts a call as about 60. */
const [TIERING_BUDGET, CALL_BYTES] = [14e6, 60];

/**
 * V8's queue has no order, so it must stay short for the hottest to come first. A pause after each turn, this many times
 * as long, lets it keep up.
 */
const PAUSE_RATIO = 1.5;
const TURN_MILLISECONDS = 10;

/** The hottest first. */
export async function optimise(module: WebAssembly.Module): Promise<void> {
    const { entries, hotSizes } = manifestOf(module);
    const cpu: WebAssembly.ModuleImports = {
        ...Object.fromEntries(importedFunctions(module).map(name => [name, () => 0])),
        memory: new WebAssembly.Memory({ initial: 1 }),
        table: new WebAssembly.Table({ element: "anyfunc", initial: entries.length }),
        tableBase: 0,
    };
    const repeat = new WebAssembly.Instance(module, { cpu }).exports[0] as (region: number, times: number) => void;
    for (let region = 0; region < hotSizes.length;) {
        const start = performance.now();
        for (; region < hotSizes.length && performance.now() - start < TURN_MILLISECONDS; region++)
            repeat(region, Math.ceil(TIERING_BUDGET / (hotSizes[region]! + CALL_BYTES)));
        await new Promise(resolve => setTimeout(resolve, PAUSE_RATIO * (performance.now() - start)));
    }
    for (let region = hotSizes.length; region < entries.length; region++) repeat(region, 1);
}
