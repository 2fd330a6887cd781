/** Runs a few lines of assembly in any mode, interpreted, translated and linked, until the first exception. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "vitest";
import type { Activity, CpuState, Tuning } from "../../../../src/machine/cpu/cpu";
import { Mode } from "../../../../src/machine/cpu/state";
import { ARENA, arenaOf, DATA, PAGE, READ_ONLY, XSAVE, type Case } from "./case";
import {
    AT,
    EAGER,
    INTERPRETED,
    KERNEL,
    numberOf,
    SELECTORS,
    TestMachine,
    wordsOf,
    type MachineOptions,
} from "./test-machine";

export const VECTOR = {
    de: 0,
    db: 1,
    bp: 3,
    of: 4,
    ud: 6,
    df: 8,
    np: 11,
    ss: 12,
    gp: 13,
    pf: 14,
    mf: 16,
    xm: 19,
    device: 32,
};
export const FLAG = { cf: 1, zf: 0x40, tf: 0x100, if: 0x200, df: 0x400, iopl: 0x3000, nt: 0x4000, rf: 0x1_0000 };

/** A write to it raises the INTR pin, until the CPU acknowledges the interrupt. */
const INTERRUPT_PORT = 0x80;
export const STACK = ARENA + DATA + PAGE / 2;

/** What the assembly may refer to. */
const SYMBOLS = {
    ...AT,
    ...SELECTORS,
    KERNEL,
    ARENA,
    STACK,
    INTERRUPT_PORT,
    DATA: ARENA + DATA,
    READ_ONLY: ARENA + READ_ONLY,
};
const REGISTERS = ["rax", "rcx", "rdx", "rbx", "rsp", "rbp", "rsi", "rdi", "r8", "r9", "r10", "r11"] as const;

export interface Assembly {
    bytes: Uint8Array;
    labels: Record<string, number>;
}

/** In Intel's syntax, at the start of the arena. */
export function assembly(source: string, mode: Mode): Assembly {
    const folder = mkdtempSync(join(tmpdir(), "drydock-cpu-"));
    const binutils = (tool: string, args: string[], input?: string): string =>
        execFileSync(`x86_64-linux-gnu-${tool}`, args, { cwd: folder, input, encoding: "utf8" });
    try {
        const symbols = Object.entries(SYMBOLS).map(([name, value]) => `${name} = ${value}`);
        const lines = [".intel_syntax noprefix", ...symbols, mode === Mode.Compatibility ? ".code32" : "", source, ""];
        binutils("as", ["--fatal-warnings", "-o", "code.o"], lines.join("\n"));
        binutils("ld", [`-Ttext=${ARENA.toString(16)}`, "--entry=0", "--oformat=binary", "-o", "code", "code.o"]);
        const labels = [...binutils("nm", ["code.o"]).matchAll(/^(\w+) t (\w+)$/gm)].map(
            ([, offset, name]) => [name!, ARENA + parseInt(offset!, 16)] as const,
        );
        return { bytes: readFileSync(join(folder, "code")), labels: Object.fromEntries(labels) };
    } finally {
        rmSync(folder, { recursive: true });
    }
}

export interface Setup {
    state?: CpuState;
    /** Changes the tables. */
    prepare?: (ram: Buffer, labels: Assembly["labels"]) => void;
}

/** The registers, and the frame of the exception. RSP, CS, SS and the flags are those from before it. */
export interface End extends Record<(typeof REGISTERS)[number], bigint> {
    activity: Activity;
    /** Undefined unless it has halted in one of the usual handlers. */
    vector: number | undefined;
    errorCode: number;
    /** The label to which the handler would return, or the address. INT3 returns to the byte after it. */
    at: string;
    cs: number;
    ss: number;
    flags: number;
    cr2: bigint;
    dr6: number;
    ports: number[][];
    unknown: string[];
    state: CpuState;
    ram: Buffer;
}

export class ScenarioMachine {
    readonly machine: TestMachine;
    #ports: number[][] = [];
    #unknown: string[] = [];

