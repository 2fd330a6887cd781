/** Owns the profiles and the translated regions, within fixed budgets. */
import { decode } from "../decoder/decoder";
import { decoded, type Fields } from "../decoder/record";
import type { MemoryViews } from "../host";
import { definitionOf } from "../instructions/all";
import {
    CODE_PAGES,
    HANDLER_LIMIT,
    PAGE_BYTES,
    PAGE_SHIFT,
    PROFILE_LIMIT,
    PROFILES,
    QUEUE,
    REGION_LIMIT,
} from "../layout";
import { COUNT, enforceProtection, PROTECTED, TRANSLATED } from "../memory/code-pages";
import { flushFetches } from "../memory/tlb";
import type { Mode } from "../state";
import type { Linker, Source } from "../wasm/linker";
import { i32, i64 } from "../wasm/value";
import { profiling, REGION } from "./dispatcher";
import { EntryTable } from "./entry-table";
import { buildRegion, type Decoded, type Node, type PageReader } from "./region-graph";
import { translate } from "./translator";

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

interface CodePage {
    /** The number of the page in linear memory. */
    number: number;
    profile: number;
    mode: Mode;
    regions: Set<Region>;
}

interface Region {
    page: CodePage;
    entry: number;
    /** In pairs: the start and end of each of its instructions. */
    ranges: Uint16Array;
    /** In the table of functions. */
    index: number;
    batch: Batch;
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
    #regions = 0;
    #bytes = 0;

    constructor(
        private readonly linker: Linker,
        private readonly table: WebAssembly.Table,
        private readonly memory: MemoryViews,
        private readonly budget: CodeBudget,
    ) {
        this.#entries = new EntryTable(memory);
    }

