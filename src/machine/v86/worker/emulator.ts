/**
 * One v86, set up the way the snapshots expect it: always with the same devices, since a state restores only into the
 * same set.
 */
import { toHex, type Bytes } from "../../../shared/bytes/bytes";
import type { DrydockError } from "../../../shared/errors";
import { useBallast } from "../image/ballast";
import { tableIndexOf } from "../image/compiled-code";
import { guestEnded, noMemory } from "../../errors";
import { PAGE_BYTES, packState, type SavedState } from "../image/saved-state";
import type { GuestMemory } from "../checkpoints/checkpoint-maker";
import { hotModule, shippedModules } from "../tuning/tuned-modules";
import { correctFreeIndexes } from "./free-indexes";
import { keepSharedInterrupts } from "./interrupts";
import { InstructionCounter, SAMPLE_MILLISECONDS } from "./instruction-counter";
import { RawPorts, type PortListener } from "./ports";
import { takeTurnsInThread } from "./turns";
import { FIRST_SLOT, type V86, type V86Cpu, type V86Disk, type V86Module, type V86Settings } from "../v86";
import type { SavedCode } from "../emulated-machine";

/**
 * Guest pages in one compiled module. With one page, a first `docker run` takes 5.8 s; with two, 8 s; with v86's three,
 * 9.6 s.
 */
const PAGES_PER_MODULE = 1;
/** The parameters of `set_jit_config`. */
const JIT_CONFIG = { disabled: 0, maxPages: 1 };

const MEGABYTE = 1 << 20;

const NOTHING = new Uint8Array(0);

/** Until a state is restored, v86 writes nothing beyond this address. */
export const TOUCHED_AT_START = MEGABYTE;

/** What a cold boot needs; a restored state already contains it. */
export interface BootFiles {
    bios: Bytes;
    vgaBios: Bytes;
    kernel: Bytes;
    initrd?: Bytes;
    commandLine: string;
}

export interface EmulatorOptions {
    module: V86Module;
    wasm: WebAssembly.Module;
    /** MB */
    memory: number;
    disk: V86Disk;
    boot?: BootFiles;
    /** Set if a snapshot will be restored: its programs already have the ports open. */
    portsOpen: boolean;
    /** Whether `saveCode` will be asked for. */
    keepCode?: boolean;
    ports: PortListener;
    onSerialByte: (byte: number) => void;
    /** The guest has shut itself down. It cannot start again: a restored machine has no BIOS to boot from. */
    onEnd: (error: DrydockError) => void;
    /** Rejects if v86 throws outside of any call that we make. */
    crashed: Promise<never>;
}

/** Milliseconds. A guest with a busy loop is never idle. */
const IDLE_PATIENCE = 5_000;

export class Emulator {
    readonly ports: RawPorts;
    readonly #emulator: V86;
    /** Table entries in use, with their modules if these are kept. */
    readonly #compiled = new Map<number, Uint8Array>();
    readonly #keepsCode: boolean;
    /** How many pages are being compiled. */
    #compiling = 0;
    readonly #instructions: InstructionCounter;
    readonly #sampler: ReturnType<typeof setInterval>;
    #hasRun = false;
    #held: ReturnType<typeof setTimeout> | undefined;

    /** Resolves when the devices exist; the CPU is not running yet. Rejects with "vm.no-memory". */
    static async create(options: EmulatorOptions): Promise<Emulator> {
        const emulator = new options.module.V86(settingsOf(options));
        const loaded = new Promise<void>(resolve => emulator.add_listener("emulator-loaded", () => resolve()));
        try {
            await Promise.race([loaded, options.crashed]);
        } catch (thrown) {
            throw thrown instanceof RangeError || thrown instanceof WebAssembly.RuntimeError
                ? noMemory(options.memory, thrown)
                : thrown;
        }
        if (!hasMemory(emulator)) throw noMemory(options.memory);
        return new Emulator(emulator, options);
    }