    constructor(tuning: Tuning, options: MachineOptions = {}) {
        this.machine = new TestMachine({
            ...options,
            tuning,
            bus: {
                readPort: (port, size) => (this.#ports.push([port, size]), 0x1234_5678),
                writePort: (port, size, value) => {
                    if (port === INTERRUPT_PORT) this.machine.cpu.requestInterrupt(true);
                    else this.#ports.push([port, size, value]);
                },
                acknowledgeInterrupt: () => (this.machine.cpu.requestInterrupt(false), VECTOR.device),
                timestamp: () => 0x1_0000_0002n,
                onUnknownInstruction: bytes => this.#unknown.push(Buffer.from(bytes).toString("hex")),
            },
        });
    }

    /** Kernel mode starts with interrupts off. */
    start({ bytes, labels }: Assembly, mode: Mode, { state, prepare }: Setup = {}): void {
        const { machine } = this;
        const xsave = Buffer.alloc(XSAVE.bytes);
        xsave.writeUInt16LE(0x37f, XSAVE.control);
        xsave.writeUInt32LE(0x1f80, XSAVE.mxcsr);
        const gprs = Array.from({ length: 16 }, (_, number) => BigInt(number === 4 ? STACK : 0));
        const long = mode !== Mode.Compatibility;
        const test: Case = { long, gprs, rip: BigInt(ARENA), rflags: 0, xsave, memory: [{ offset: 0, bytes }] };
        [this.#ports, this.#unknown] = [[], []];
        machine.writeTables();
        machine.loadArena(arenaOf(test));
        prepare?.(machine.ram, labels);
        const selectors = wordsOf(0, SELECTORS.kernelCode, SELECTORS.kernelData);
        machine.start(test, {
            ...(mode === Mode.Kernel && { mode: wordsOf(mode), controlFlags: wordsOf(0), selectors }),
            ...state,
        });
        machine.cpu.requestInterrupt(false);
    }

    finish({ labels }: Assembly): End {
        const { cpu, ram } = this.machine;
        for (let slices = 0; cpu.run(1000) === "running"; slices++)
            if (slices > 100_000) throw new Error("the scenario does not end");
        const state = cpu.save();
        const handler = numberOf(state.rip) - KERNEL - BigInt(AT.handlers + 1);
        const vector = handler >= 0n && handler < 256n ? Number(handler) : undefined;
        const frame = (index: number): bigint => ram.readBigUInt64LE(AT.stackTop - 48 + 8 * index);
        const registers = REGISTERS.map((name, number) => [name, numberOf(state.gprs!.subarray(8 * number))]);
        const rip = vector === undefined ? numberOf(state.rip) : frame(1);
        return {
            ...(Object.fromEntries(registers) as Pick<End, (typeof REGISTERS)[number]>),
            ...(vector !== undefined && { rsp: frame(4) }),
            activity: cpu.activity,
            vector,
            errorCode: Number(frame(0)),
            at: Object.keys(labels).find(name => BigInt(labels[name]!) === rip) ?? rip.toString(16),
            cs: Number(frame(2)),
            flags: Number(frame(3)),
            ss: Number(frame(5)),
            cr2: numberOf(state.cr2),
            dr6: Number(numberOf(state.dr6)),
            ports: this.#ports,
            unknown: this.#unknown,
            state,
            ram: Buffer.from(ram.subarray(0, AT.free)),
        };
    }

    run(code: Assembly, mode: Mode, setup?: Setup): End {
        this.start(code, mode, setup);
        return this.finish(code);
    }
}

export function expectSameEnd({ ram, ...actual }: End, { ram: expectedRam, ...expected }: End): void {
    expect(actual).toEqual(expected);
    expect(ram.equals(expectedRam), "the same RAM").toBe(true);
}

let machines: [ScenarioMachine, ScenarioMachine] | undefined;

const inMode =
    (mode: Mode) =>
    (source: string, setup?: Setup): End => {
        const code = assembly(source, mode);
        const [interpreter, translator] = (machines ??= [new ScenarioMachine(INTERPRETED), new ScenarioMachine(EAGER)]);
        const end = interpreter.run(code, mode, setup);
        translator.machine.forgetCode();
        for (let run = 0; run < 4; run++) expectSameEnd(translator.run(code, mode, setup), end);
        translator.machine.link();
        for (let run = 0; run < 2; run++) expectSameEnd(translator.run(code, mode, setup), end);
        return end;
    };

/** Each fails unless translated and linked code end as the interpreter does. */
export const [inKernel, inUser, in32Bits] = [inMode(Mode.Kernel), inMode(Mode.User), inMode(Mode.Compatibility)];

/** Points a gate at kernel code in the arena. `type`: the descriptor's sixth byte; `stack`: its IST field. */
export function setGate(ram: Buffer, vector: number, handler: number, type = 0x8e, stack = 0): void {
    const high = (handler & ~0xffff) | (type << 8) | stack;
    ram.set(wordsOf((SELECTORS.kernelCode << 16) | (handler & 0xffff), high, 0, 0), AT.idt + 16 * vector);
}

/** The gate leads to the label `handler`. */
export const handling = (vector: number, type?: number, stack?: number): Setup => ({
    prepare: (ram, labels) => setGate(ram, vector, labels.handler!, type, stack),
});

export const iretTo = (code: number, label: string, flags = 2, stack = SELECTORS.data): string =>
    `push ${stack}; push STACK - 64; push ${flags}; push ${code}; push offset ${label}; iretq`;
