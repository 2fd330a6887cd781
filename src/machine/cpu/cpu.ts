/** An x86-64 CPU in long mode. docs/internals/cpu.md explains it. */
import { LOOKAHEAD } from "./decoder/record";
import { writeDecoderTables } from "./decoder/tables";
import { CodeCache, FULL_BUDGET, type CodeBudget } from "./execution/code-cache";
import { profiling, run } from "./execution/dispatcher";
import { Handlers } from "./execution/interpreter";
import { statusFlags, storedFlags } from "./flags";
import { MemoryViews, type Bus, type Host } from "./host";
import { ENCODINGS } from "./instructions/all";
import { writeAesTables } from "./instructions/simd/aes";
import { HANDLER_LIMIT, OPEN_BUS, OWNED_AREAS, PAGE_BYTES, QUEUE_LIMIT, TABLE_AREA } from "./layout";
import type { HashPage, PageName } from "./linking/page-names";
import type { RecordedPage } from "./linking/recorder";
import { flushAll } from "./memory/tlb";
import { budget, controlFlags, Flag, halted, interruptRequest, ram, savedRegisters, unspent } from "./state";
import { Halt } from "./system/interrupts";
import { Linker } from "./wasm/linker";

export interface CpuOptions {
    /** The CPU owns OWNED_AREAS of it, which must be zero. */
    memory: WebAssembly.Memory;
    /** Where the guest's RAM lies in it: whole pages, with some memory after them. */
    ram: { start: number; bytes: number };
    bus: Bus;
    hashPage: HashPage;
    /** Whether to count what `takeRecording` returns. */
    records?: boolean;
    /** When code is translated. `threshold: Infinity` turns the translator off. */
    tuning?: Tuning;
    budget?: CodeBudget;
    /** With it, the guest goes on when the quick tier's code does not compile. Without it, `run` throws. */
    onFailedCompilation?: (thrown: unknown) => void;
}

export interface Tuning {
    /** How often an instruction is interpreted before it is queued for the translator. */
    threshold: number;
    /** How often queued instructions are interpreted before they are translated together. */
    delay: number;
}

/** Translating and compiling an instruction costs about as much as interpreting it a few hundred times. */
const TUNING: Tuning = { threshold: 60, delay: 3000 };

/** A page's first fetch takes about as long as this many instructions. */
const NEW_PAGE_COST = 10_000;

/** The registers by name, in little-endian bytes. `statusFlags` has those six bits of RFLAGS. */
export type CpuState = Record<string, Uint8Array>;

/** "waiting": for an interrupt. "stopped": halted with interrupts off. */
export type Activity = "running" | "waiting" | "stopped" | "triple-fault";

export class Cpu {
    readonly memory: MemoryViews;
    readonly #linker: Linker;
    readonly #code: CodeCache;
    readonly #run: (returnAddress: bigint, identity: bigint, depth: number) => unknown;
    readonly #ramStart: number;
    readonly #tuning: Tuning;
    /** Approximate: where paths through translated code merge, the first one's count stands for all. */
    instructions = 0;
    interpreted = 0;

    constructor(options: CpuOptions) {
        const { memory, bus, hashPage, records = false, tuning = TUNING, budget = FULL_BUDGET } = options;
        const { start, bytes } = options.ram;
        const overlaps = (area: typeof TABLE_AREA): boolean => start < area.end && start + bytes > area.start;
        if ((start | bytes) % PAGE_BYTES !== 0 || OWNED_AREAS.some(overlaps))
            throw new RangeError(`RAM cannot lie at ${start}, with ${bytes} bytes`);
        if (memory.buffer.byteLength < Math.max(start + bytes + LOOKAHEAD, TABLE_AREA.end))
            throw new RangeError("the memory is too small for RAM and the CPU's tables");
        this.memory = new MemoryViews(memory);
        this.#ramStart = start;
        this.#tuning = tuning;
        const table = new WebAssembly.Table({ element: "anyfunc", initial: HANDLER_LIMIT + budget.regions });
        const host: Host = {
            memory: this.memory,
            bus,
            // each can take as long as thousands of instructions, so a slice of them would last for seconds
            handlerOf: form => (this.endSlice(), handlers.numberOf(form)),
            profileOf: (page, mode) => (this.#shortenSlice(NEW_PAGE_COST), this.#code.profileOf(page, mode)),
            invalidate: (address, count) => (this.endSlice(), this.#code.invalidate(address, count)),
        };
        this.#linker = new Linker(memory, table, host);
        const handlers = new Handlers(this.#linker, table, host);
        this.#code = new CodeCache(this.#linker, table, this.memory, {
            budget,
            hashPage,
            records,
            endSlice: () => this.endSlice(),
            onFailedCompilation(thrown) {
                if (!options.onFailedCompilation) throw thrown;
                options.onFailedCompilation(thrown);
            },
        });

        writeDecoderTables(this.memory.words, ENCODINGS);
        writeAesTables(this.memory.bytes);
        this.memory.bytes.fill(0xff, OPEN_BUS, OPEN_BUS + PAGE_BYTES);
        this.memory.write(ram.start, start);
        this.memory.write(ram.bytes, bytes);
        this.memory.write(profiling.threshold, Math.min(tuning.threshold, 0xff));
        this.memory.write(profiling.delay, tuning.delay);
        this.#linker.link(flushAll.source)();
        this.#run = this.#linker.link(run.source) as (
            returnAddress: bigint,
            identity: bigint,
            depth: number,
        ) => unknown;
    }

