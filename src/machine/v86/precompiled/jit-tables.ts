/**
 * The tables of v86's compiler, read and written in its memory. v86 has no interface for them, so the addresses and
 * layouts are those of the one build that the page runs (known-emulator.ts). Use this only between turns of the CPU or
 * from its callbacks.
 */
import { PAGE_BYTES } from "../image/saved-state";
import type { V86Cpu } from "../v86";

/** Where a compiled page can be entered: pairs of an offset in the page and the state that its function takes there. */
export type Entries = Uint16Array;

export interface PageCode {
    /** Of its function in v86's table. */
    index: number;
    /** The CPU mode that it was compiled for. */
    flags: number;
    entries: Entries;
}

/** A physical page in which the interpreter has run since it was last written. Valid until the CPU runs again. */
export interface VisitedPage {
    page: number;
    /** Changes when the page is written and then run again. */
    visit: number;
    /** Instructions interpreted since it was last compiled. */
    heat: number;
    bucket: number;
}

export type JitCpu = Pick<V86Cpu, "wasm_memory" | "mem8" | "wm" | "codegen_finalize_finished">;

/** All addresses and offsets are in 32-bit words. */
const words = (bytes: number): number => bytes >>> 2;

/** Rust's HashMap. Its buckets lie below the control bytes, the first one highest. */
const MAP = { control: 0, mask: 1, items: 3, keys: 4, size: 8 };
/** A control byte with this bit marks a bucket without an item. */
const VACANT = 0x80;
const GROUP_BYTES = 8;

/** The map of visited pages. Each has a set of entry points, whose hash key Rust takes from a counter. */
const VISITED = { at: words(4_243_664), size: 12, heat: 2, setKey: 8 };
const KEY_COUNTER = words(49_160);
/** The module that is being compiled, with a map of its pages. */
const COMPILING = { at: words(4_243_496), index: 2, pages: 4, size: 12 };
const PAGE_INFO = { size: 8, hidden: 1, entries: 4, indexAndFlags: 7 };
const VECTOR = { capacity: 0, data: 1, length: 2 };
const FREE_INDEXES = words(4_243_728);

/** `v86_malloc` puts the size in front of what it returns. */
const MALLOC_HEADER = 4;

export class JitTables {
    readonly #cpu: JitCpu;
    #view = new Uint32Array(0);
    /** The control bytes at the last `changed`, and the counter. */
    #control = new Uint32Array(0);
    #counter = -1;
    /** A map with one bucket, for `install`. */
    #scratch: number | undefined;

    constructor(cpu: JitCpu) {
        this.#cpu = cpu;
    }

    /** A view is empty once the memory has grown. */
    get #memory(): Uint32Array {
        if (this.#view.length === 0) this.#view = new Uint32Array(this.#cpu.wasm_memory.buffer);
        return this.#view;
    }

