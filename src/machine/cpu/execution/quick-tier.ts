/** Translates hot instructions into regions, and owns those within a fixed budget. */
import { readInstruction } from "../decoder/read-instruction";
import type { MemoryViews } from "../host";
import { HANDLER_LIMIT, PAGE_BYTES } from "../layout";
import { CounterPool, RegionCounters } from "../linking/counters";
import { COUNT, enforceProtection, TRANSLATED } from "../memory/code-pages";
import { translate } from "../translator/emitter";
import { buildRegion, isInPage, type Node, type PageReader } from "../translator/region-graph";
import type { Tier } from "../translator/tier";
import type { Linker, Source } from "../wasm/linker";
import { publish, type Batch, type CodePage, type Region } from "./code-page";
import { profiling, REGION } from "./dispatcher";
import type { EntryTable } from "./entry-table";

export interface QuickBudget {
    /** Up to REGION_LIMIT. */
    regions: number;
    /** Of WebAssembly. The engine's machine code takes about twice as much. */
    bytes: number;
    /** Firefox has room for about 32,000, and the interpreter needs some. */
    modules: number;
}

export interface QuickOptions {
    budget: QuickBudget;
    /** Called when code is dropped that may be running. */
    endSlice(): void;
    /** Unless it throws, that code is interpreted until it is hot again. */
    onFailedCompilation(thrown: unknown): void;
}

/** Of the threshold: an instruction that has run less often is left out of a region. */
const COLD_SHARE = 1 / 20;

export class QuickTier {
    /** From the oldest to the newest. */
    readonly #batches = new Set<Batch>();
    readonly #freeIndexes: number[] = [];
    readonly #counters: CounterPool;
    #count = 0;
    #bytes = 0;
    /** The instructions that dropped regions have counted. */
    #countedBefore = 0;

    constructor(
        private readonly linker: Linker,
        private readonly table: WebAssembly.Table,
        private readonly memory: MemoryViews,
        private readonly entries: EntryTable,
        private readonly options: QuickOptions,
    ) {
        this.#counters = new CounterPool(memory);
    }

    get usage(): QuickBudget {
        return { regions: this.#count, bytes: this.#bytes, modules: this.#batches.size };
    }

    get isFull(): boolean {
        return this.#count >= this.options.budget.regions;
    }

    get recorded(): number {
        let sum = this.#countedBefore;
        for (const { regions } of this.#batches) for (const { counters } of regions) sum += counters?.total ?? 0;
        return sum;
    }

    /** For one more module with so many regions. */
    makeRoom(count: number): void {
        const { regions, bytes, modules } = this.options.budget;
        this.#evictWhile(() => this.#count + count > regions || this.#bytes > bytes || this.#batches.size >= modules);
    }

    /** Makes one module, with a region for each page and offset. */
    translate(hot: Iterable<[CodePage, number]>): void {
        const batch: Batch = { regions: new Set(), bytes: 0 };
        const sources: Source[] = [];
        for (const [page, offset] of hot) {
            const reader = this.#readerOf(page);
            const nodes = buildRegion(reader, offset);
            if (nodes.length === 0) continue;
            // Handling a miss in the TLB in place takes far more code than leaving it to the interpreter. A region that
            // starts inside another usually exists because that one misses often.
            const style = this.memory.bytes[page.profile + offset]! & TRANSLATED ? "refill" : "exit";
            const { counters: probes } = this.#add(page, nodes, batch);
            const tier: Tier = {
                mode: page.mode,
                identity: page.identity,
                runs: reader.runs,
                accessStyle: () => style,
                probes,
            };
            sources.push({ ...REGION, body: (entry, depth) => translate(tier, nodes, entry, depth) });
        }
        if (sources.length === 0) return;
        try {
            this.#install(batch, this.linker.compile(sources));
        } catch (thrown) {
            this.#abandon(batch);
            this.options.onFailedCompilation(thrown);
        }
    }

    #install(batch: Batch, { functions, bytes }: ReturnType<Linker["compile"]>): void {
        [...batch.regions].forEach((region, at) => {
            this.table.set(region.index, functions[at]);
            this.#markTranslated(region, true);
        });
        batch.bytes = bytes;
        this.#bytes += bytes;
        this.#batches.add(batch);
        this.linker.link(enforceProtection.source)();
    }

    /** The engine has most likely run out of memory for code, so half of the others go too. */
    #abandon({ regions }: Batch): void {
        for (const { page, entry } of regions) this.memory.bytes[page.profile + entry]! &= TRANSLATED;
        this.drop([...regions]);
        const kept = this.#batches.size / 2;
        this.#evictWhile(() => this.#batches.size > kept);
    }

