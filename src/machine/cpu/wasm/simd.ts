/** WebAssembly's 128-bit instructions. A lane's `width` is in bytes. */
import type { Cell } from "./statements";
import { coerce, F32, F64, I32, I64, Immediate, typeOfSize, V128, Value, type Operand, type Type } from "./value";

export type Unary = (a: Value) => Value;
export type Binary = (a: Value, b: Value) => Value;

const PREFIX = 0xfd00;

const unary =
    (opcode: number, type: Type = V128): Unary =>
    a =>
        new Value(type, PREFIX + opcode, [a]);

const binary =
    (opcode: number): Binary =>
    (a, b) =>
        new Value(V128, PREFIX + opcode, [a, b]);

/** The count is taken modulo the lane's bits. */
const shift =
    (opcode: number) =>
    (a: Value, count: Operand): Value =>
        new Value(V128, PREFIX + opcode, [a, coerce(I32, count)]);

export const not = unary(0x4d);
export const and = binary(0x4e);
/** `a & ~b` */
export const andNot = binary(0x4f);
export const or = binary(0x50);
export const xor = binary(0x51);
export const anyBit = unary(0x53, I32);
/** Picks the bytes of `a` that `b` numbers, and zeros for numbers from 16. */
export const swizzle = binary(0x0e);

/** `then` where `mask` has ones. */
export const blend = (mask: Value, then: Value, otherwise: Value): Value =>
    new Value(V128, PREFIX + 0x52, [then, otherwise, mask]);

const sixteen = (byte: (index: number) => number): number[] => Array.from({ length: 16 }, (_, index) => byte(index));

/** A constant. */
export function vector(width: number, lane: (index: number) => number | bigint): Value {
    const bytes = sixteen(index =>
        Number((BigInt(lane(Math.floor(index / width))) >> BigInt(8 * (index % width))) & 255n),
    );
    return new Value(V128, PREFIX + 0x0c, undefined, Immediate.Bytes, 0, bytes);
}

export const ZEROS = vector(8, () => 0);

/** `pick` gives the number of the lane to take, where those of `b` follow those of `a`. */
export function shuffle(width: number, a: Value, b: Value, pick: (index: number) => number): Value {
    const bytes = sixteen(index => pick(Math.floor(index / width)) * width + (index % width));
    return new Value(V128, PREFIX + 0x0d, [a, b], Immediate.Bytes, 0, bytes);
}

export const splat = (width: number, value: Value): Value => unary(0x0f + Math.log2(width))(value);

const EXTRACT: Record<number, number> = { 1: 0x16, 2: 0x19, 4: 0x1b, 8: 0x1d };

export const extract = (width: number, a: Value, index: number): Value =>
    new Value(typeOfSize(width), PREFIX + EXTRACT[width]!, [a], Immediate.Index, index);

export const replace = (width: number, a: Value, index: number, lane: Value): Value =>
    new Value(V128, PREFIX + EXTRACT[width]! + 1, [a, lane], Immediate.Index, index);

/** The cell's content in the low bytes, and zeros above. */
export function widen(source: Cell): Value {
    if (source.size === 16) return source;
    if (source.size < 4) return replace(source.size, ZEROS, 0, source);
    return new Value(
        V128,
        PREFIX + (source.size === 4 ? 0x5c : 0x5d),
        source.operands,
        Immediate.Offset,
        source.immediate,
    );
}

/** WebAssembly lacks some of these for some widths. Those named `low`, `high`, `narrow` or `pairs` yield this width. */
function integerLanes(width: number) {
    const base = 0x60 + 0x20 * Math.log2(width);
    const comparisons = 0x23 + 10 * Math.log2(width);
    return {
        abs: unary(base),
        neg: unary(base + 1),
        allTrue: unary(base + 3, I32),
        signs: unary(base + 4, I32),
        narrowSigned: binary(base + 5),
        narrowUnsigned: binary(base + 6),
        lowSigned: unary(base + 7),
        lowUnsigned: unary(base + 9),
        shl: shift(base + 0x0b),
        sar: shift(base + 0x0c),
        shr: shift(base + 0x0d),
        add: binary(base + 0x0e),
        addSaturated: binary(base + 0x0f),
        addSaturatedUnsigned: binary(base + 0x10),
        sub: binary(base + 0x11),
        subSaturated: binary(base + 0x12),
        subSaturatedUnsigned: binary(base + 0x13),
        mul: binary(base + 0x15),
        min: binary(base + 0x16),
        minUnsigned: binary(base + 0x17),
        max: binary(base + 0x18),
        maxUnsigned: binary(base + 0x19),
        average: binary(base + 0x1b),
        mulLow: binary(base + 0x1c),
        mulHigh: binary(base + 0x1d),
        mulLowUnsigned: binary(base + 0x1e),
        mulHighUnsigned: binary(base + 0x1f),
        addPairsUnsigned: unary(width === 2 ? 0x7d : 0x7f),
        eq: binary(width === 8 ? 0xd6 : comparisons),
        greater: binary(width === 8 ? 0xd9 : comparisons + 4),
        greaterOrEqual: binary(comparisons + 8),
        aboveOrEqual: binary(comparisons + 9),
    };
}

export const [i8x16, i16x8, i32x4, i64x2] = [integerLanes(1), integerLanes(2), integerLanes(4), integerLanes(8)];
export type IntegerLanes = typeof i8x16;
export const integers = (width: number): IntegerLanes => [i8x16, i16x8, i32x4, i64x2][Math.log2(width)]!;

/** Multiplies signed 16-bit lanes, and adds each pair of products. */
export const dotProduct = binary(0xba);

function floatLanes(width: 4 | 8) {
    const single = width === 4;
    const [base, comparisons, type] = single ? ([0xe0, 0x41, F32] as const) : ([0xec, 0x47, F64] as const);
    const bits = new DataView(new ArrayBuffer(8));
    return {
        width,
        abs: unary(base),
        sqrt: unary(base + 3),
        add: binary(base + 4),
        sub: binary(base + 5),
        mul: binary(base + 6),
        div: binary(base + 7),
        /** `b < a ? b : a` */
        pseudoMin: binary(base + 10),
        /** `a < b ? b : a` */
        pseudoMax: binary(base + 11),
        eq: binary(comparisons),
        less: binary(comparisons + 2),
        greater: binary(comparisons + 3),
        /** In x86's order: to nearest, down, up, towards zero. */
        round: (single ? [0x6a, 0x68, 0x67, 0x69] : [0x94, 0x75, 0x74, 0x7a]).map(opcode => unary(opcode)),
        /** Of the low lanes of the other width. */
        convert: unary(single ? 0x5e : 0x5f),
        fromInt32: unary(single ? 0xfa : 0xfe),
        truncateToInt32: unary(single ? 0xf8 : 0xfc),
        /** In every lane. */
        fromInt64: (value: Value): Value => unary(single ? 0x13 : 0x14)(new Value(type, single ? 0xb4 : 0xb9, [value])),
        /** Of the first lane, as an i64. */
        truncateToInt64(a: Value): Value {
            const lane = new Value(type, PREFIX + (single ? 0x1f : 0x21), [a], Immediate.Index, 0);
            return new Value(I64, single ? 0xfc04 : 0xfc06, [lane]);
        },
        constant(value: number): Value {
            if (single) bits.setFloat32(0, value);
            else bits.setFloat64(0, value);
            return vector(width, () => (single ? bits.getUint32(0) : bits.getBigUint64(0)));
        },
    };
}

export const [f32x4, f64x2] = [floatLanes(4), floatLanes(8)];
export type FloatLanes = typeof f32x4;
