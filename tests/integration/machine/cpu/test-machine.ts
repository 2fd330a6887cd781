/** Our CPU with the least that long mode needs around it: page tables, descriptors, and a handler that halts. */
import { createHash } from "node:crypto";
import { Cpu, type CpuOptions, type CpuState, type Tuning } from "../../../../src/machine/cpu/cpu";
import type { Bus } from "../../../../src/machine/cpu/host";
import { TABLE_AREA } from "../../../../src/machine/cpu/layout";
import { link } from "../../../../src/machine/cpu/linking/link";
import { Mode } from "../../../../src/machine/cpu/state";
import { ARENA, ARENA_BYTES, arenaOf, DATA, GS_BASE, PAGE, READ_ONLY, XSAVE, type Case, type Outcome } from "./case";

export const RAM = { start: 1 << 20, bytes: 4 << 20 };

export const INTERPRETED: Tuning = { threshold: Infinity, delay: 0 };
/** An instruction is translated when it has run twice. */
export const EAGER: Tuning = { threshold: 1, delay: 0 };

/** The kernel sees the first 2 MB of RAM here, in one large page. */
export const KERNEL = 0xffff_ff80_0000_0000n;

/** Physical addresses. */
export const AT = {
    pml4: 0x1000,
    userPdpt: 0x2000,
    userDirectory: 0x3000,
    userTable: 0x4000,
    kernelPdpt: 0x5000,
    kernelDirectory: 0x6000,
    gdt: 0x7000,
    tss: 0x7800,
    idt: 0x8000,
    handlers: 0x9000,
    stackTop: 0xb000,
    free: 0x2_0000,
};

/** Not in order, so that an access across pages cannot work by luck. */
export const ARENA_FRAMES = [0x1_4000, 0x1_2000, 0x1_8000, 0x1_0000, 0x1_6000];

export const SELECTORS = { kernelCode: 0x10, kernelData: 0x18, code32: 0x23, data: 0x2b, code64: 0x33 };
const DESCRIPTORS = [0n, 0n, 0xaf9b00n, 0xcf9300n, 0xcffb00n, 0xcff300n, 0xaffb00n].map(
    high => high && (high << 32n) | 0xffffn,
);
const HLT = 0xf4;
export const NO_EXECUTE = 1n << 63n;

export const bytesOf = (...values: (bigint | number)[]): Uint8Array =>
    new Uint8Array(BigUint64Array.from(values, BigInt).buffer);
export const numberOf = (bytes: Uint8Array | undefined): bigint => Buffer.concat([bytes!], 8).readBigUInt64LE();
export const wordsOf = (...values: number[]): Uint8Array => new Uint8Array(Uint32Array.from(values).buffer);

const QUIET_BUS: Bus = {
    readPort: () => -1,
    writePort: () => undefined,
    acknowledgeInterrupt: () => 32,
    timestamp: () => 0n,
    onUnknownInstruction: () => undefined,
};

const hashPage = (bytes: Uint8Array): string => createHash("sha256").update(bytes).digest("hex");

export type MachineOptions = Partial<Pick<CpuOptions, "tuning" | "budget" | "onFailedCompilation" | "ram">> & {
    bus?: Partial<Bus>;
};

export class TestMachine {
    readonly memory: WebAssembly.Memory;
    readonly ram: Buffer;
    readonly cpu: Cpu;
    /** How many modules it has linked. */
    links = 0;
    #module: WebAssembly.Module | undefined;

    constructor({ bus, ram = RAM, ...options }: MachineOptions = {}) {
        const bytes = Math.max(TABLE_AREA.end, ram.start + ram.bytes + PAGE);
        this.memory = new WebAssembly.Memory({ initial: Math.ceil(bytes / 65_536) });
        this.ram = Buffer.from(this.memory.buffer, ram.start, ram.bytes);
        this.cpu = new Cpu({
            memory: this.memory,
            ram,
            bus: { ...QUIET_BUS, ...bus },
            hashPage,
            records: true,
            ...options,
        });
        this.writeTables();
    }