    #evictWhile(isOver: () => boolean): void {
        for (const { regions } of this.#batches) {
            if (!isOver()) return;
            this.drop([...regions]);
        }
    }

    #readerOf({ number, profile, mode }: CodePage): PageReader {
        const { bytes } = this.memory;
        const leastRuns = Math.max(1, COLD_SHARE * this.memory.read(profiling.threshold));
        return {
            decode: offset => readInstruction(this.linker, this.memory, number * PAGE_BYTES + offset, mode),
            isCold: offset => (bytes[profile + offset]! & COUNT) < leastRuns,
            // another page's code may well be hot
            runs: offset => (isInPage(offset) ? bytes[profile + offset]! & COUNT : 1),
            isEntry: offset => this.entries.has(profile + offset),
        };
    }

    #add(page: CodePage, nodes: readonly Node[], batch: Batch): Region {
        const { bytes } = this.memory;
        const ranges = new Uint16Array(2 * nodes.length);
        nodes.forEach(({ offset, length }, at) => {
            ranges[2 * at] = offset;
            ranges[2 * at + 1] = offset + length;
            // no longer queued, but still hot for the layout of this batch
            if ((bytes[page.profile + offset]! & COUNT) === COUNT || at === 0)
                bytes[page.profile + offset] = (bytes[page.profile + offset]! & TRANSLATED) | (COUNT - 1);
        });
        const index = this.#freeIndexes.pop() ?? HANDLER_LIMIT + this.#count;
        const counters = page.history?.latest && new RegionCounters(this.#counters);
        const region: Region = { page, entry: nodes[0]!.offset, ranges, index, batch, counters };
        this.#count++;
        batch.regions.add(region);
        page.regions.add(region);
        this.entries.add(page.profile + region.entry, index);
        publish(this.memory, page);
        return region;
    }

    /** `recount`: an instruction in it must become hot again to get a region of its own. */
    #markTranslated({ page, ranges }: Region, recount: boolean): void {
        const { bytes } = this.memory;
        for (let at = 0; at < ranges.length; at += 2) {
            const [start, end] = [page.profile + ranges[at]!, page.profile + ranges[at + 1]!];
            if (recount) bytes[start] = 1;
            for (let address = start; address < end; address++) bytes[address]! |= TRANSLATED;
        }
    }

    drop(regions: readonly Region[]): void {
        if (regions.length > 0) this.options.endSlice();
        for (const region of regions) {
            const { page, batch, index, counters } = region;
            if (page.history?.latest) counters?.addTo(page.history.latest);
            this.#countedBefore += counters?.total ?? 0;
            counters?.release();
            this.entries.delete(page.profile + region.entry);
            this.table.set(index, null);
            this.#freeIndexes.push(index);
            this.#count--;
            page.regions.delete(region);
            batch.regions.delete(region);
            if (batch.regions.size === 0 && this.#batches.delete(batch)) this.#bytes -= batch.bytes;
        }
        const { words } = this.memory;
        for (const page of new Set(regions.map(region => region.page))) {
            if (page.linked) continue;
            for (let at = page.profile / 4; at < (page.profile + PAGE_BYTES) / 4; at++)
                words[at]! &= COUNT * 0x0101_0101;
            for (const region of page.regions) this.#markTranslated(region, false);
            publish(this.memory, page);
        }
    }
}
