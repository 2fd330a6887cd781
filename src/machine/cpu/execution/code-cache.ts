/** Owns the profiles and the quick tier's regions, within fixed budgets, and finds the pages that linked modules know. */
import { readInstruction } from "../decoder/read-instruction";
import type { MemoryViews } from "../host";
import {
    CODE_PAGES,
    HANDLER_LIMIT,
    IDENTITIES,
    LINKED_ENTRY_LIMIT,
    PAGE_BYTES,
    PAGE_SHIFT,
    PROFILE_LIMIT,
    PROFILES,
    QUEUE,
    REGION_LIMIT,
} from "../layout";
import { CounterPool, RegionCounters, type Counts } from "../linking/counters";
import { InstalledModules, type LinkedPage } from "../linking/installed";
import { nameOf, type HashPage, type PageName } from "../linking/page-names";
import { PageHistory, Recorder, type RecordedPage } from "../linking/recorder";
import { COUNT, enforceProtection, PROTECTED, TRANSLATED } from "../memory/code-pages";
import { flushFetches } from "../memory/tlb";
import type { Mode } from "../state";
import { translate } from "../translator/emitter";
import { buildRegion, isInPage, type Node, type PageReader } from "../translator/region-graph";
import type { Tier } from "../translator/tier";
import type { Linker, Source } from "../wasm/linker";
import { profiling, REGION } from "./dispatcher";
import { EntryTable } from "./entry-table";

export interface CodeBudget {
    /** Pages with a profile, up to PROFILE_LIMIT. */
    pages: number;
    /** Up to REGION_LIMIT. */
    regions: number;
    /** Of WebAssembly. The engine's machine code takes about twice as much. */
    bytes: number;
}

export const FULL_BUDGET: CodeBudget = { pages: PROFILE_LIMIT, regions: REGION_LIMIT, bytes: 96 << 20 };

/** The share of the profiles that is evicted at once, because each eviction flushes TLBs. */
const EVICTED_SHARE = 1 / 32;

/** Of the threshold: an instruction that has run less often is left out of a region. */
const COLD_SHARE = 1 / 20;

export interface CodeOptions {
    budget: CodeBudget;
    hashPage: HashPage;
    /** Whether regions count for the linker. */
    records: boolean;
    /** Called when code is dropped that may be running. */
    endSlice(): void;
}

interface CodePage {
    /** The number of the page in linear memory. */
    number: number;
    profile: number;
    mode: Mode;
    identity: number;
    regions: Set<Region>;
    /** Set while its content is one that a module knows. Any write ends that. */
    linked?: LinkedPage | undefined;
    history?: PageHistory | undefined;
}

interface Region {
    page: CodePage;
    entry: number;
    /** In pairs: the start and end of each of its instructions. */
    ranges: Uint16Array;
    /** In the table of functions. */
    index: number;
    batch: Batch;
    counters: RegionCounters | undefined;
}

/** The regions of one module. An engine frees a module only as a whole. */
interface Batch {
    regions: Set<Region>;
    bytes: number;
}

export class CodeCache {
    /** Both from the oldest to the newest. */
    readonly #pages = new Map<number, CodePage>();
    readonly #batches = new Set<Batch>();
    readonly #byProfile = new Map<number, CodePage>();
    readonly #freeProfiles: number[] = [];
    readonly #freeIndexes: number[] = [];
    readonly #entries: EntryTable;
    readonly #modules: InstalledModules;
    readonly #recorder = new Recorder();
    readonly #counters: CounterPool;
    #regions = 0;
    #bytes = 0;
    #linkedEntries = 0;
    #serial = 0;
    #onHotPage: ((name: PageName) => void) | undefined;
    /** The instructions that dropped regions have counted. */
    #countedBefore = 0;

    constructor(
        private readonly linker: Linker,
        private readonly table: WebAssembly.Table,
        private readonly memory: MemoryViews,
        private readonly options: CodeOptions,
    ) {
        this.#entries = new EntryTable(memory);
        this.#modules = new InstalledModules(linker, table);
        this.#counters = new CounterPool(memory);
    }

