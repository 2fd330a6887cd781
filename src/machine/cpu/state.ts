/** The registers, as cells of linear memory. Generated code reads and writes them there, so they are always current. */
import { GPR_AREA } from "./layout";
import { statePart } from "./state-area";
import { cell, type Cell } from "./wasm/statements";
import type { Value } from "./wasm/value";

const { allocate, scratch } = statePart("registers");

/** The CPU is always in long mode. 32-bit code runs only at privilege level 3. */
export const enum Mode {
    Kernel,
    User,
    Compatibility,
}

export const enum Gpr {
    Ax,
    Cx,
    Dx,
    Bx,
    Sp,
    Bp,
    Si,
    Di,
    R11 = 11,
    /** Always zero: stands for an absent base or index. */
    None = 16,
    /** The address of the next instruction, as a base. */
    Ip,
}

export const enum Segment {
    Es,
    Cs,
    Ss,
    Ds,
    Fs,
    Gs,
}

/** Bits of RFLAGS. */
export const enum Flag {
    Carry = 0x1,
    AlwaysSet = 0x2,
    Parity = 0x4,
    Auxiliary = 0x10,
    Zero = 0x40,
    Sign = 0x80,
    Trap = 0x100,
    Interrupt = 0x200,
    Direction = 0x400,
    Overflow = 0x800,
    Iopl = 0x3000,
    NestedTask = 0x4000,
    Resume = 0x1_0000,
    AlignmentCheck = 0x4_0000,
    Id = 0x20_0000,
    Status = Carry | Parity | Auxiliary | Zero | Sign | Overflow,
}

/** What a snapshot holds, by name. The names and sizes are a stored format; the addresses are not. */
export const savedRegisters = new Map<string, { address: number; bytes: number }>();

function registerFile(name: string, bytes: number): number {
    const address = allocate(bytes);
    savedRegisters.set(name, { address, bytes });
    return address;
}

const register = (name: string, size: number): Cell => cell(size, registerFile(name, size));

const element = (base: number, size: number, index: Value | number): Cell =>
    typeof index === "number" ? cell(size, base + size * index) : cell(size, index.shl(Math.log2(size)), base);

export const GPRS = GPR_AREA.start;
savedRegisters.set("gprs", { address: GPRS, bytes: 16 * 8 });
export const gpr = (index: Value | number): Cell => element(GPRS, 8, index);
export const rip = register("rip", 8);
export const mode = register("mode", 4);
/** RFLAGS without the status flags, which flags.ts computes. */
export const controlFlags = register("controlFlags", 4);

const SELECTORS = registerFile("selectors", 6 * 4);
export const selector = (segment: Value | Segment): Cell => element(SELECTORS, 4, segment);
/** Zero, then the bases of FS and GS. The other segments are flat. */
const SEGMENT_BASES = registerFile("segmentBases", 3 * 8);
export const segmentBase = (override: Value | number): Cell => element(SEGMENT_BASES, 8, override);
export const [fsBase, gsBase] = [segmentBase(1), segmentBase(2)];

export interface DescriptorTable {
    base: Cell;
    limit: Cell;
}

const descriptorTable = (name: string): DescriptorTable => ({
    base: register(`${name}Base`, 8),
    limit: register(`${name}Limit`, 4),
});

export const gdt = descriptorTable("gdt");
export const idt = descriptorTable("idt");
export const ldt = { ...descriptorTable("ldt"), selector: register("ldtSelector", 4) };
export const tss = { ...descriptorTable("tss"), selector: register("tssSelector", 4) };

export const cr0 = register("cr0", 8);
export const cr2 = register("cr2", 8);
export const cr3 = register("cr3", 8);
export const cr4 = register("cr4", 8);
export const cr8 = register("cr8", 8);
export const xcr0 = register("xcr0", 4);

const BREAKPOINTS = registerFile("breakpoints", 4 * 8);
/** DR0 to DR3. */
export const breakpoint = (index: Value | number): Cell => element(BREAKPOINTS, 8, index);
export const dr6 = register("dr6", 4);
export const dr7 = register("dr7", 4);

export const msr = {
    efer: register("efer", 8),
    star: register("star", 8),
    lstar: register("lstar", 8),
    cstar: register("cstar", 8),
    syscallMask: register("syscallMask", 8),
    kernelGsBase: register("kernelGsBase", 8),
    tscAux: register("tscAux", 8),
    pat: register("pat", 8),
};

/** 32 bytes for each register. */
export const YMMS = registerFile("ymms", 16 * 32);
export const mxcsr = register("mxcsr", 4);

export const fpu = {
    /** 16 bytes for each physical register: the significand, then sign and exponent in 4 bytes. */
    registers: registerFile("fpuRegisters", 8 * 16),
    control: register("fpuControl", 4),
    /** Without TOP. */
    status: register("fpuStatus", 4),
    top: register("fpuTop", 4),
    /** A bit for each physical register that is not empty. */
    valid: register("fpuValid", 4),
};

/** What CPUID announces: a `Model` of system/cpuid.ts. It is chosen at boot, since a guest asks only once. */
export const model = register("model", 4);

export const halted = register("halted", 4);
/** The instruction after the last STI. It runs before any interrupt, so that `sti; hlt` misses none. */
export const interruptShadow = register("interruptShadow", 8);
/** The INTR pin. */
export const interruptRequest = scratch(4);

/** Where the guest's RAM lies in linear memory. */
export const ram = { start: scratch(4), bytes: scratch(4) };

/** How many instructions may still run before the dispatcher returns. */
export const budget = scratch(4);
/** What was left of it when the slice was ended early. */
export const unspent = scratch(4);
