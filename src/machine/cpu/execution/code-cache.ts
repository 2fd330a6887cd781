/** Owns the pages that have a profile, within a fixed budget, and decides which tier's code each has. */
import type { MemoryViews } from "../host";
import {
    CODE_PAGES,
    IDENTITIES,
    LINKED_ENTRY_LIMIT,
    PAGE_BYTES,
    PAGE_SHIFT,
    PROFILE_LIMIT,
    PROFILES,
    QUEUE,
    REGION_LIMIT,
} from "../layout";
import type { Counts } from "../linking/counters";
import { InstalledModules, type LinkedPage } from "../linking/installed";
import { nameOf, type HashPage, type PageName } from "../linking/page-names";
import { PageHistory, Recorder, type RecordedPage } from "../linking/recorder";
import { COUNT, enforceProtection, TRANSLATED } from "../memory/code-pages";
import { flushFetches } from "../memory/tlb";
import type { Mode } from "../state";
import type { Linker } from "../wasm/linker";
import { hasCode, overlaps, publish, type CodePage } from "./code-page";
import { profiling } from "./dispatcher";
import { EntryTable } from "./entry-table";
import { QuickTier, type QuickBudget, type QuickOptions } from "./quick-tier";

export interface CodeBudget extends QuickBudget {
    /** Pages with a profile, up to PROFILE_LIMIT. */
    pages: number;
}

export const FULL_BUDGET: CodeBudget = {
    pages: PROFILE_LIMIT,
    regions: REGION_LIMIT,
    bytes: 96 << 20,
    modules: 16_000,
};

/** The share of the profiles that is evicted at once, because each eviction flushes TLBs. */
const EVICTED_SHARE = 1 / 32;

export interface CodeOptions extends QuickOptions {
    budget: CodeBudget;
    hashPage: HashPage;
    /** Whether regions count for the linker. */
    records: boolean;
}

export class CodeCache {
    /** From the oldest to the newest. */
    readonly #pages = new Map<number, CodePage>();
    readonly #byProfile = new Map<number, CodePage>();
    readonly #freeProfiles: number[] = [];
    readonly #entries: EntryTable;
    readonly #modules: InstalledModules;
    readonly #recorder = new Recorder();
    readonly #quick: QuickTier;
    #linkedEntries = 0;
    #serial = 0;
    #onHotPage: ((name: PageName) => void) | undefined;

    constructor(
        private readonly linker: Linker,
        table: WebAssembly.Table,
        private readonly memory: MemoryViews,
        private readonly options: CodeOptions,
    ) {
        this.#entries = new EntryTable(memory);
        this.#modules = new InstalledModules(linker, table);
        this.#quick = new QuickTier(linker, table, memory, this.#entries, options);
    }

    get usage(): CodeBudget {
        return { pages: this.#pages.size, ...this.#quick.usage };
    }

    /** How many of the pages in use have linked code. */
    get linkedPages(): number {
        return [...this.#pages.values()].filter(({ linked }) => linked).length;
    }

    get recorded(): number {
        return this.#quick.recorded;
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
        publish(this.memory, page);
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
                this.#quick.drop(overwritten);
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
        this.#quick.makeRoom(keys.length);
        this.#quick.translate(this.#stillQueued(keys));
    }

    /** One at a time, since the region of one instruction may take later ones in. */
    *#stillQueued(keys: Iterable<number>): Generator<[CodePage, number]> {
        const { bytes } = this.memory;
        const checked = new Set<CodePage>();
        for (const key of keys) {
            const page = this.#byProfile.get(key & -PAGE_BYTES);
            if (!page || (bytes[key]! & COUNT) !== COUNT) continue;
            bytes[key]! &= TRANSLATED;
            if (this.#entries.has(key) || this.#quick.isFull) continue;
            if (!checked.has(page) && !this.#staysQuick(page)) continue;
            checked.add(page);
            yield [page, key - page.profile];
        }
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

    /** Takes the oldest pages without translations first: most have run once, when a program started. */
    #evictPages(): void {
        const pages = [...this.#pages.values()];
        const candidates = [...pages.filter(page => !hasCode(page)), ...pages.filter(hasCode)];
        this.#release(candidates.slice(0, Math.ceil(pages.length * EVICTED_SHARE)));
    }

    #release(pages: readonly CodePage[]): void {
        for (const page of pages) {
            this.#quick.drop([...page.regions]);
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
}
