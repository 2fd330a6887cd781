/**
 * The status flags, computed lazily. An instruction records what it did and its two operands; a flag is derived from
 * that record when something reads it. Where the translator knows the operation, a condition is a single comparison.
 */
import { statePart } from "./state-area";
import { multiplyHigh } from "./wasm/wide-arithmetic";
import { Flag } from "./state";
import { pureHelper } from "./wasm/linker";
import {
    dropProvisional,
    keepProvisional,
    provisionally,
    switchOn,
    variable,
    when,
    type Place,
} from "./wasm/statements";
import { coerce, i32, I32, I64, select, typeOfSize, type Operand, type Value } from "./wasm/value";

const { scratch } = statePart("flags");

export const enum Operation {
    /** `a` holds the flags themselves. */
    Literal,
    Add,
    Subtract,
    /** `a` is the result. */
    Logic,
    /** `a` is the result, and `b` has the carry out of each bit. */
    Carries,
    /** For the shifts, `b` is a count other than zero. */
    ShiftLeft,
    ShiftRight,
    ShiftArithmetic,
    Multiply,
    MultiplySigned,
    Count,
}

/** The even condition codes. The next odd one is each one's negation. */
export const enum Condition {
    Overflow = 0,
    Below = 2,
    Equal = 4,
    BelowOrEqual = 6,
    Sign = 8,
    Parity = 10,
    Less = 12,
    LessOrEqual = 14,
}

export const CONDITION_NAMES = "o no b ae e ne be a s ns p np l ge le g".split(" ");

/** `operation` has the operation and its size in the low byte. The bits above can override CF and OF. */
export interface FlagRecord {
    operation: Place;
    a: Place;
    b: Place;
}

export const storedFlags = { operation: scratch(4), a: scratch(8), b: scratch(8) };

const [CARRY_BIT, OVERFLOW_BIT] = [8, 9];
const [CARRY_OVERRIDDEN, OVERFLOW_OVERRIDDEN] = [1 << 10, 1 << 11];

const encode = (operation: Operation, size: number): number => (operation << 2) | Math.log2(size);

type FlagName = "carry" | "parity" | "auxiliary" | "zero" | "sign" | "overflow";
const POSITIONS: Record<FlagName, number> = { carry: 0, parity: 2, auxiliary: 4, zero: 6, sign: 7, overflow: 11 };

function resultOf(operation: Operation, size: number, a: Value, b: Value): Value {
    switch (operation) {
        case Operation.Add:
            return a.add(b).low(size);
        case Operation.Subtract:
            return a.sub(b).low(size);
        case Operation.ShiftLeft:
            return a.shl(b).low(size);
        case Operation.ShiftRight:
            return a.shr(b);
        case Operation.ShiftArithmetic:
            return a.signed(size).sar(b).low(size);
        case Operation.Multiply:
        case Operation.MultiplySigned:
            return a.mul(b).low(size); // SF, ZF and PF are undefined
        default:
            return a;
    }
}

export const productHigh = pureHelper("productHigh", [I64, I64], I64, (a, b) => multiplyHigh(a, b, false));
export const signedProductHigh = pureHelper("signedProductHigh", [I64, I64], I64, (a, b) => multiplyHigh(a, b, true));

function carryOf(operation: Operation, size: number, a: Value, b: Value): Value {
    const top = 8 * size - 1;
    switch (operation) {
        case Operation.Add:
            return resultOf(operation, size, a, b).below(a);
        case Operation.Subtract:
            return a.below(b);
        case Operation.Carries:
            return b.bit(top);
        case Operation.ShiftLeft:
            return a.shl(b.sub(1)).bit(top);
        case Operation.ShiftRight:
            return a.bit(b.sub(1));
        case Operation.ShiftArithmetic:
            return a.signed(size).bit(b.sub(1));
        case Operation.Multiply:
            return (
                size === 8
                    ? productHigh(a, b)
                    : a
                          .to(I64)
                          .mul(b.to(I64))
                          .shr(8 * size)
            ).ne(0);
        case Operation.MultiplySigned: {
            if (size === 8) return signedProductHigh(a, b).ne(a.mul(b).sar(63));
            const product = a.signed(size, I64).mul(b.signed(size, I64));
            return product.ne(product.signed(size));
        }
        default:
            return i32(0);
    }
}

