/** Saving and restoring the state of x87, SSE and AVX. */
import { define, type Definition, type Instruction } from "../instruction";
import { fpu, mxcsr, xcr0 } from "../state";
import { XSAVE } from "../system/cpuid";
import { Vector } from "../system/faults";
import { ZEROS } from "../wasm/simd";
import { cell, either, fillBytes, pin, when, type Cell } from "../wasm/statements";
import { i32, I64, select, type Value } from "../wasm/value";
import { readPair } from "./miscellaneous";
import { withVex, xmm } from "./simd/operands";
import { initializeFpu, restoreRegisters, saveRegisters } from "./x87/control";
import { setControlWord, setStatusWord, statusWord } from "./x87/stack";

/** Offsets in the area of FXSAVE. */
const LEGACY = { status: 2, tags: 4, mxcsr: 24, mxcsrMask: 28, fpuRegisters: 32, xmms: 160, end: 512 };
const MXCSR_MASK = 0xffff;

/** Bits of XCR0. */
const [X87, SSE, AVX] = [1, 2, 4];

/** Calls `action` with one half of each register that this mode has, and with its place in the area. */
function forEachHalf(x: Instruction, area: Value, half: number, action: (register: Cell, stored: Cell) => void): void {
    for (let number = 0; number < 2 * x.wordSize; number++)
        action(xmm(i32(number), 16, 16 * half), cell(16, area, (half ? XSAVE.avx : LEGACY.xmms) + 16 * number));
}

function save(x: Instruction, area: Value, parts: Value): void {
    when(parts.and(X87), () => {
        fillBytes(area, 0, LEGACY.mxcsr);
        cell(2, area).set(fpu.control);
        cell(2, area, LEGACY.status).set(statusWord());
        cell(1, area, LEGACY.tags).set(fpu.valid);
        for (let offset = LEGACY.fpuRegisters; offset < LEGACY.xmms; offset += 16) cell(8, area, offset + 8).set(0);
        saveRegisters(area.add(LEGACY.fpuRegisters), 16);
    });
    when(parts.and(SSE | AVX), () => {
        cell(4, area, LEGACY.mxcsr).set(mxcsr);
        cell(4, area, LEGACY.mxcsrMask).set(MXCSR_MASK);
    });
    [SSE, AVX].forEach((part, half) =>
        when(parts.and(part), () => forEachHalf(x, area, half, (register, stored) => stored.set(register))),
    );
}

function loadMxcsr(x: Instruction, value: Value): void {
    x.faultIf(value.and(~MXCSR_MASK), Vector.GeneralProtection);
    mxcsr.set(value);
}

/** Of `parts`, those that are not `present` get their initial state. */
function restore(x: Instruction, area: Value, parts: Value, present: Value): void {
    const restorePart = (part: number, load: () => void, initialize: () => void): void =>
        when(parts.and(part), () => either(present.and(part), load, initialize));
    when(parts.and(SSE | AVX), () => loadMxcsr(x, cell(4, area, LEGACY.mxcsr)));
    const loadFpu = (): void => {
        setControlWord(cell(2, area));
        setStatusWord(cell(2, area, LEGACY.status));
        fpu.valid.set(cell(1, area, LEGACY.tags));
        restoreRegisters(area.add(LEGACY.fpuRegisters), 16);
    };
    restorePart(X87, loadFpu, () => {
        initializeFpu();
        fillBytes(fpu.registers, 0, 8 * 16);
    });
    [SSE, AVX].forEach((part, half) =>
        restorePart(
            part,
            () => forEachHalf(x, area, half, (register, stored) => register.set(stored)),
            () => forEachHalf(x, area, half, register => register.set(ZEROS)),
        ),
    );
}

function extendedArea(x: Instruction, use: "read" | "write"): { area: Value; parts: Value } {
    const parts = pin(readPair(x).low(4).and(xcr0));
    return { parts, area: x.bytes(x.aligned(x.address(), 64), pin(select(parts.and(AVX), XSAVE.end, XSAVE.avx)), use) };
}

const legacyArea = (x: Instruction, use: "read" | "write"): Value =>
    x.bytes(x.aligned(x.address(), 16), LEGACY.end, use);

export const stateManagement: Definition[] = [
    ...withVex("ldmxcsr", "NP 0F AE /2 mem", "", x => loadMxcsr(x, x.rm("read", 4))),
    ...withVex("stmxcsr", "NP 0F AE /3 mem", "", x => x.rm("write", 4).set(mxcsr)),
    define("fxsave", "NP 0F AE /0 mem interpreted", x => save(x, legacyArea(x, "write"), i32(X87 | SSE))),
    define("fxrstor", "NP 0F AE /1 mem interpreted", x =>
        restore(x, legacyArea(x, "read"), i32(X87 | SSE), i32(X87 | SSE)),
    ),
    define("xsave", "NP 0F AE /4 mem interpreted", x => {
        const { area, parts } = extendedArea(x, "write");
        save(x, area, parts);
        const present = cell(8, area, XSAVE.header);
        present.set(present.or(parts.to(I64)));
    }),
    define("xrstor", "NP 0F AE /5 mem interpreted", x => {
        const { area, parts } = extendedArea(x, "read");
        const field = (index: number): Value => cell(8, area, XSAVE.header + 8 * index);
        x.faultIf(field(0).and(xcr0.to(I64).not()).or(field(1)).or(field(2)).ne(0), Vector.GeneralProtection);
        restore(x, area, parts, pin(field(0).low(4)));
    }),
];
