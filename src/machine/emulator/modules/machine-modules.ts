/** A machine's linked modules: those that the site ships, and those that are made from what its guest runs. */
import type { Bytes } from "../../../shared/bytes/bytes";
import { repositoryOf } from "../../../shared/domain/image-reference";
import type { Cpu } from "../../cpu/cpu";
import type { RecordedPage } from "../../cpu/linking/recorder";
import { CPU_VERSION } from "../../cpu/linking/version";
import type { ShippedModule } from "../../image/image";
import type { ImageLoader } from "../../image/loader";
import { SYSTEM_MODULE, unpackModule } from "../../image/shipped-module";
import { ModuleSet, type ModuleBudget, type Offer } from "./module-set";

/** What a browser adds. Each works in another thread. */
export interface ModuleServices {
    budget: ModuleBudget;
    /** Has the engine optimise it afterwards. */
    compile(module: Bytes): Promise<WebAssembly.Module>;
    /** The modules that earlier visits have made. */
    stored(): Promise<Offer[]>;
    /** Also stores the module, if there is space. Undefined if too little has run often. Rejects if it does not compile. */
    link(recording: RecordedPage[]): Promise<Offer | undefined>;
}

export const FULL_BUDGET: ModuleBudget = { bytes: 160e6, count: 96 };

/** Milliseconds between two looks at whether to link. */
const LINK_INTERVAL = 2000;

/** The instructions that the quick tier must have run since the last link: about two seconds' worth. */
const WORTH_LINKING = 3e8;

export class MachineModules {
    readonly #set: ModuleSet;
    #hasStarted = false;

    constructor(
        private readonly cpu: Cpu,
        private readonly loader: ImageLoader,
        private readonly services?: ModuleServices,
    ) {
        this.#set = new ModuleSet(cpu, services?.budget ?? FULL_BUDGET);
    }

    get installed(): string[] {
        return this.#set.installed;
    }

    /** Loads the system's module and those of `images`. From then on, others are loaded or made as needed. Never rejects. */
    async load(images: readonly string[]): Promise<void> {
        const repositories = images.map(repositoryOf);
        const isWanted = ({ name, images }: ShippedModule): boolean =>
            name === SYSTEM_MODULE || images.some(one => repositories.includes(one));
        // read again each time, since a build in the background may have added some
        const { modules = [] } = await this.loader.manifest().catch(() => ({ modules: undefined }));
        const shipped = modules.filter(({ cpu }) => cpu === CPU_VERSION);
        await Promise.all(shipped.filter(isWanted).map(module => this.#set.load(this.#offerOf(module))));
        this.#set.offer(shipped.map(module => this.#offerOf(module)));
        if (this.services && !this.#hasStarted) {
            this.#hasStarted = true;
            this.#linkWhileRunning(this.services).catch((thrown: unknown) =>
                console.warn("No further modules are linked.", thrown),
            );
        }
    }

    #offerOf(shipped: ShippedModule): Offer {
        const { name, file, bytes, triggers } = shipped;
        const load = async (): Promise<WebAssembly.Module> =>
            (this.services ?? WebAssembly).compile(await unpackModule(shipped, await this.loader.file(file)));
        return { id: name, bytes, triggers, isPinned: name === SYSTEM_MODULE, load };
    }

    async #linkWhileRunning(services: ModuleServices): Promise<never> {
        const { cpu } = this;
        this.#set.offer(await services.stored());
        for (let [recorded, instructions] = [0, 0]; ;) {
            await new Promise(resolve => setTimeout(resolve, LINK_INTERVAL));
            // this count costs nothing to read, which matters for an idle guest
            if (cpu.instructions - instructions < WORTH_LINKING / 4) continue;
            instructions = cpu.instructions;
            if (cpu.recorded - recorded < WORTH_LINKING) continue;
            const offer = await services.link(cpu.takeRecording());
            if (offer) await this.#set.load(offer);
            this.#set.offer(offer ? [offer] : []);
            recorded = cpu.recorded;
        }
    }
}