function overflowOf(operation: Operation, size: number, a: Value, b: Value): Value {
    const top = 8 * size - 1;
    const result = resultOf(operation, size, a, b);
    switch (operation) {
        case Operation.Add:
            return a.xor(result).and(b.xor(result)).bit(top);
        case Operation.Subtract:
            return a.xor(b).and(a.xor(result)).bit(top);
        case Operation.Carries:
            return b.xor(b.shl(1)).bit(top);
        // after a shift, OF is defined only for a count of 1
        case Operation.ShiftLeft:
            return result.bit(top).xor(carryOf(operation, size, a, b));
        case Operation.ShiftRight:
            return a.bit(top);
        case Operation.Multiply:
        case Operation.MultiplySigned:
            return carryOf(operation, size, a, b);
        default:
            return i32(0);
    }
}

function derive(name: FlagName, operation: Operation, size: number, a: Value, b: Value): Value {
    if (operation === Operation.Literal) return a.bit(POSITIONS[name]);
    if (name === "carry") return carryOf(operation, size, a, b);
    if (name === "overflow") return overflowOf(operation, size, a, b);
    const result = resultOf(operation, size, a, b);
    if (name === "zero") return result.isZero();
    if (name === "sign") return result.bit(8 * size - 1);
    if (name === "parity") return result.low(1).popcnt().and(1).isZero();
    if (operation === Operation.Add || operation === Operation.Subtract) return a.xor(b).xor(result).bit(4);
    return operation === Operation.Carries ? b.bit(3) : i32(0); // AF is otherwise undefined
}

/** The status flags of any record, in their positions in RFLAGS. */
export const statusFlags = pureHelper("statusFlags", [I32, I64, I64], I32, (word, a, b) => {
    const bits = variable(i32(0));
    const cases = Array.from({ length: Operation.Count << 2 }, (_, index) => () => {
        const [operation, size] = [index >> 2, 1 << (index & 3)];
        const [left, right] = [a.to(typeOfSize(size)), b.to(typeOfSize(size))];
        const flags = Object.entries(POSITIONS).map(([name, position]) =>
            derive(name as FlagName, operation, size, left, right).shl(position),
        );
        bits.set(flags.reduce((all, flag) => all.or(flag)));
    });
    switchOn(word.and(0xff), cases);
    when(word.and(CARRY_OVERRIDDEN), () => bits.set(bits.and(~Flag.Carry).or(word.bit(CARRY_BIT))));
    when(word.and(OVERFLOW_OVERRIDDEN), () =>
        bits.set(bits.and(~Flag.Overflow).or(word.bit(OVERFLOW_BIT).shl(POSITIONS.overflow))),
    );
    return bits;
});

/** What is certain about the record at a point of the generated code. */
export interface KnownFlags {
    operation?: Operation;
    size: number;
    /** CARRY_OVERRIDDEN and OVERFLOW_OVERRIDDEN. Without `operation`, more may be overridden. */
    overridden: number;
}

export const UNKNOWN_FLAGS: KnownFlags = { size: 0, overridden: 0 };

/** What holds where two paths meet. */
export const commonFlags = (one: KnownFlags, other: KnownFlags): KnownFlags =>
    one.operation === other.operation && one.size === other.size && one.overridden === other.overridden
        ? one
        : UNKNOWN_FLAGS;

/** Emits the code that writes and reads a record. Operands must be pinned if they depend on the flags. */
export class Flags {
    known = UNKNOWN_FLAGS;

    constructor(protected record: FlagRecord) {}

    /** Called before all of the record is written. */
    protected replace(): void {}

    set(operation: Operation, size: number, a: Value, b?: Operand): void {
        dropProvisional();
        this.replace();
        provisionally(() => {
            this.#setOperands(size, a, b);
            this.record.operation.set(encode(operation, size));
        });
        this.known = { operation, size, overridden: 0 };
    }

    /** Sets all status flags to those in `bits`, which may be made from the present ones. */
    setBits(bits: Value): void {
        this.set(Operation.Literal, 4, bits);
    }

    /** Sets the flags in `mask`, and keeps the others. */
    update(mask: number, bits: Value): void {
        this.setBits(this.bits().and(~mask).or(bits));
    }

    /** Like `set`, if `condition` is not zero. */
    setIf(condition: Value, operation: Operation, size: number, a: Value, b: Operand = 0): void {
        if (condition.isConstant) return condition.immediate ? this.set(operation, size, a, b) : undefined;
        const { record } = this;
        provisionally(() => {
            record.a.set(select(condition, a.to(record.a.type), record.a));
            record.b.set(select(condition, coerce(a.type, b).to(record.b.type), record.b));
            record.operation.set(select(condition, encode(operation, size), record.operation));
        });
        this.known = UNKNOWN_FLAGS;
    }

