import type { Bytes } from "../../../shared/bytes/bytes";
import { askWriter } from "../worker/writer-link";
import { FULL_BUDGET, type ModuleServices } from "./machine-modules";
import type { ModuleBudget, Offer } from "./module-set";
import { listModules, readModule, type StoredModule } from "./module-store";
import type { MadeModule, ModuleJob } from "./module-thread";

/** For a device with at most `SMALL_GIGABYTES` of memory: the system's module and about one more. */
const SMALL_BUDGET: ModuleBudget = { bytes: 64e6, count: 24 };
const SMALL_GIGABYTES = 4;

/** Only Chromium tells. */
const { deviceMemory = Infinity } = navigator as { deviceMemory?: number };

const inThread = (job: ModuleJob): Promise<MadeModule | undefined> => askWriter("module", job, []);

const optimise = (module: WebAssembly.Module): Promise<unknown> =>
    inThread({ module }).catch((thrown: unknown) => console.warn("A module was not optimised.", thrown));

async function compile(bytes: Bytes): Promise<WebAssembly.Module> {
    const module = await WebAssembly.compile(bytes);
    void optimise(module);
    return module;
}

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
        const made = await inThread({ recording });
        if (!made) return undefined;
        const module = await WebAssembly.compile(made.module);
        // first, since it replaces regions that the engine has optimised by now
        await optimise(module);
        return offerOf(made.stored, module);
    },
};
