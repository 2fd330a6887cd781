/**
 * Gives v86 precompiled code for the pages that its guest begins to run. Pages are recognised by their content, so it
 * does not matter where they lie, how they got there, or which checkpoint the VM came from.
 */
import { functionName } from "../image/compiled-code";
import { PAGE_BYTES } from "../image/saved-state";
import type { PageHasher } from "../checkpoints/page-hasher";
import { FIRST_SLOT, type V86Cpu } from "../v86";
import { FIRST_INDEX, readPages } from "./code-module";
import { JitTables, type PageCode, type VisitedPage } from "./jit-tables";
import { pageKey } from "./page-key";

/** A file of precompiled code. It is loaded when the guest first runs one of its pages. */
export interface CodeSource {
    /** Of its pages, in their order. */
    keys: readonly string[];
    load(): Promise<WebAssembly.Module>;
}

/** How often all visited pages are looked at, for those that the look after each turn misses. */
const SEARCH_MILLISECONDS = 250;
/** After a failure, for example without a network. Meanwhile v86 compiles what is hot. */
const RETRY_MILLISECONDS = 60_000;

interface File {
    source: CodeSource;
    pages?: PageCode[];
    /** It is not asked for before this time. */
    notBefore: number;
    /** Physical pages that have its content. */
    waiting: Set<number>;
}

export class Installer {
    readonly #cpu: V86Cpu;
    readonly #tables: JitTables;
    readonly #hasher: PageHasher;
    readonly #known = new Map<string, { file: File; at: number }>();
    /** By physical page: the visit that has been dealt with. */
    readonly #seen = new Map<number, number>();
    /** By physical page: the index of its precompiled code. */
    readonly #installed = new Map<number, number>();
    #searchAt = 0;

    constructor(cpu: V86Cpu, hasher: PageHasher, sources: readonly CodeSource[]) {
        this.#cpu = cpu;
        this.#tables = new JitTables(cpu);
        this.#hasher = hasher;
        this.add(sources);
        const { main_loop, jit_clear_func, codegen_finalize } = cpu;
        cpu.main_loop = () => {
            const wait = main_loop();
            this.#afterTurn();
            return wait;
        };
        cpu.jit_clear_func = index => (index < FIRST_INDEX ? jit_clear_func.call(cpu, index) : this.#freed(index));
        cpu.codegen_finalize = (index, start, ...rest) => {
            // v86 has found entries that the precompiled code lacks: its own stays
            this.#installed.delete(Math.floor((start >>> 0) / PAGE_BYTES));
            codegen_finalize.call(cpu, index, start, ...rest);
        };
    }

    /** For a page that several sources have, the one that was added first counts. */
    add(sources: readonly CodeSource[]): void {
        for (const source of sources) {
            const file: File = { source, notBefore: 0, waiting: new Set() };
            for (const [at, key] of source.keys.entries())
                if (!this.#known.has(key)) this.#known.set(key, { file, at });
        }
        for (const page of this.#seen.keys()) if (!this.#installed.has(page)) this.#seen.delete(page);
    }

    /** How many physical pages run precompiled code. */
    get pages(): number {
        return this.#installed.size;
    }

    #afterTurn(): void {
        const now = performance.now();
        const searches = now >= this.#searchAt;
        if (searches) this.#searchAt = now + SEARCH_MILLISECONDS;
        for (const page of searches ? this.#tables.visited(this.#isNew) : this.#tables.changed(this.#isNew))
            this.#consider(page);
    }

    readonly #isNew = (page: number, visit: number): boolean => this.#seen.get(page) !== visit;

    #consider(visited: VisitedPage): void {
        const { page, visit } = visited;
        this.#seen.set(page, visit);
        const known = this.#known.get(pageKey(this.#hasher, this.#tables.content(page)));
        if (!known) return;
        const code = known.file.pages?.[known.at];
        if (code) {
            this.#tables.install(visited, code);
            this.#installed.set(page, code.index);
            return;
        }
        known.file.waiting.add(page);
        if (performance.now() >= known.file.notBefore) void this.#load(known.file);
    }

    async #load(file: File): Promise<void> {
        file.notBefore = Infinity;
        try {
            const module = await file.source.load();
            const pages = readPages(module);
            const { exports } = await WebAssembly.instantiate(module, { e: this.#cpu.jit_imports });
            const table = this.#cpu.wm.wasm_table;
            for (const { index } of pages) {
                table.grow(Math.max(0, FIRST_SLOT + index + 1 - table.length));
                table.set(FIRST_SLOT + index, exports[functionName(index)]);
            }
            file.pages = pages;
        } catch (thrown) {
            file.notBefore = performance.now() + RETRY_MILLISECONDS;
            console.warn("Precompiled code could not be loaded: some commands take longer.", thrown);
            return;
        }
        for (const page of file.waiting) this.#seen.delete(page);
        file.waiting.clear();
        this.#searchAt = 0;
    }

    /** When one page is written, v86 drops its code from all pages that have the same. Those get it again. */
    #freed(index: number): void {
        this.#tables.withholdFreed();
        for (const [page, installed] of this.#installed) {
            if (installed !== index) continue;
            this.#installed.delete(page);
            this.#seen.delete(page);
        }
    }
}
