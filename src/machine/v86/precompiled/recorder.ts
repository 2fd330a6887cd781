/** During a rehearsal: makes v86 compile earlier than it would, and keeps the best module of each page's content. */
import { PAGE_BYTES } from "../image/saved-state";
import type { PageHasher } from "../checkpoints/page-hasher";
import type { V86Cpu } from "../v86";
import type { RecordedPage } from "./code-module";
import { JitTables } from "./jit-tables";
import { pageKey } from "./page-key";

/**
 * Interpreted instructions after which a page is compiled, or compiled again with the entries that it lacked. With a
 * fifth of this, the code is almost twice as large and the first commands are slower: the browser has to compile it too.
 */
const HOT = 150_000;
/** More than v86 needs to compile a page when it next runs. */
const OVERDUE = 1 << 30;

/** A look at all pages takes a tenth of a turn. */
const TURNS_BETWEEN_LOOKS = 4;

export class Recorder {
    /** In the order in which they first became hot, so that neighbours are needed together. */
    readonly #pages = new Map<string, RecordedPage>();

    constructor(private readonly hasher: PageHasher) {}

    watch(cpu: V86Cpu): void {
        const tables = new JitTables(cpu);
        const { main_loop, codegen_finalize } = cpu;
        let turns = 0;
        cpu.main_loop = () => {
            const wait = main_loop();
            if (++turns % TURNS_BETWEEN_LOOKS === 0)
                for (const hot of tables.visited((_page, _visit, heat) => heat >= HOT && heat < OVERDUE))
                    tables.setHeat(hot, OVERDUE);
            return wait;
        };
        cpu.codegen_finalize = (index, start, flags, pointer, length) => {
            const code = tables.compiling();
            const key = pageKey(this.hasher, tables.content(Math.floor((start >>> 0) / PAGE_BYTES)));
            // the same content may have run elsewhere, with more entries
            if (code && code.entries.length > (this.#pages.get(key)?.entries.length ?? 0)) {
                const module = new Uint8Array(cpu.wasm_memory.buffer, pointer >>> 0, length >>> 0).slice();
                this.#pages.set(key, { ...code, key, module });
            }
            codegen_finalize.call(cpu, index, start, flags, pointer, length);
        };
    }

    get pages(): RecordedPage[] {
        return [...this.#pages.values()];
    }
}