    get usage(): CodeBudget {
        return { pages: this.#pages.size, regions: this.#regions, bytes: this.#bytes };
    }

    /** How many of the pages in use have linked code. */
    get linkedPages(): number {
        return [...this.#pages.values()].filter(({ linked }) => linked).length;
    }

    get recorded(): number {
        let sum = this.#countedBefore;
        for (const { regions } of this.#batches) for (const { counters } of regions) sum += counters?.total ?? 0;
        return sum;
    }

    profileOf(number: number, mode: Mode): number {
        const inOtherMode = this.#pages.get(number);
        if (inOtherMode) this.#release([inOtherMode]);
        if (this.#pages.size >= this.options.budget.pages) this.#evictPages();
        const profile = this.#freeProfiles.pop() ?? PROFILES + this.#pages.size * PAGE_BYTES;
        const linked = this.#modules.isEmpty ? undefined : this.#linkedAs(this.#nameOf({ number, mode }));
        const identity = linked?.identity ?? ++this.#serial * PAGE_BYTES;
        const page: CodePage = { number, profile, mode, identity, regions: new Set(), linked };
        this.#pages.set(number, page);
        this.#byProfile.set(profile, page);
        this.memory.view.setBigUint64(IDENTITIES + 8 * ((profile - PROFILES) / PAGE_BYTES), BigInt(identity), true);
        this.#publish(page);
        if (!linked) return profile;
        for (const [offset, index] of linked.entries) this.#entries.add(profile + offset, index);
        this.#linkedEntries += linked.entries.size;
        this.memory.bytes.fill(TRANSLATED, profile, profile + PAGE_BYTES);
        this.linker.link(enforceProtection.source)();
        return profile;
    }

    /** `address` is in linear memory. Call it before the write. */
    invalidate(address: number, bytes: number): void {
        const replaced: CodePage[] = [];
        for (let number = address >>> PAGE_SHIFT; number * PAGE_BYTES < address + bytes; number++) {
            const page = this.#pages.get(number);
            if (!page) continue;
            const start = Math.max(address - number * PAGE_BYTES, 0);
            const end = Math.min(address + bytes - number * PAGE_BYTES, PAGE_BYTES);
            const overwritten = [...page.regions].filter(region => overlaps(region, start, end));
            const losesAll = overwritten.length > 0 && overwritten.length === page.regions.size;
            // its next fetch then looks at its content again
            if (page.linked || losesAll || end - start === PAGE_BYTES) replaced.push(page);
            else {
                this.#drop(overwritten);
                this.memory.bytes.fill(0, page.profile + start, page.profile + end);
            }
        }
        if (replaced.length > 0) this.#release(replaced);
    }

    clear(): void {
        this.#release([...this.#pages.values()]);
    }

    /** Throws as `InstalledModules.add` does. */
    install(module: WebAssembly.Module): void {
        const names = new Set(this.#modules.add(module));
        // a page without code is looked at when it becomes hot
        const pages = [...this.#pages.values()].filter(page => hasCode(page) && names.has(this.#knownName(page)));
        // or the next recording would have the same code linked again
        for (const page of pages) page.history = undefined;
        this.#release(pages);
    }

    watchHotPages(listener: (name: PageName) => void): void {
        this.#onHotPage = listener;
        for (const page of this.#pages.values()) if (page.regions.size > 0) listener(this.#knownName(page));
    }

    uninstall(module: WebAssembly.Module): void {
        const names = new Set(this.#modules.remove(module));
        this.#release([...this.#pages.values()].filter(({ linked }) => linked && names.has(linked.name)));
    }

    /** All that the present regions have counted, and what dropped ones have that was not taken before. */
    takeRecording(): RecordedPage[] {
        const live = [...this.#pages.values()].flatMap(page => {
            if (page.history && page.regions.size > 0) this.#noteContent(page);
            return page.history?.read(counts => this.#addCounts(page, counts)) ?? [];
        });
        return this.#recorder.take(live);
    }

    /** Translates the queued instructions into one module. */
    translateQueue(): void {
        const { memory } = this;
        const keys = memory.words.slice(QUEUE / 4, QUEUE / 4 + memory.read(profiling.queued));
        memory.write(profiling.queued, 0);
        while (
            this.#regions > 0 &&
            (this.#regions + keys.length > this.options.budget.regions || this.#bytes > this.options.budget.bytes)
        )
            this.#drop([...this.#batches.values().next().value!.regions]);

        const batch: Batch = { regions: new Set(), bytes: 0 };
        const sources: Source[] = [];
        const checked = new Set<CodePage>();
        for (const key of keys) {
            const page = this.#byProfile.get(key & -PAGE_BYTES);
            // a region earlier in the queue may have taken the instruction in
            if (!page || (memory.bytes[key]! & COUNT) !== COUNT) continue;
            memory.bytes[key]! &= TRANSLATED;
            if (this.#entries.has(key) || this.#regions >= this.options.budget.regions) continue;
            if (!checked.has(page) && !this.#staysQuick(page)) continue;
            checked.add(page);
            const reader = this.#readerOf(page);
            const nodes = buildRegion(reader, key - page.profile);
            if (nodes.length === 0) continue;
            // Handling a miss in the TLB in place takes far more code than leaving it to the interpreter. A region that
            // starts inside another usually exists because that one misses often.
            const style = memory.bytes[key]! & TRANSLATED ? "refill" : "exit";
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

        const { functions, bytes } = this.linker.compile(sources);
        [...batch.regions].forEach((region, at) => {
            this.table.set(region.index, functions[at]);
            this.#markTranslated(region, true);
        });
        batch.bytes = bytes;
        this.#bytes += bytes;
        this.#batches.add(batch);
        this.linker.link(enforceProtection.source)();
    }

    #bytesOf({ number }: Pick<CodePage, "number">): Uint8Array {
        return this.memory.bytes.subarray(number * PAGE_BYTES, (number + 1) * PAGE_BYTES);
    }

    #nameOf(page: Pick<CodePage, "number" | "mode">): PageName {
        return nameOf(this.options.hashPage(this.#bytesOf(page)), page.mode);
    }

    /** Without hashing, and so perhaps of an earlier content. */
    #knownName(page: CodePage): PageName {
        return page.linked?.name ?? page.history?.latest?.name ?? this.#nameOf(page);
    }

    #linkedAs(name: PageName): LinkedPage | undefined {
        const linked = this.#modules.find(name);
        return linked && this.#linkedEntries + linked.entries.size <= LINKED_ENTRY_LIMIT ? linked : undefined;
    }

    /** A page without regions is not watched for writes, so by now it may hold code that a module knows. */
    #staysQuick(page: CodePage): boolean {
        const needsName = page.regions.size === 0 && (!this.#modules.isEmpty || this.#onHotPage !== undefined);
        const name = needsName ? (page.linked?.name ?? this.#nameOf(page)) : undefined;
        if (name !== undefined && !page.linked && this.#linkedAs(name)) {
            this.#release([page]);
            return false;
        }
        if (name !== undefined) this.#onHotPage?.(name);
        if (this.options.records) this.#noteContent(page, name);
        return true;
    }

    #noteContent(page: CodePage, known = page.linked?.name): void {
        const [history, bytes] = [(page.history ??= new PageHistory()), this.#bytesOf(page)];
        if (!history.differs(bytes)) return;
        const name = known ?? this.#nameOf(page);
        history.change({ name, bytes, wasLinked: page.linked !== undefined }, counts => this.#addCounts(page, counts));
        this.#recorder.name(page.identity, name);
    }

    /** Of its present regions, and of the interpreter. */
    #addCounts({ profile, regions }: CodePage, counts: Counts): void {
        const { bytes } = this.memory;
        for (const { counters } of regions) counters?.addTo(counts);
        for (let offset = 0; offset < PAGE_BYTES; offset++) {
            const runs = bytes[profile + offset]! & COUNT;
            if (runs > 1) counts.runs.push(offset, runs);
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
            isEntry: offset => this.#entries.has(profile + offset),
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
        const index = this.#freeIndexes.pop() ?? HANDLER_LIMIT + this.#regions;
        const counters = page.history?.latest && new RegionCounters(this.#counters);
        const region: Region = { page, entry: nodes[0]!.offset, ranges, index, batch, counters };
        this.#regions++;
        batch.regions.add(region);
        page.regions.add(region);
        this.#entries.add(page.profile + region.entry, index);
        this.#publish(page);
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

    #drop(regions: readonly Region[]): void {
        if (regions.length > 0) this.options.endSlice();
        for (const region of regions) {
            const { page, batch, index, counters } = region;
            if (page.history?.latest) counters?.addTo(page.history.latest);
            this.#countedBefore += counters?.total ?? 0;
            counters?.release();
            this.#entries.delete(page.profile + region.entry);
            this.table.set(index, null);
            this.#freeIndexes.push(index);
            this.#regions--;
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
            this.#publish(page);
        }
    }

    /** Takes the oldest pages without translations first: most have run once, when a program started. */
    #evictPages(): void {
        const pages = [...this.#pages.values()];
        const candidates = [...pages.filter(page => !hasCode(page)), ...pages.filter(hasCode)];
        this.#release(candidates.slice(0, Math.ceil(pages.length * EVICTED_SHARE)));
    }

    #release(pages: readonly CodePage[]): void {
        for (const page of pages) {
            this.#drop([...page.regions]);
            this.#recorder.finish(page.history?.read(counts => this.#addCounts(page, counts)) ?? []);
            for (const offset of page.linked?.entries.keys() ?? []) this.#entries.delete(page.profile + offset);
            this.#linkedEntries -= page.linked?.entries.size ?? 0;
            if (page.linked) this.options.endSlice();
            this.memory.bytes.fill(0, page.profile, page.profile + PAGE_BYTES);
            this.memory.words[CODE_PAGES / 4 + page.number] = 0;
            this.#pages.delete(page.number);
            this.#byProfile.delete(page.profile);
            this.#freeProfiles.push(page.profile);
        }
        this.linker.link(flushFetches.source)();
    }

    #publish(page: CodePage): void {
        this.memory.words[CODE_PAGES / 4 + page.number] = page.profile | page.mode | (hasCode(page) ? PROTECTED : 0);
    }
}

const hasCode = ({ regions, linked }: CodePage): boolean => regions.size > 0 || linked !== undefined;

function overlaps({ ranges }: Region, start: number, end: number): boolean {
    for (let at = 0; at < ranges.length; at += 2) if (ranges[at]! < end && ranges[at + 1]! > start) return true;
    return false;
}