    private constructor(emulator: V86, options: EmulatorOptions) {
        this.#emulator = emulator;
        this.#keepsCode = options.keepCode ?? false;
        const cpu = emulator.v86.cpu;
        cpu.set_jit_config(JIT_CONFIG.maxPages, PAGES_PER_MODULE);
        emulator.add_listener("serial0-output-byte", options.onSerialByte);
        emulator.add_listener("cpu-event-halt", () => options.onEnd(guestEnded("switched off")));
        cpu.reboot_internal = () => options.onEnd(guestEnded("restarted"));
        this.ports = new RawPorts(emulator, options.ports, options.portsOpen);
        keepSharedInterrupts(emulator);
        takeTurnsInThread(emulator);
        this.#countModules();
        this.#instructions = new InstructionCounter(() => cpu.instruction_counter[0]! >>> 0);
        this.#sampler = setInterval(() => this.#instructions.sample(), SAMPLE_MILLISECONDS);
    }

    /** Call it once, before the first `run`. */
    async restore(saved: SavedState): Promise<void> {
        const cpu = this.#emulator.v86.cpu;
        const { unpack_memory } = cpu;
        cpu.unpack_memory = () => {
            // New memory is already zero. v86 would clear all of it, and the host would have to provide every page.
            cpu.zero_memory(0, TOUCHED_AT_START);
            saved.placeGuest(cpu.mem8);
        };
        await this.#restoreDevices(saved.devices);
        cpu.unpack_memory = unpack_memory;
    }

    /**
     * Makes a restored machine that has not run yet a later state of itself, whose memory is in place already.
     * `changed`: the pages that differ. Compiled code of all others stays.
     */
    async advance(devices: Bytes, changed: readonly number[]): Promise<void> {
        const cpu = this.#emulator.v86.cpu;
        const { unpack_memory, jit_clear_cache } = cpu;
        cpu.unpack_memory = () => {
            for (const page of changed) cpu.jit_dirty_cache(page * PAGE_BYTES, (page + 1) * PAGE_BYTES);
        };
        cpu.jit_clear_cache = () => undefined;
        // `set_tsc` takes the present offset for 0. With another, the guest's timers stop after some twenty seconds.
        cpu.store_current_tsc();
        cpu.set_tsc(cpu.current_tsc[0]!, cpu.current_tsc[1]!);
        await this.#restoreDevices(devices);
        Object.assign(cpu, { unpack_memory, jit_clear_cache });
    }