    /** Runs a slice of about this many instructions, or fewer if it halts or has slow work to do. */
    run(instructions: number): Activity {
        const { memory } = this;
        memory.write(budget, instructions);
        memory.write(unspent, 0);
        this.#run(0n, 0n, 0);
        this.instructions += instructions - ((memory.read(budget) + memory.read(unspent)) | 0);
        this.interpreted += memory.read(profiling.interpreted);
        memory.write(profiling.interpreted, 0);
        if ((memory.read(profiling.delay) | 0) < 0 || memory.read(profiling.queued) === QUEUE_LIMIT) {
            memory.write(profiling.delay, this.#tuning.delay);
            this.#code.translateQueue();
        }
        return this.activity;
    }

    /** Makes `run` return after the present instruction, or region. */
    endSlice(): void {
        this.#shortenSlice(Infinity);
    }

    #shortenSlice(instructions: number): void {
        const { memory } = this;
        const taken = Math.max(0, Math.min(instructions, memory.read(budget) | 0));
        memory.write(unspent, memory.read(unspent) + taken);
        memory.write(budget, memory.read(budget) - taken);
    }

    get activity(): Activity {
        const { memory } = this;
        const halt: Halt = memory.read(halted);
        if (halt === Halt.TripleFault) return "triple-fault";
        if (halt === Halt.None) return "running";
        if (!(memory.read(controlFlags) & Flag.Interrupt)) return "stopped";
        return memory.read(interruptRequest) ? "running" : "waiting";
    }

    get codeUsage(): CodeBudget {
        return this.#code.usage;
    }

    /** The instructions that the quick tier has recorded so far. Reading it takes some milliseconds. */
    get recorded(): number {
        return this.#code.recorded;
    }

    /** How many of the pages in use have linked code. */
    get linkedPages(): number {
        return this.#code.linkedPages;
    }

    /**
     * From now on, pages that the linked module knows run its code. Not during `run`. Throws if the module does not fit
     * this CPU, which then runs without it.
     */
    install(module: WebAssembly.Module): void {
        this.#code.install(module);
    }

    /** Not during `run`. */
    uninstall(module: WebAssembly.Module): void {
        this.#code.uninstall(module);
    }

    /** Calls `listener` for each page that the quick tier has translated, and from then on when it begins with one. */
    watchHotPages(listener: (name: PageName) => void): void {
        this.#code.watchHotPages(listener);
    }

    /** What `link` makes a module of: the code that the quick tier has run. Not during `run`. */
    takeRecording(): RecordedPage[] {
        return this.#code.takeRecording();
    }

    /** Sets the INTR pin. */
    requestInterrupt(isRequested: boolean): void {
        this.memory.write(interruptRequest, Number(isRequested));
    }

    /** Call it before anything but the CPU writes to RAM. `address` is physical. */
    invalidate(address: number, bytes: number): void {
        this.#code.invalidate(this.#ramStart + address, bytes);
    }

    /** Drops all translations and profiles. */
    forgetCode(): void {
        this.#code.clear();
    }

    save(): CpuState {
        const { memory } = this;
        const state: CpuState = {};
        for (const [name, { address, bytes }] of savedRegisters)
            state[name] = memory.bytes.slice(address, address + bytes);
        const { operation, a, b } = storedFlags;
        const flagsOf = this.#linker.link(statusFlags.source) as (operation: number, a: bigint, b: bigint) => number;
        const flags = flagsOf(memory.read(operation), memory.readBig(a.address, 8), memory.readBig(b.address, 8));
        return { ...state, statusFlags: Uint8Array.of(flags, flags >> 8) };
    }

    /** A register that the state lacks becomes zero. Translations stay, so `invalidate` the RAM that has changed. */
    restore(state: CpuState): void {
        const { memory } = this;
        for (const [name, { address, bytes }] of savedRegisters) {
            memory.bytes.fill(0, address, address + bytes);
            memory.bytes.set(state[name]?.subarray(0, bytes) ?? [], address);
        }
        const [low = 0, high = 0] = state.statusFlags ?? [];
        memory.write(storedFlags.operation, 0); // Operation.Literal
        memory.write(storedFlags.a, low | (high << 8));
        this.#linker.link(flushAll.source)();
    }
}