    /** Replaces all translations with one module of what has run. `hot`: from how many runs on code gets the fastest form. */
    link(hot = 1): void {
        const linked = link(this.cpu.takeRecording(), { linked: 1, cold: 1, hot, resumed: 1 });
        this.forgetCode();
        if (!linked) return;
        this.cpu.install((this.#module = new WebAssembly.Module(linked.module)));
        this.links++;
    }

    /** With the module, and what was recorded. */
    forgetCode(): void {
        if (this.#module) this.cpu.uninstall(this.#module);
        this.cpu.forgetCode();
        this.cpu.takeRecording();
    }

    writeTables(): void {
        const { ram } = this;
        ram.fill(0, 0, AT.stackTop);
        const entry = (table: number, index: number, value: number | bigint): void =>
            ram.set(bytesOf(value), table + 8 * index);
        entry(AT.pml4, 0, AT.userPdpt | 7);
        entry(AT.userPdpt, 0, AT.userDirectory | 7);
        entry(AT.userDirectory, ARENA >> 21, AT.userTable | 7);
        ARENA_FRAMES.forEach((frame, page) =>
            entry(
                AT.userTable,
                page,
                BigInt(frame | (page * PAGE < READ_ONLY ? 7 : 5)) | (page * PAGE < DATA ? 0n : NO_EXECUTE),
            ),
        );
        entry(AT.pml4, 511, AT.kernelPdpt | 3);
        entry(AT.kernelPdpt, 0, AT.kernelDirectory | 3);
        entry(AT.kernelDirectory, 0, 0x183);
        ram.set(bytesOf(...DESCRIPTORS), AT.gdt);
        for (const offset of [4, 36]) ram.set(bytesOf(KERNEL + BigInt(AT.stackTop)), AT.tss + offset);
        for (let vector = 0; vector < 256; vector++) {
            // as in Linux, user code may call INT3 and INTO; every gate uses the first interrupt stack
            const type = vector === 3 || vector === 4 ? 0xee01 : 0x8e01;
            ram.set(
                wordsOf((SELECTORS.kernelCode << 16) | (AT.handlers + vector), type, Number(KERNEL >> 32n), 0),
                AT.idt + 16 * vector,
            );
        }
        ram.fill(HLT, AT.handlers, AT.handlers + 256);
    }

    loadArena(arena: Buffer): void {
        ARENA_FRAMES.forEach((frame, page) => {
            const content = arena.subarray(page * PAGE, (page + 1) * PAGE);
            if (content.equals(this.ram.subarray(frame, frame + PAGE))) return;
            // only what differs, so that other translations stay
            for (let offset = 0; page * PAGE < DATA && offset < PAGE; offset++)
                if (content[offset] !== this.ram[frame + offset]) this.cpu.invalidate(frame + offset, 1);
            this.ram.set(content, frame);
        });
    }

    /** `overrides`: any registers, such as those that put it into kernel mode. */
    start(test: Case, overrides: CpuState = {}): void {
        const { xsave, long } = test;
        const status = xsave.readUInt16LE(XSAVE.status);
        const top = (status >> 11) & 7;
        const slice = (start: number, number: number): Buffer =>
            xsave.subarray(start + 16 * number, start + 16 * number + 16);
        const { data, code32, code64 } = SELECTORS;
        this.cpu.restore({
            gprs: bytesOf(...test.gprs),
            rip: bytesOf(test.rip),
            mode: wordsOf(long ? Mode.User : Mode.Compatibility),
            controlFlags: wordsOf((test.rflags & 0x500) | 0x200),
            statusFlags: wordsOf(test.rflags & 0x8d5),
            selectors: wordsOf(data, long ? code64 : code32, data, data, 0, 0),
            segmentBases: bytesOf(0, 0, GS_BASE),
            gdtBase: bytesOf(KERNEL + BigInt(AT.gdt)),
            gdtLimit: wordsOf(0x7f),
            idtBase: bytesOf(KERNEL + BigInt(AT.idt)),
            idtLimit: wordsOf(0xfff),
            tssBase: bytesOf(KERNEL + BigInt(AT.tss)),
            cr0: bytesOf(0x8001_0033),
            cr3: bytesOf(AT.pml4),
            cr4: bytesOf(0x5_06a0),
            xcr0: wordsOf(7),
            efer: bytesOf(0xd01),
            ymms: Buffer.concat(
                Array.from({ length: 16 }, (_, number) => [slice(XSAVE.xmm, number), slice(XSAVE.avx, number)]).flat(),
            ),
            mxcsr: xsave.subarray(XSAVE.mxcsr),
            fpuRegisters: Buffer.concat(Array.from({ length: 8 }, (_, number) => slice(XSAVE.fpu, (number - top) & 7))),
            fpuControl: wordsOf(xsave.readUInt16LE(XSAVE.control)),
            fpuStatus: wordsOf(status & 0x477f),
            fpuTop: wordsOf(top),
            fpuValid: wordsOf(xsave[XSAVE.tags]!),
            ...overrides,
        });
    }

    run(test: Case, overrides?: CpuState): Outcome {
        const before = arenaOf(test);
        this.loadArena(before);
        this.start(test, overrides);
        return this.finish(before);
    }

    finish(before: Buffer): Outcome {
        for (let slices = 0; this.cpu.run(10_000) === "running"; slices++)
            if (slices > 10_000) throw new Error("the case does not end");
        const state = this.cpu.save();
        const vector = Number(numberOf(state.rip) - KERNEL) - AT.handlers - 1;
        const frame = (index: number): bigint => this.ram.readBigUInt64LE(AT.stackTop - 48 + 8 * index);
        const gprs = [...new BigUint64Array(state.gprs!.buffer)].with(4, frame(4));
        const changes = new Map<number, bigint>();
        const after = Buffer.concat(ARENA_FRAMES.map(start => this.ram.subarray(start, start + PAGE)));
        for (let line = 0; line < ARENA_BYTES; line += 256) {
            if (after.compare(before, line, line + 256, line, line + 256) === 0) continue;
            for (let offset = line; offset < line + 256; offset += 8)
                if (after.readBigUInt64LE(offset) !== before.readBigUInt64LE(offset))
                    changes.set(offset, after.readBigUInt64LE(offset));
        }
        return {
            gprs,
            rip: frame(1),
            rflags: Number(frame(3)),
            xsave: xsaveOf(state),
            vector,
            errorCode: Number(frame(0)),
            faultAddress: numberOf(state.cr2),
            changes,
        };
    }
}

function xsaveOf(state: CpuState): Buffer {
    const xsave = Buffer.alloc(XSAVE.bytes);
    const [control, status, top] = [state.fpuControl, state.fpuStatus, state.fpuTop].map(bytes =>
        Number(numberOf(bytes)),
    ) as [number, number, number];
    xsave.writeUInt16LE(control, XSAVE.control);
    xsave.writeUInt16LE(status | (top << 11) | (status & ~control & 0x3f ? 0x8080 : 0), XSAVE.status);
    xsave[XSAVE.tags] = state.fpuValid![0]!;
    xsave.set(state.mxcsr!, XSAVE.mxcsr);
    const part = (bytes: Uint8Array | undefined, index: number): Uint8Array =>
        bytes!.subarray(16 * index, 16 * index + 16);
    for (let index = 0; index < 8; index++)
        xsave.set(part(state.fpuRegisters, (top + index) & 7), XSAVE.fpu + 16 * index);
    for (let number = 0; number < 16; number++) {
        xsave.set(part(state.ymms, 2 * number), XSAVE.xmm + 16 * number);
        xsave.set(part(state.ymms, 2 * number + 1), XSAVE.avx + 16 * number);
    }
    return xsave;
}

/** Runs each case interpreted, while it is being translated, translated, and linked. */
export class AllWays {
    readonly machine = new TestMachine({ tuning: EAGER });
    /** The cases whose last translated run, or linked run, interpreted nothing but the final INT3 and its handler. */
    readonly wholly = { translated: 0, linked: 0 };
    readonly #interpreter = new TestMachine({ tuning: INTERPRETED });

    run(test: Case): { interpreted: Outcome; translated: Outcome[] } {
        const { machine } = this;
        const counted = (way: keyof AllWays["wholly"]): Outcome => {
            machine.cpu.interpreted = 0;
            const outcome = machine.run(test);
            if (machine.cpu.interpreted === 2 && outcome.vector === 3) this.wholly[way]++;
            return outcome;
        };
        machine.forgetCode();
        const translated = [machine.run(test), machine.run(test), counted("translated")];
        machine.link(machine.links % 3 === 0 ? Infinity : 1);
        translated.push(counted("linked"));
        return { interpreted: this.#interpreter.run(test), translated };
    }
}
