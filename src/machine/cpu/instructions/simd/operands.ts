/**
 * The operands of MMX, SSE and AVX. A vector is a list of 128-bit halves: two with VEX.L, otherwise one. An MMX register
 * is the low part of a half.
 */
import { Form } from "../../decoder/record";
import { define, type Definition, type Instruction, type Semantics } from "../../instruction";
import { fpu, YMMS } from "../../state";
import { extract, shuffle, splat, widen, ZEROS } from "../../wasm/simd";
import { cell, pin, type Cell } from "../../wasm/statements";
import { i32, type Value } from "../../wasm/value";
import { waitForFpu } from "../x87/stack";

export const isMmx = (x: Instruction): boolean => x.definition.encoding.traits.has("mmx");
export const isVex = (x: Instruction): boolean => x.definition.encoding.vex;

/** VEX.L means nothing to a scalar instruction, which must ask for its own size. */
export const vectorSize = (x: Instruction): number => (isMmx(x) ? 8 : x.has(Form.Ymm) ? 32 : 16);

export const xmm = (number: Value, size = 16, offset = 0): Cell => cell(size, number.shl(5), YMMS + offset);
export const mm = (number: Value, size = 8, offset = 0): Cell =>
    cell(size, number.and(7).shl(4), fpu.registers + offset);

/** Part of an MMX or XMM register, whichever the instruction uses. */
export const part = (x: Instruction, number: Value, size: number, offset = 0): Cell =>
    (isMmx(x) ? mm : xmm)(number, size, offset);

const halvesAt = (at: (size: number, offset: number) => Cell, size: number): Value[] =>
    size === 32 ? [at(16, 0), at(16, 16)] : [widen(at(size, 0))];

export const register = (x: Instruction, number: Value, size = vectorSize(x)): Value[] =>
    halvesAt((bytes, offset) => part(x, number, bytes, offset), size);

/** The number of the first source: VEX.vvvv, or else the destination. */
export const firstNumber = (x: Instruction): Value => (isVex(x) ? x.fields.vvvv : x.fields.reg);
export const first = (x: Instruction, size?: number): Value[] => register(x, firstNumber(x), size);

/** "default": as most instructions have it, 16 bytes must be aligned, but not with VEX. */
export type Alignment = "default" | "aligned" | "unaligned";

function memoryOperand(x: Instruction, size: number, alignment: Alignment, use: "read" | "write"): Value {
    const mustAlign = size >= 16 && (alignment === "aligned" || (alignment === "default" && !isVex(x)));
    return x.bytes(mustAlign ? x.aligned(x.address(), size) : x.address(), size, use);
}

/** The low `size` bytes of ModRM.rm, with zeros above them. */
export function source(x: Instruction, size = vectorSize(x), alignment: Alignment = "default"): Value[] {
    if (!x.has(Form.Memory)) return register(x, x.fields.rm, size);
    const bytes = memoryOperand(x, size, alignment, "read");
    return halvesAt((count, offset) => cell(count, bytes, offset), size);
}

/** In every lane. */
export const scalarSource = (x: Instruction, width: number): Value =>
    splat(width, x.has(Form.Memory) ? x.rm("read", width) : xmm(x.fields.rm, width));

/** For an instruction that widens its lanes: `bytes` of ModRM.rm for each half of the result, repeated to fill it. */
export function spread(x: Instruction, bytes: number): Value[] {
    const halves = x.has(Form.Ymm) ? [0, 1] : [0];
    const value = pin(source(x, bytes * halves.length)[0]!);
    return halves.map(half => shuffle(bytes, value, value, () => half));
}

/** Whether the mask in VEX.vvvv selects the lane at this offset. */
export const isSelected = (x: Instruction, width: number, offset: number): Value =>
    xmm(x.fields.vvvv, 1, offset + width - 1).and(0x80);

/** Every MMX instruction makes the whole x87 stack valid. */
export function enterMmx(): void {
    fpu.top.set(0);
    fpu.valid.set(0xff);
}

export function setMm(number: Value, value: Value): void {
    mm(number).set(extract(8, value, 0));
    mm(number, 4, 8).set(0xffff);
}

/** With VEX, one half clears the other. */
export function setXmm(x: Instruction, number: Value, halves: Value[]): void {
    const [low, high] = halves.length === 2 ? halves.map(pin) : [halves[0], isVex(x) ? ZEROS : undefined];
    xmm(number).set(low!);
    if (high) xmm(number, 16, 16).set(high);
}

export function setRegister(x: Instruction, halves: Value[], number = x.fields.reg): void {
    if (isMmx(x)) setMm(number, halves[0]!);
    else setXmm(x, number, halves);
}

/** Writes ModRM.rm. Memory takes the low `size` bytes. */
export function setRm(x: Instruction, halves: Value[], size = vectorSize(x), alignment: Alignment = "default"): void {
    if (!x.has(Form.Memory)) return setRegister(x, halves, x.fields.rm);
    const bytes = memoryOperand(x, size, alignment, "write");
    if (size < 16) cell(size, bytes).set(extract(size, halves[0]!, 0));
    else halves.forEach((half, index) => cell(16, bytes, 16 * index).set(half));
}

/** An MMX instruction, with what all of them do. */
export const defineMmx = (mnemonic: string, encoding: string, semantics: Semantics): Definition =>
    define(mnemonic, encoding, x => {
        waitForFpu(x);
        semantics(x);
        enterMmx();
    });

/**
 * An SSE instruction and its VEX form, which alone gets `vexTraits`. With the word "+mmx", the encoding without its
 * prefix is the MMX form.
 */
export function withVex(mnemonic: string, encoding: string, vexTraits: string, semantics: Semantics): Definition[] {
    const legacy = encoding.replace(" +mmx", "");
    return [
        define(mnemonic, legacy, semantics),
        define(`v${mnemonic}`, `VEX ${legacy} ${vexTraits}`, semantics),
        ...(legacy === encoding ? [] : [defineMmx(mnemonic, `${legacy.replace(/^\w\w/, "NP")} mmx`, semantics)]),
    ];
}

/** Computes one half of the result from those of the operands, which are pinned. */
export type Combine = (a: Value, b: Value, x: Instruction, half: number) => Value;

export const combining =
    (combine: Combine): Semantics =>
    x => {
        const second = source(x);
        setRegister(
            x,
            first(x).map((a, half) => combine(pin(a), pin(second[half]!), x, half)),
        );
    };

export const mapping =
    (map: (a: Value, x: Instruction, half: number) => Value): Semantics =>
    x =>
        setRegister(
            x,
            source(x).map((a, half) => map(pin(a), x, half)),
        );

/** For the shifts by an immediate, whose destination is VEX.vvvv, or else the source. */
export const shifting =
    (shift: (a: Value, x: Instruction) => Value): Semantics =>
    x =>
        setRegister(
            x,
            source(x).map(a => shift(a, x)),
            isVex(x) ? x.fields.vvvv : x.fields.rm,
        );

/** The width of a lane, where VEX.W chooses it. Unlike an operand size, it does so in 32-bit code too. */
export const widthByW = (x: Instruction): number => (x.has(Form.Wide) ? 8 : 4);

/** XMM0, or with VEX the register in the immediate's upper bits. */
export const maskNumber = (x: Instruction): Value =>
    isVex(x)
        ? x
              .immediate(1)
              .shr(4)
              .and(x.long ? 15 : 7)
        : i32(0);
