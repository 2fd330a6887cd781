/** Control, debug and model-specific registers, descriptor tables, and the TLB. */
import { define, type Definition, type Instruction, type Semantics } from "../instruction";
import { isNotCanonical } from "../memory/paging";
import { accessMemory } from "../memory/access";
import { Access, flushAll, flushLocal, flushPage } from "../memory/tlb";
import {
    breakpoint,
    cr0,
    cr2,
    cr3,
    cr4,
    cr8,
    dr6,
    dr7,
    fsBase,
    gdt,
    Gpr,
    gsBase,
    halted,
    idt,
    ldt,
    msr,
    tss,
    xcr0,
    type DescriptorTable,
} from "../state";
import { Vector } from "../system/faults";
import { Halt } from "../system/interrupts";
import { descriptorFields, isNull } from "../system/segments";
import { cell, either, pin, variable, when, type Cell } from "../wasm/statements";
import { i32, i64, I64, select } from "../wasm/value";
import { readPair, setPair, timestamp } from "./miscellaneous";
import { stopAfterFault, storeSelector } from "./segment-registers";

const privileged = (mnemonic: string, encoding: string, semantics: Semantics): Definition =>
    define(mnemonic, `${encoding} privileged interpreted`, semantics);

/** Protection, ET and paging: the CPU cannot leave long mode. */
const CR0_FIXED = 0x8000_0011;
const CR0_TASK_SWITCHED = 8;
const [DR6_FIXED, DR7_FIXED] = [0xffff_0ff0, 0x400];
/** x87, SSE and AVX. */
export const XCR0_SUPPORTED = 7;

/** With what follows a write. */
const CONTROL_REGISTERS: [number, Cell, (() => void)?][] = [
    [0, cr0, () => (cr0.set(cr0.or(CR0_FIXED)), void flushAll())],
    [2, cr2],
    [3, cr3, () => void flushLocal()],
    [4, cr4, () => void flushAll()],
    [8, cr8],
];

function withControlRegister(x: Instruction, action: (register: Cell, written?: () => void) => void): void {
    const number = pin(x.fields.reg);
    const exists = CONTROL_REGISTERS.reduce((bits, [known]) => bits | (1 << known), 0);
    x.faultIf(i32(exists).bit(number).isZero(), Vector.InvalidOpcode);
    for (const [known, register, written] of CONTROL_REGISTERS) when(number.eq(known), () => action(register, written));
}

/** DR4 and DR5 are other names of DR6 and DR7. */
function withDebugRegister(x: Instruction, action: (register: Cell, fixed: number) => void): void {
    const number = pin(x.fields.reg);
    x.faultIf(number.above(7), Vector.InvalidOpcode);
    const statusOrControl = (): void =>
        either(
            number.and(1),
            () => action(dr7, DR7_FIXED),
            () => action(dr6, DR6_FIXED),
        );
    either(number.below(4), () => action(breakpoint(number), 0), statusOrControl);
}

const TIME_STAMP_COUNTER = 0x10;

/** Any other reads as zero, and ignores writes. */
const MODEL_SPECIFIC: [number, Cell][] = [
    [0x277, msr.pat],
    [0xc000_0080, msr.efer],
    [0xc000_0081, msr.star],
    [0xc000_0082, msr.lstar],
    [0xc000_0083, msr.cstar],
    [0xc000_0084, msr.syscallMask],
    [0xc000_0100, fsBase],
    [0xc000_0101, gsBase],
    [0xc000_0102, msr.kernelGsBase],
    [0xc000_0103, msr.tscAux],
];

/** Long mode is enabled and active. */
const EFER_FIXED = 0x500;

function readModelSpecific(x: Instruction): void {
    const [number, value] = [pin(x.gpr(Gpr.Cx, 4)), variable(i64(0))];
    for (const [known, register] of MODEL_SPECIFIC) value.set(select(number.eq(known), register, value));
    when(number.eq(TIME_STAMP_COUNTER), () => value.set(timestamp()));
    setPair(x, value);
}

function writeModelSpecific(x: Instruction): void {
    const [number, value] = [pin(x.gpr(Gpr.Cx, 4)), pin(readPair(x))];
    x.faultIf(number.sub(0xc000_0100).below(3).and(isNotCanonical(value)), Vector.GeneralProtection);
    for (const [known, register] of MODEL_SPECIFIC) register.set(select(number.eq(known), value, register));
    msr.efer.set(msr.efer.or(EFER_FIXED));
}