    get usage(): CodeBudget {
        return { pages: this.#pages.size, regions: this.#regions, bytes: this.#bytes };
    }

    profileOf(number: number, mode: Mode): number {
        const inOtherMode = this.#pages.get(number);
        if (inOtherMode) this.#release([inOtherMode]);
        if (this.#pages.size >= this.budget.pages) this.#evictPages();
        const profile = this.#freeProfiles.pop() ?? PROFILES + this.#pages.size * PAGE_BYTES;
        const page: CodePage = { number, profile, mode, regions: new Set() };
        this.#pages.set(number, page);
        this.#byProfile.set(profile, page);
        this.#publish(page);
        return profile;
    }

    /** `address` is in linear memory. Returns whether a region was dropped. */
    invalidate(address: number, bytes: number): boolean {
        const regions = this.#regions;
        for (let number = address >>> PAGE_SHIFT; number * PAGE_BYTES < address + bytes; number++) {
            const page = this.#pages.get(number);
            if (!page) continue;
            const start = address - number * PAGE_BYTES;
            const overwritten = [...page.regions].filter(region => overlaps(region, start, start + bytes));
            this.#drop(overwritten);
            this.memory.bytes.fill(
                0,
                page.profile + Math.max(start, 0),
                page.profile + Math.min(start + bytes, PAGE_BYTES),
            );
        }
        return this.#regions < regions;
    }

    clear(): void {
        this.#release([...this.#pages.values()]);
    }

    /** Translates the queued instructions into one module. */
    translateQueue(): void {
        const { memory } = this;
        const keys = memory.words.slice(QUEUE / 4, QUEUE / 4 + memory.read(profiling.queued));
        memory.write(profiling.queued, 0);
        while (
            this.#regions > 0 &&
            (this.#regions + keys.length > this.budget.regions || this.#bytes > this.budget.bytes)
        )
            this.#drop([...this.#batches.values().next().value!.regions]);

        const batch: Batch = { regions: new Set(), bytes: 0 };
        const sources: Source[] = [];
        for (const key of keys) {
            const page = this.#byProfile.get(key & -PAGE_BYTES);
            // a region earlier in the queue may have taken the instruction in
            if (!page || (memory.bytes[key]! & COUNT) !== COUNT) continue;
            memory.bytes[key]! &= TRANSLATED;
            if (this.#entries.has(key) || this.#regions >= this.budget.regions) continue;
            const reader = this.#readerOf(page);
            const nodes = buildRegion(reader, key - page.profile);
            if (nodes.length === 0) continue;
            this.#add(page, nodes, batch);
            sources.push({ ...REGION, body: entry => translate(reader, nodes, page.mode, entry) });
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

    #readerOf({ number, profile, mode }: CodePage): PageReader {
        const { bytes, words, view } = this.memory;
        const decodeAt = this.linker.link(decode.source) as (address: number, mode: Mode) => void;
        const field = (name: keyof typeof decoded): number => words[decoded[name].address >> 2]!;
        const decodeOffset = (offset: number): Decoded | undefined => {
            decodeAt(number * PAGE_BYTES + offset, mode);
            const [form, length] = [field("form"), field("length")];
            if (field("interpreted") || offset + length > PAGE_BYTES) return undefined;
            const definition = definitionOf(form);
            const fields: Fields = {
                reg: i32(field("reg")),
                rm: i32(field("rm")),
                vvvv: i32(field("vvvv")),
                rex: i32(field("rex")),
                base: i32(field("base")),
                index: i32(field("index")),
                scale: i32(field("scale")),
                segment: i32(field("segment")),
                displacement: i32(field("displacement")),
                immediate: i64(definition.encoding.immediate ? view.getBigInt64(decoded.immediate.address, true) : 0),
            };
            return { definition, form, fields, length };
        };
        const leastRuns = Math.max(1, COLD_SHARE * this.memory.read(profiling.threshold));
        return {
            profile,
            decode: decodeOffset,
            isCold: offset => (bytes[profile + offset]! & COUNT) < leastRuns,
            isTranslated: offset => (bytes[profile + offset]! & TRANSLATED) !== 0,
            // another page's code may well be hot
            runs: offset => (offset >= 0 && offset < PAGE_BYTES ? bytes[profile + offset]! & COUNT : 1),
            isEntry: offset => this.#entries.has(profile + offset),
        };
    }

    #add(page: CodePage, nodes: readonly Node[], batch: Batch): void {
        const { bytes } = this.memory;
        const ranges = new Uint16Array(2 * nodes.length);
        nodes.forEach(({ offset, length }, at) => {
            ranges[2 * at] = offset;
            ranges[2 * at + 1] = offset + length;
            // no longer queued, but still hot for the layout of this batch
            if ((bytes[page.profile + offset]! & COUNT) === COUNT || at === 0) bytes[page.profile + offset] = COUNT - 1;
        });
        const index = this.#freeIndexes.pop() ?? HANDLER_LIMIT + this.#regions;
        const region: Region = { page, entry: nodes[0]!.offset, ranges, index, batch };
        this.#regions++;
        batch.regions.add(region);
        page.regions.add(region);
        this.#entries.add(page.profile + region.entry, index);
        this.#publish(page);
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
        for (const region of regions) {
            const { page, batch, index } = region;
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
            for (let at = page.profile / 4; at < (page.profile + PAGE_BYTES) / 4; at++)
                words[at]! &= COUNT * 0x0101_0101;
            for (const region of page.regions) this.#markTranslated(region, false);
            this.#publish(page);
        }
    }

    /** Takes the oldest pages without translations first: most have run once, when a program started. */
    #evictPages(): void {
        const pages = [...this.#pages.values()];
        const candidates = [
            ...pages.filter(page => page.regions.size === 0),
            ...pages.filter(page => page.regions.size > 0),
        ];
        this.#release(candidates.slice(0, Math.ceil(pages.length * EVICTED_SHARE)));
    }

    #release(pages: readonly CodePage[]): void {
        for (const page of pages) {
            this.#drop([...page.regions]);
            this.memory.bytes.fill(0, page.profile, page.profile + PAGE_BYTES);
            this.memory.words[CODE_PAGES / 4 + page.number] = 0;
            this.#pages.delete(page.number);
            this.#byProfile.delete(page.profile);
            this.#freeProfiles.push(page.profile);
        }
        this.linker.link(flushFetches.source)();
    }

    #publish({ number, profile, mode, regions }: CodePage): void {
        this.memory.words[CODE_PAGES / 4 + number] = profile | mode | (regions.size > 0 ? PROTECTED : 0);
    }
}

function overlaps({ ranges }: Region, start: number, end: number): boolean {
    for (let at = 0; at < ranges.length; at += 2) if (ranges[at]! < end && ranges[at + 1]! > start) return true;
    return false;
}
