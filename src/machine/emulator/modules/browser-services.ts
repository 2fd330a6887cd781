import type { Bytes } from "../../../shared/bytes/bytes";
import { askWriter } from "../worker/writer-link";
import { FULL_BUDGET, type ModuleServices } from "./machine-modules";
import type { ModuleBudget, Offer } from "./module-set";
import { listModules, readModule, type StoredModule } from "./module-store";
import type { ModuleJobs } from "./module-thread";

/** For a device with at most `SMALL_GIGABYTES` of memory: the system's module and about one more. */
const SMALL_BUDGET: ModuleBudget = { bytes: 64e6, count: 24 };
const SMALL_GIGABYTES = 4;

/** Only Chromium tells. */
const { deviceMemory = Infinity } = navigator as { deviceMemory?: number };

/** Resolves to undefined if the work fails, and rejects if the thread does. */
const inThread = <Kind extends keyof ModuleJobs>(
    kind: Kind,
    request: ModuleJobs[Kind]["request"],
): Promise<ModuleJobs[Kind]["result"] | undefined> => askWriter("module", { kind, ...request }, []);

const warn = (thrown: unknown): undefined => void console.warn("A module was not compiled ahead of its use.", thrown);

/**
 * Resolves when each region has machine code. A guest that had the module earlier would wait for each region's in turn,
 * which takes longer than interpreting a first command.
 */
async function compileAhead(bytes: Bytes): Promise<{ module: WebAssembly.Module; optimised: Promise<void> }> {
    const module = await WebAssembly.compile(bytes);
    const pace = (await inThread("compile", { module }).catch(warn)) ?? 0;
    return { module, optimised: inThread("optimise", { module, pace }).catch(warn) };
}

const compile = async (bytes: Bytes): Promise<WebAssembly.Module> => (await compileAhead(bytes)).module;

/** `ready`: the first load need not read it back, and works where nothing can be stored. */
const offerOf = (stored: StoredModule, ready?: WebAssembly.Module): Offer => ({
    ...stored,
    async load() {
        const module = ready ?? (await compile(await readModule(stored)));
        ready = undefined;
        return module;
    },
});

export const browserServices: ModuleServices = {
    budget: deviceMemory <= SMALL_GIGABYTES ? SMALL_BUDGET : FULL_BUDGET,
    compile,
    stored: async () => (await listModules()).map(stored => offerOf(stored)),
    async link(recording) {
        const made = await inThread("link", { recording });
        if (!made) return undefined;
        const { module, optimised } = await compileAhead(made.module);
        // first, since it replaces regions that the engine has optimised by now
        await optimised;
        return offerOf(made.stored, module);
    },
};