    setKeepingCarry(operation: Operation, size: number, a: Value, b: Operand): void {
        const carry = this.carry();
        this.replace();
        provisionally(() => {
            this.record.operation.set(carry.shl(CARRY_BIT).or(encode(operation, size) | CARRY_OVERRIDDEN));
            this.#setOperands(size, a, b);
        });
        this.known = { operation, size, overridden: CARRY_OVERRIDDEN };
    }

    /** Sets CF, and OF if it is given, to 0 or 1, unless `condition` is zero. */
    override(carry: Value, overflow?: Value, condition: Value = i32(1)): void {
        const word = this.record.operation;
        const overridden = CARRY_OVERRIDDEN | (overflow ? OVERFLOW_OVERRIDDEN : 0);
        const bits = overflow ? carry.shl(CARRY_BIT).or(overflow.shl(OVERFLOW_BIT)) : carry.shl(CARRY_BIT);
        const kept = word.and(~((overflow ? 3 : 1) << CARRY_BIT));
        provisionally(() => word.set(select(condition, kept.or(bits).or(overridden), word)));
        if (!condition.isConstant) this.known = UNKNOWN_FLAGS;
        else if (condition.immediate) this.known = { ...this.known, overridden: this.known.overridden | overridden };
    }

    /** Call it after setting flags inside a `when`. */
    forget(): void {
        this.known = UNKNOWN_FLAGS;
    }

    /** The status flags in their positions in RFLAGS. */
    bits(): Value {
        keepProvisional();
        const { operation, a, b } = this.record;
        return statusFlags(operation, a.to(I64), b.to(I64));
    }

    /** 0 or 1 */
    carry(): Value {
        keepProvisional();
        return this.#flag("carry");
    }

    /** 0 or 1. `code`: the low four bits of Jcc's opcode. */
    condition(code: number): Value {
        keepProvisional();
        const holds = this.#comparison(code & ~1) ?? this.#combination(code & ~1);
        return code & 1 ? holds.isZero() : holds;
    }

    #setOperands(size: number, a: Value, b?: Operand): void {
        const { record } = this;
        record.a.set(a.to(record.a.type));
        if (b !== undefined) record.b.set(coerce(typeOfSize(size), b).to(record.b.type));
    }

    #operands(): [Value, Value] {
        const type = typeOfSize(this.known.size);
        return [this.record.a.to(type), this.record.b.to(type)];
    }

    #flag(name: FlagName): Value {
        const { operation, size, overridden } = this.known;
        if (name === "carry" && overridden & CARRY_OVERRIDDEN) return this.record.operation.bit(CARRY_BIT);
        if (name === "overflow" && overridden & OVERFLOW_OVERRIDDEN) return this.record.operation.bit(OVERFLOW_BIT);
        if (operation === undefined) return this.bits().bit(POSITIONS[name]);
        return derive(name, operation, size, ...this.#operands());
    }

    /** The usual case, after CMP or TEST. */
    #comparison(condition: Condition): Value | undefined {
        const { operation, size, overridden } = this.known;
        if (operation !== Operation.Subtract && operation !== Operation.Logic) return undefined;
        const [a, second] = this.#operands();
        const b = operation === Operation.Logic ? coerce(a.type, 0) : second;
        if (condition === Condition.Equal) return a.eq(b);
        if (condition === Condition.BelowOrEqual && overridden === 0) return a.belowOrEqual(b);
        if (overridden & OVERFLOW_OVERRIDDEN) return undefined;
        if (condition === Condition.Less) return a.signed(size).less(b.signed(size));
        return condition === Condition.LessOrEqual ? a.signed(size).lessOrEqual(b.signed(size)) : undefined;
    }

    #combination(condition: Condition): Value {
        const single = SINGLE_FLAGS[condition];
        if (single) return this.#flag(single);
        const bits = this.known.operation === undefined ? variable(this.bits()) : undefined;
        const flag = (name: FlagName): Value => bits?.bit(POSITIONS[name]) ?? this.#flag(name);
        if (condition === Condition.BelowOrEqual) return flag("carry").or(flag("zero"));
        const less = flag("sign").xor(flag("overflow"));
        return condition === Condition.Less ? less : less.or(flag("zero"));
    }
}

const SINGLE_FLAGS: Partial<Record<Condition, FlagName>> = {
    [Condition.Overflow]: "overflow",
    [Condition.Below]: "carry",
    [Condition.Equal]: "zero",
    [Condition.Sign]: "sign",
    [Condition.Parity]: "parity",
};
