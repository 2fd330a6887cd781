/** x87's control instructions. The pointers to the last instruction and operand are not recorded, and read as zero. */
import { signAndExponentAt, significandAt } from "../../float/extended";
import { Exception } from "../../float/softfloat";
import { define, type Definition, type Instruction } from "../../instruction";
import { fpu, Gpr } from "../../state";
import { cell, fillBytes, pin } from "../../wasm/statements";
import { i32, select, type Value } from "../../wasm/value";
import { readExtended, writeExtended } from "./data-transfer";
import { addressOf, clearC1, free, physical, pop, setControlWord, setStatusWord, statusWord, waiting } from "./stack";

export function initializeFpu(): void {
    fpu.control.set(0x37f);
    for (const register of [fpu.status, fpu.top, fpu.valid]) register.set(0);
}

const [VALID, ZERO, SPECIAL, EMPTY_TAG] = [0, 1, 2, 3];
const REGISTERS = [0, 1, 2, 3, 4, 5, 6, 7];

function tagOf(register: number): Value {
    const address = addressOf(i32(register));
    const [significand, exponent] = [significandAt(address), signAndExponentAt(address).and(0x7fff)];
    const isNormal = exponent.sub(1).below(0x7ffe).and(significand.less(0));
    const tag = select(isNormal, VALID, select(exponent.isZero().and(significand.isZero()), ZERO, SPECIAL));
    return select(fpu.valid.bit(register), tag, EMPTY_TAG);
}

const union = (part: (register: number) => Value): Value => REGISTERS.map(part).reduce((all, one) => all.or(one));

/** The environment has seven fields of this size. */
const fieldSize = (x: Instruction): number => (x.size === 2 ? 2 : 4);

/** `stride`: the bytes from one register to the next. */
export function saveRegisters(bytes: Value, stride: number): void {
    for (const index of REGISTERS) writeExtended(pin(bytes.add(stride * index)), pin(addressOf(physical(index))));
}

export function restoreRegisters(bytes: Value, stride: number): void {
    for (const index of REGISTERS) readExtended(pin(addressOf(physical(index))), pin(bytes.add(stride * index)));
}

function save(x: Instruction, withRegisters: boolean): void {
    const size = fieldSize(x);
    const bytes = x.bytes(x.address(), 7 * size + (withRegisters ? 80 : 0), "write");
    fillBytes(bytes, 0, 7 * size);
    const words = [fpu.control, statusWord(), union(register => tagOf(register).shl(2 * register))];
    words.forEach((word, index) => cell(size, bytes, index * size).set(word.or(0xffff_0000)));
    if (size === 4) cell(2, bytes, 26).set(0xffff);
    if (!withRegisters) return fpu.control.set(fpu.control.or(Exception.All));
    saveRegisters(bytes.add(7 * size), 10);
    initializeFpu();
}

function restore(x: Instruction, withRegisters: boolean): void {
    const size = fieldSize(x);
    const bytes = x.bytes(x.address(), 7 * size + (withRegisters ? 80 : 0), "read");
    setControlWord(cell(2, bytes));
    setStatusWord(cell(2, bytes, size));
    fpu.valid.set(
        union(register =>
            cell(2, bytes, 2 * size)
                .shr(2 * register)
                .and(3)
                .ne(EMPTY_TAG)
                .shl(register),
        ),
    );
    if (withRegisters) restoreRegisters(bytes.add(7 * size), 10);
}

function rotate(by: number): void {
    clearC1();
    fpu.top.set(physical(by));
}

const nothing = (): void => undefined;

export const x87Control: Definition[] = [
    waiting("fwait", "9B", nothing),
    waiting("fnop", "D9 D0", nothing),
    // these controlled the 8087 and the 80287
    ...["E0", "E1", "E4"].map(modrm => define("fnop", `DB ${modrm}`, nothing)),
    define("fninit", "DB E3", initializeFpu),
    define("fnclex", "DB E2", () => fpu.status.set(fpu.status.and(0x7f00))),
    waiting("fldcw", "D9 /5 mem", x => setControlWord(x.rm("read", 2))),
    define("fnstcw", "D9 /7 mem", x => x.rm("write", 2).set(fpu.control)),
    define("fnstsw", "DD /7 mem", x => x.rm("write", 2).set(statusWord())),
    define("fnstsw", "DF E0", x => x.gpr(Gpr.Ax, 2).set(statusWord())),
    define("fnstenv", "D9 /6 mem interpreted", x => save(x, false)),
    define("fnsave", "DD /6 mem interpreted", x => save(x, true)),
    waiting("fldenv", "D9 /4 mem interpreted", x => restore(x, false)),
    waiting("frstor", "DD /4 mem interpreted", x => restore(x, true)),
    waiting("fdecstp", "D9 F6", () => rotate(-1)),
    waiting("fincstp", "D9 F7", () => rotate(1)),
    waiting("ffree", "DD C0+i", x => free(x.fields.rm)),
    waiting("ffreep", "DF C0+i", x => {
        free(x.fields.rm);
        pop();
    }),
    waiting("emms", "NP 0F 77", () => {
        fpu.valid.set(0);
        fpu.top.set(0);
    }),
];