    content(page: number): Uint8Array {
        return new Uint8Array(this.#memory.buffer, this.#cpu.mem8.byteOffset + page * PAGE_BYTES, PAGE_BYTES);
    }

    /** The visited pages for which `wanted` holds. */
    visited(wanted: (page: number, visit: number, heat: number) => boolean): VisitedPage[] {
        this.#control.fill(0xffff_ffff);
        this.#counter = -1;
        return this.changed(wanted);
    }

    /**
     * As `visited`, but cheap enough for every turn: it skips buckets whose control bytes are as they were. So it can
     * miss a page that was removed and added again in between.
     */
    changed(wanted: (page: number, visit: number, heat: number) => boolean): VisitedPage[] {
        const memory = this.#memory;
        const found: VisitedPage[] = [];
        if (memory[KEY_COUNTER] === this.#counter) return found;
        this.#counter = memory[KEY_COUNTER]!;
        const control = words(memory[VISITED.at + MAP.control]!);
        const length = words(memory[VISITED.at + MAP.mask]! + 1);
        if (this.#control.length !== length) this.#control = new Uint32Array(length).fill(0xffff_ffff);
        const before = this.#control;
        for (let word = 0; word < length; word++) {
            const four = memory[control + word]!;
            if (four === before[word]) continue;
            before[word] = four;
            for (let byte = 0; byte < 4; byte++) {
                if ((four >>> (8 * byte)) & VACANT) continue;
                const bucket = 4 * word + byte;
                const at = control - (bucket + 1) * VISITED.size;
                const page = memory[at]!;
                const visit = memory[at + VISITED.setKey]!;
                const heat = memory[at + VISITED.heat]!;
                if (wanted(page, visit, heat)) found.push({ page, visit, heat, bucket });
            }
        }
        return found;
    }

    setHeat({ bucket }: VisitedPage, heat: number): void {
        const memory = this.#memory;
        memory[words(memory[VISITED.at + MAP.control]!) - (bucket + 1) * VISITED.size + VISITED.heat] = heat;
    }

    /** Call it from `codegen_finalize`. undefined if the module has several pages, and so depends on where they lie. */
    compiling(): PageCode | undefined {
        const memory = this.#memory;
        const map = COMPILING.at + COMPILING.pages;
        if (memory[map + MAP.items] !== 1) return undefined;
        const control = memory[map + MAP.control]!;
        const bucket = new Uint8Array(memory.buffer, control).findIndex(byte => !(byte & VACANT));
        const info = words(control) - (bucket + 1) * PAGE_INFO.size;
        const vector = info + PAGE_INFO.entries;
        const entries = new Uint16Array(
            memory.buffer,
            memory[vector + VECTOR.data],
            2 * memory[vector + VECTOR.length]!,
        );
        const both = memory[info + PAGE_INFO.indexAndFlags]!;
        return { index: both & 0xffff, flags: (both >>> 16) & 0xff, entries: entries.slice() };
    }

    /**
     * Tells v86 that it has just compiled this code for the page, so that it runs it, and drops it when the page is
     * written. The function must be in the table.
     */
    install({ page, bucket }: VisitedPage, { index, flags, entries }: PageCode): void {
        const data = this.#allocate(entries.byteLength);
        const info = words((this.#scratch ??= this.#allocate(4 * PAGE_INFO.size + 2 * GROUP_BYTES)));
        const memory = this.#memory;
        new Uint16Array(memory.buffer, data).set(entries);
        const count = entries.length / 2;
        // an empty vector's data is its alignment
        memory.set([page, 0, Uint16Array.BYTES_PER_ELEMENT, 0, count, data, count, index | (flags << 16)], info);

        // With the keys of the map of visited pages, the page's control byte is the one that it has there. A mask of 0
        // leads every hash to the one bucket, and tells Rust that the map has nothing to free.
        const control = 4 * (info + PAGE_INFO.size);
        const bytes = new Uint8Array(memory.buffer);
        bytes.fill(0xff, control, control + 2 * GROUP_BYTES);
        bytes[control] = bytes[memory[VISITED.at + MAP.control]! + bucket]!;
        const keys = memory.slice(VISITED.at + MAP.keys, VISITED.at + MAP.size);

        const underWay = memory.slice(COMPILING.at, COMPILING.at + COMPILING.size);
        memory.set([1, 0, index, 0, control, 0, 0, 1, ...keys], COMPILING.at);
        (this.#cpu.wm.exports.codegen_finalize_finished as JitCpu["codegen_finalize_finished"])(
            index,
            page * PAGE_BYTES,
            flags,
        );
        this.#memory.set(underWay, COMPILING.at);
    }

    /** A view of the table indexes that v86 has left for its own modules. */
    freeIndexes(): Uint16Array {
        const memory = this.#memory;
        const [data = 0, length = 0] = [memory[FREE_INDEXES + VECTOR.data], memory[FREE_INDEXES + VECTOR.length]];
        return new Uint16Array(memory.buffer, data, length);
    }

    /** Call it from `jit_clear_func`: v86 must not use the index that it has just freed for a module of its own. */
    withholdFreed(): void {
        this.#memory[FREE_INDEXES + VECTOR.length]!--;
    }

    /** As Rust allocates it, so that Rust can free it. */
    #allocate(bytes: number): number {
        return (
            ((this.#cpu.wm.exports.v86_malloc as (bytes: number) => number)(bytes - MALLOC_HEADER) - MALLOC_HEADER) >>>
            0
        );
    }
}
