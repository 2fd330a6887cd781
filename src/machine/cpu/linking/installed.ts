/** The linked modules that a CPU has, and the pages that they know. */
import { PAGE_BYTES } from "../layout";
import type { Linker, Source } from "../wasm/linker";
import { importedAs } from "./imports";
import { importedFunctions, manifestOf } from "./manifest";
import { identityOf, type PageName } from "./page-names";

export interface LinkedPage {
    name: PageName;
    identity: number;
    /** By offset: the region's place in the table of functions. */
    entries: Map<number, number>;
}

interface Installed {
    names: readonly PageName[];
    /** As in its manifest. */
    entries: readonly number[];
    tableBase: number;
}

export class InstalledModules {
    /** In the order of their installation. */
    readonly #modules = new Map<WebAssembly.Module, Installed>();
    /** By identity. */
    readonly #pages = new Map<number, LinkedPage>();
    readonly #firstIndex: number;

    /** It adds to the end of the table. */
    constructor(
        private readonly linker: Linker,
        private readonly table: WebAssembly.Table,
    ) {
        this.#firstIndex = table.length;
    }

    get isEmpty(): boolean {
        return this.#pages.size === 0;
    }

    find(name: PageName): LinkedPage | undefined {
        const page = this.#pages.get(identityOf(name));
        return page?.name === name ? page : undefined;
    }

    /** Returns the names of its pages. Throws if it does not fit this CPU, and then changes nothing that the guest runs. */
    add(module: WebAssembly.Module): readonly PageName[] {
        if (this.#modules.has(module)) return [];
        const { pages: names, entries } = manifestOf(module);
        const isTaken = (name: PageName): boolean => this.#pages.has(identityOf(name)) && !this.find(name);
        if (names.some(isTaken) || new Set(names.map(identityOf)).size < names.length)
            throw new RangeError("two pages have the same identity");
        const imports = importedFunctions(module).map(name => [name, this.linker.link(importedAs(name) as Source)]);
        const installed = { names, entries, tableBase: this.#spaceFor(entries.length) };
        this.linker.instantiate(module, { ...Object.fromEntries(imports), tableBase: installed.tableBase });
        this.#modules.set(module, installed);
        this.#enter(installed);
        return names;
    }

    /** Returns the names of its pages, which must be released before the guest runs again. */
    remove(module: WebAssembly.Module): readonly PageName[] {
        const { names = [], entries = [], tableBase = 0 } = this.#modules.get(module) ?? {};
        this.#modules.delete(module);
        entries.forEach((_, index) => this.table.set(tableBase + index, null));
        this.#pages.clear();
        for (const other of this.#modules.values()) this.#enter(other);
        return names;
    }

    /** A page that is in use keeps its `LinkedPage`, so this makes new ones. */
    #enter({ names, entries, tableBase }: Installed): void {
        const pages = names.map(name => ({
            name,
            identity: identityOf(name),
            entries: new Map(this.find(name)?.entries),
        }));
        entries.forEach((entry, index) => {
            const { entries: known } = pages[Math.floor(entry / PAGE_BYTES)]!;
            // the earlier module's code leads to its own regions anyway, and is more likely to be optimised by now
            if (!known.has(entry % PAGE_BYTES)) known.set(entry % PAGE_BYTES, tableBase + index);
        });
        for (const page of pages) this.#pages.set(page.identity, page);
    }

    /** The first gap in the table that is large enough. */
    #spaceFor(count: number): number {
        let start = this.#firstIndex;
        for (const { tableBase, entries } of [...this.#modules.values()].sort(
            (one, other) => one.tableBase - other.tableBase,
        ))
            if (tableBase - start < count) start = tableBase + entries.length;
        this.table.grow(Math.max(0, start + count - this.table.length));
        return start;
    }
}