    async #restoreDevices(devices: Bytes): Promise<void> {
        const cpu = this.#emulator.v86.cpu;
        // v86 replaces these three views of its memory with copies from the state, which the CPU never sees. So write
        // the values into memory and put the views back. Remove this once v86 writes through the views itself.
        const { last_result, fpu_status_word, mxcsr } = cpu;
        await this.#emulator.restore_state(devices.buffer);
        last_result[0] = cpu.last_result[0]!;
        fpu_status_word[0] = cpu.fpu_status_word[0]!;
        mxcsr[0] = cpu.mxcsr[0]!;
        Object.assign(cpu, { last_result, fpu_status_word, mxcsr });
    }

    async run(): Promise<void> {
        if (!this.#hasRun) correctFreeIndexes(this.cpu);
        this.#hasRun = true;
        await this.#emulator.run();
    }

    /** Resolves when the CPU has stopped. */
    async pause(): Promise<void> {
        await this.#emulator.stop();
    }

    /**
     * Returns what `restore` takes, uncompressed, and what `prepareCode` takes if code is kept. The CPU must be stopped
     * and no disk read may be under way.
     */
    async save(): Promise<{ state: Bytes; code?: SavedCode }> {
        const cpu = this.#emulator.v86.cpu;
        const devices = await this.saveDevices();
        cpu.store_current_tsc();
        const { byteOffset: guestAt, byteLength: bytes } = cpu.mem8;
        const state = packState(
            devices,
            { all: new Uint8Array(cpu.wasm_memory.buffer), guest: { at: guestAt, bytes } },
            this.#keepsCode,
        );
        if (!this.#keepsCode) return { state };
        return {
            state,
            code: {
                modules: shippedModules(this.#compiled),
                guestAt,
                clock: [cpu.current_tsc[0]!, cpu.current_tsc[1]!],
            },
        };
    }

    /** What `advance` takes; the memory is stored separately. The CPU must be stopped and no disk read may be under way. */
    async saveDevices(): Promise<Bytes> {
        this.ports.releaseAll();
        const cpu = this.#emulator.v86.cpu;
        const { pack_memory } = cpu;
        cpu.pack_memory = () => ({ bitmap: { get_buffer: () => NOTHING }, packed_memory: NOTHING });
        const devices = new Uint8Array(await this.#emulator.save_state());
        cpu.pack_memory = pack_memory;
        return devices;
    }

    /** For precompiled code, which works inside v86. */
    get cpu(): V86Cpu {
        return this.#emulator.v86.cpu;
    }

    /** Where the guest's memory is. */
    get guestMemory(): GuestMemory {
        const { mem8, wasm_memory: memory } = this.#emulator.v86.cpu;
        return { memory, at: mem8.byteOffset, bytes: mem8.byteLength };
    }

    /** Of the network card, in hex. Random at a cold boot; a restored state brings its own. */
    get macAddress(): string {
        return toHex(this.#emulator.v86.cpu.devices.virtio_net!.mac);
    }

    get instructions(): number {
        return this.#instructions.sample();
    }

    get compiledModules(): number {
        return this.#compiled.size;
    }

    /** Whether a page is being compiled; until that is done, code cannot be saved. */
    get isCompiling(): boolean {
        return this.#compiling > 0;
    }

    /**
     * Compiles no page for this many milliseconds; pages that are already compiled run. Call it after the restore,
     * which resets the setting.
     */
    compileAfter(milliseconds: number): void {
        const cpu = this.#emulator.v86.cpu;
        cpu.set_jit_config(JIT_CONFIG.disabled, 1);
        this.#held = setTimeout(() => cpu.set_jit_config(JIT_CONFIG.disabled, 0), milliseconds);
    }

    /**
     * Makes the browser cache what it has optimised of the emulator itself, for the next visit. `ballast`: a number
     * below `BALLASTS`; use each once.
     */
    keepOptimised(ballast: number): void {
        useBallast(this.#emulator.v86.cpu.wm.exports, ballast);
    }

    /**
     * The guest reads its time from the TSC, which counts nanoseconds. It waits for an idle CPU: Linux would charge the
     * time to the running process, and then put that behind all others for as long.
     */
    skipTime(milliseconds: number, latest = performance.now() + IDLE_PATIENCE): void {
        const cpu = this.#emulator.v86.cpu;
        if (!cpu.in_hlt[0] && performance.now() < latest)
            return void setTimeout(() => this.skipTime(milliseconds, latest));
        cpu.store_current_tsc();
        const now: [number, number] = [cpu.current_tsc[0]!, cpu.current_tsc[1]!];
        cpu.set_tsc(...now); // clears the offset, as in `advance`
        const [low, high] = split(join(now) + BigInt(Math.round(milliseconds * 1e6)));
        cpu.set_tsc(low, high);
    }

    /** Whatever is hot afterwards is compiled again. */
    forgetCode(): void {
        this.#emulator.v86.cpu.jit_clear_cache();
    }

    /**
     * For a state that is about to be restored: `modules` are compiled from those that were saved with it. Resolves to
     * a function that puts them in place; call it after `restore` and before `run`. Until then nothing changes. Rejects
     * if they do not fit this emulator.
     */
    async prepareCode(
        { guestAt, clock }: Omit<SavedCode, "modules">,
        modules: readonly WebAssembly.Module[],
    ): Promise<(saved: Pick<SavedState, "placeOwn">) => void> {
        const cpu = this.#emulator.v86.cpu;
        const { byteOffset, byteLength } = cpu.mem8;
        if (byteOffset !== guestAt)
            throw new Error(`the guest's memory is at ${byteOffset}, but at ${guestAt} in the snapshot`);
        const instances = await Promise.all(
            modules.map(module => WebAssembly.instantiate(module, { e: cpu.jit_imports })),
        );
        const functions = instances
            .flatMap(({ exports }) => Object.entries(exports))
            .map(([name, code]) => [tableIndexOf(name), code] as const);
        const most = cpu.wm.wasm_table.length - FIRST_SLOT;
        const beyond = functions.find(([index]) => index >= most);
        if (beyond) throw new Error(`a compiled page for entry ${beyond[0]} of a table of ${most}`);
        return saved => {
            const instructions = cpu.instruction_counter[0]!;
            saved.placeOwn(cpu.wasm_memory, { at: guestAt, bytes: byteLength });
            cpu.instruction_counter[0] = instructions;
            for (const [index, code] of functions) {
                cpu.wm.wasm_table.set(FIRST_SLOT + index, code);
                this.#compiled.set(index, NOTHING);
            }
            // v86 counts from a reading with an offset that was in the memory as well: set_tsc(x) gives x plus what it
            // reads now
            cpu.store_current_tsc();
            const elapsed = BigInt(Math.floor(performance.now() * 1e6));
            const [low, high] = split(join(clock) - elapsed + join([cpu.current_tsc[0]!, cpu.current_tsc[1]!]));
            cpu.set_tsc(low, high);
        };
    }

    async destroy(): Promise<void> {
        clearInterval(this.#sampler);
        clearTimeout(this.#held);
        await this.#emulator.destroy();
    }

    /** `made`: the module of one page, in v86's memory. */
    async #compile(index: number, made: Uint8Array<ArrayBuffer>): Promise<WebAssembly.ExportValue> {
        const imports = { e: this.#emulator.v86.cpu.jit_imports };
        const { instance } = await WebAssembly.instantiate(inParts(index, made), imports);
        return Object.values(instance.exports)[0]!;
    }

    #countModules(): void {
        const cpu = this.#emulator.v86.cpu;
        const { codegen_finalize_finished, jit_clear_func, jit_clear_all_funcs } = cpu;
        cpu.codegen_finalize = (index, start, flags, pointer, length) => {
            const made = new Uint8Array(cpu.wasm_memory.buffer, pointer >>> 0, length >>> 0);
            this.#compiled.set(index, this.#keepsCode ? made.slice() : NOTHING);
            this.#compiling++;
            void this.#compile(index, made).then(code => {
                cpu.wm.wasm_table.set(FIRST_SLOT + index, code);
                cpu.codegen_finalize_finished(index, start, flags);
            });
        };
        cpu.codegen_finalize_finished = (...compiled) => {
            this.#compiling--;
            codegen_finalize_finished.apply(cpu, compiled);
        };
        cpu.jit_clear_func = index => {
            this.#compiled.delete(index);
            jit_clear_func.call(cpu, index);
        };
        cpu.jit_clear_all_funcs = () => {
            this.#compiled.clear();
            jit_clear_all_funcs.call(cpu);
        };
    }
}

/** Browsers optimise a page in parts at a fraction of the price; but it runs as v86 has made it, too. */
function inParts(index: number, made: Uint8Array<ArrayBuffer>): Uint8Array<ArrayBuffer> {
    try {
        return hotModule(index, made);
    } catch (thrown) {
        console.warn("A compiled page could not be taken apart: it takes longer to become fast.", thrown);
        return made.slice();
    }
}

function settingsOf({ wasm, memory, disk, boot }: EmulatorOptions): V86Settings {
    return {
        wasm_fn: async imports => (await WebAssembly.instantiate(wasm, imports)).exports,
        memory_size: memory * MEGABYTE,
        vga_memory_size: 2 * MEGABYTE,
        ...(boot && {
            bios: { buffer: boot.bios.buffer },
            vga_bios: { buffer: boot.vgaBios.buffer },
            bzimage: { buffer: boot.kernel.buffer },
            ...(boot.initrd && { initrd: { buffer: boot.initrd.buffer } }),
            cmdline: boot.commandLine,
        }),
        hda: disk,
        virtio_console: true,
        virtio_balloon: true,
        net_device: { type: "virtio", mtu: 1500 },
        preserve_mac_from_state_image: true,
        disable_keyboard: true,
        disable_mouse: true,
        disable_speaker: true,
        autostart: false,
    };
}

/** v86 does not check whether it got its memory: if not, the guest's lies at address 0, or past the end. */
function hasMemory(emulator: V86): boolean {
    try {
        return emulator.v86.cpu.mem8.byteOffset > 0;
    } catch (thrown) {
        if (thrown instanceof RangeError) return false;
        throw thrown;
    }
}

/** Low and high half of a 64-bit counter, as v86 stores it. */
type Halves = [low: number, high: number];

const join = ([low, high]: Halves): bigint => (BigInt(high >>> 0) << 32n) | BigInt(low >>> 0);

const split = (value: bigint): Halves => [Number(BigInt.asIntN(32, value)), Number(BigInt.asIntN(32, value >> 32n))];