const tableForms = (name: string, reg: number, { base, limit }: DescriptorTable): Definition[] => [
    define(`s${name}`, `0F 01 /${reg} mem interpreted`, x => {
        const bytes = x.bytes(x.address(), 2 + x.wordSize, "write");
        cell(2, bytes).set(limit);
        cell(x.wordSize, bytes, 2).set(base);
    }),
    privileged(`l${name}`, `0F 01 /${reg + 2} mem`, x => {
        const bytes = x.bytes(x.address(), 10, "read");
        limit.set(cell(2, bytes));
        base.set(cell(8, bytes, 2));
    }),
];

/** Loads LDTR or TR from a descriptor of 16 bytes in the GDT. */
function loadSystemSegment(x: Instruction, register: typeof ldt, type: number): void {
    const value = pin(x.rm("read", 2));
    const load = (): void => {
        const offset = value.and(0xfff8);
        x.faultIf(offset.add(15).above(gdt.limit), Vector.GeneralProtection, offset);
        const bytes = accessMemory(gdt.base.add(offset.to(I64)), 16, Access.Read);
        stopAfterFault(x);
        const descriptor = pin(cell(8, bytes));
        const { base, limit, present } = descriptorFields(descriptor);
        x.faultIf(descriptor.shr(40).and(31).ne(type), Vector.GeneralProtection, offset);
        x.faultIf(present.isZero(), Vector.SegmentNotPresent, offset);
        register.base.set(base.or(cell(8, bytes, 8).shl(32)));
        register.limit.set(limit);
    };
    either(isNull(value), () => register.limit.set(0), load);
    register.selector.set(value);
}

const [LDT_TYPE, TSS_TYPE] = [2, 9];

export const system: Definition[] = [
    define("mov", "0F 20 /r anymod privileged", x =>
        withControlRegister(x, register => x.rm("write", 8).set(register)),
    ),
    privileged("mov", "0F 22 /r anymod", x =>
        withControlRegister(x, (register, written) => {
            register.set(x.rm("read", 8));
            written?.();
        }),
    ),
    privileged("mov", "0F 21 /r anymod", x => withDebugRegister(x, register => x.rm("write", 8).set(register))),
    privileged("mov", "0F 23 /r anymod", x =>
        withDebugRegister(x, (register, fixed) => register.set(x.rm("read", 8).or(fixed))),
    ),
    privileged("clts", "0F 06", () => cr0.set(cr0.and(~CR0_TASK_SWITCHED))),
    define("smsw", "0F 01 /4 interpreted", x => storeSelector(x, cr0)),
    privileged("rdmsr", "0F 32", readModelSpecific),
    privileged("wrmsr", "0F 30", writeModelSpecific),
    define("xgetbv", "NP 0F 01 D0", x => {
        x.faultIf(x.gpr(Gpr.Cx, 4), Vector.GeneralProtection);
        setPair(x, xcr0.to(I64));
    }),
    privileged("xsetbv", "NP 0F 01 D1", x => {
        const value = pin(readPair(x));
        const isValid = value.eq(1).or(value.eq(3)).or(value.eq(XCR0_SUPPORTED));
        x.faultIf(x.gpr(Gpr.Cx, 4).or(isValid.isZero()), Vector.GeneralProtection);
        xcr0.set(value);
    }),
    ...tableForms("gdt", 0, gdt),
    ...tableForms("idt", 1, idt),
    define("sldt", "0F 00 /0 interpreted", x => storeSelector(x, ldt.selector)),
    define("str", "0F 00 /1 interpreted", x => storeSelector(x, tss.selector)),
    privileged("lldt", "0F 00 /2", x => loadSystemSegment(x, ldt, LDT_TYPE)),
    privileged("ltr", "0F 00 /3", x => loadSystemSegment(x, tss, TSS_TYPE)),
    privileged("invlpg", "0F 01 /7 mem", x => void flushPage(x.address())),
    privileged("invd", "0F 08", () => undefined),
    privileged("wbinvd", "0F 09", () => undefined),
    privileged("hlt", "F4", () => halted.set(Halt.UntilInterrupt)),
    define("rdpmc", "0F 33 interpreted", x => x.fault(Vector.GeneralProtection)),
];
