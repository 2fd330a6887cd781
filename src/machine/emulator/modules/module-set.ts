/** Decides which linked modules a CPU has. A module is only a cache, so nothing here fails: the guest runs without it. */
import pLimit from "p-limit";
import type { Cpu } from "../../cpu/cpu";
import { triggerOf, type ModuleSummary } from "../../cpu/linking/summary";

export interface Offer extends ModuleSummary {
    id: string;
    /** It is never evicted. */
    isPinned?: boolean;
    load(): Promise<WebAssembly.Module>;
}

export interface ModuleBudget {
    /** Of WebAssembly. The engine needs about twice as much again for machine code. */
    bytes: number;
    count: number;
}

/** Milliseconds for which an evicted or failed module is not loaded again. Two large programs would otherwise take turns. */
const RETRY_DELAY = 300_000;

export class ModuleSet {
    readonly #byTrigger = new Map<string, Offer[]>();
    readonly #offered = new Set<string>();
    /** By id, the least recently wanted first. */
    readonly #installed = new Map<string, { offer: Offer; module: WebAssembly.Module }>();
    /** By id: when it may be loaded again. */
    readonly #retryAt = new Map<string, number>();
    readonly #inTurn = pLimit(1);

    constructor(
        private readonly cpu: Pick<Cpu, "install" | "uninstall" | "watchHotPages">,
        private readonly budget: ModuleBudget,
    ) {}

    get installed(): string[] {
        return [...this.#installed.keys()];
    }

    /** Each is loaded when the guest runs one of the pages that it is known by. */
    offer(offers: readonly Offer[]): void {
        const added = offers.filter(({ id }) => !this.#offered.has(id));
        if (added.length === 0) return;
        for (const offer of added) {
            this.#offered.add(offer.id);
            for (const trigger of offer.triggers)
                this.#byTrigger.set(trigger, [...(this.#byTrigger.get(trigger) ?? []), offer]);
        }
        this.cpu.watchHotPages(name => {
            for (const offer of this.#byTrigger.get(triggerOf(name)) ?? []) void this.load(offer);
        });
    }

    load(offer: Offer): Promise<void> {
        return this.#inTurn(async () => {
            const { id } = offer;
            const known = this.#installed.get(id);
            if (known) return void (this.#installed.delete(id) && this.#installed.set(id, known));
            if (Date.now() < (this.#retryAt.get(id) ?? 0) || !this.#fits([...this.#offers(true), offer])) return;
            try {
                const module = await offer.load();
                this.cpu.install(module);
                this.#installed.set(id, { offer, module });
                this.#evict();
            } catch (thrown) {
                this.#retryAt.set(id, Date.now() + RETRY_DELAY);
                console.warn(`The VM runs without the linked module ${id}.`, thrown);
            }
        });
    }

    #offers(onlyPinned = false): Offer[] {
        return [...this.#installed.values()].flatMap(({ offer }) => (offer.isPinned || !onlyPinned ? offer : []));
    }

    #fits(offers: readonly Offer[]): boolean {
        const bytes = offers.reduce((sum, offer) => sum + offer.bytes, 0);
        return offers.length <= this.budget.count && bytes <= this.budget.bytes;
    }

    #evict(): void {
        for (const [id, { offer, module }] of this.#installed) {
            if (this.#fits(this.#offers())) return;
            if (offer.isPinned) continue;
            this.cpu.uninstall(module);
            this.#installed.delete(id);
            this.#retryAt.set(id, Date.now() + RETRY_DELAY);
        }
    }
}
