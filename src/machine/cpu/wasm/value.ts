/**
 * WebAssembly expressions as trees. A value is evaluated where a statement uses it, once for each use, so `pin` one that
 * is used twice or whose inputs change in between. Operations on constants are folded, which is what lets one description
 * of an instruction serve both the interpreter and the translator.
 */

export const I32 = 0x7f;
export const I64 = 0x7e;
export const F32 = 0x7d;
export const F64 = 0x7c;
export const V128 = 0x7b;
export type Type = typeof I32 | typeof I64 | typeof F32 | typeof F64 | typeof V128;

/** A number takes the type of the other operand. */
export type Operand = Value | number | bigint;

/** What follows a value's operands and opcode. */
export const enum Immediate {
    None,
    Constant,
    BigConstant,
    /** Of a local, or a lane. */
    Index,
    Offset,
    Bytes,
    Callee,
}

/** Opcodes for i32. */
const enum Op {
    Eqz = 0x45,
    Eq,
    Ne,
    LtS,
    LtU,
    GtS,
    GtU,
    LeS,
    LeU,
    GeS,
    GeU,
    Clz = 0x67,
    Ctz,
    Popcnt,
    Add,
    Sub,
    Mul,
    DivS,
    DivU,
    RemS,
    RemU,
    And,
    Or,
    Xor,
    Shl,
    ShrS,
    ShrU,
    Rotl,
    Rotr,
}

/** From an opcode for i32 to that for i64. */
const [WIDE_COMPARISON, WIDE_ARITHMETIC] = [0x0b, 0x12];
const [SELECT, WRAP, EXTEND_SIGNED, EXTEND_UNSIGNED] = [0x1b, 0xa7, 0xac, 0xad];
const [LOAD_I32, LOAD_I64] = [0x28, 0x29];
const WIDENED_LOADS: Record<number, number> = { [LOAD_I32]: 0x35, 0x2d: 0x31, 0x2f: 0x33 };
const SIGN_EXTENSIONS = { [I32]: [0xc0, 0xc1], [I64]: [0xc2, 0xc3, 0xc4] };

const NO_OPERANDS: readonly Value[] = [];

/**
 * The translator makes millions of these. Engines specialise code for at most four classes, so keep to few subclasses,
 * and avoid `#private` methods, which add a field.
 */
export class Value {
    constructor(
        readonly type: Type,
        /** One with a prefix has that in its second byte. */
        readonly opcode: number,
        readonly operands: readonly Value[] = NO_OPERANDS,
        readonly kind: Immediate = Immediate.None,
        readonly immediate: number = 0,
        /** The immediate, if it is no number. */
        readonly extra?: unknown,
    ) {}

    get isConstant(): boolean {
        return this.kind === Immediate.Constant;
    }

    add(other: Operand): Value {
        const right = coerce(this.type, other);
        if (this.isConstant && !right.isConstant) return right.add(this);
        if (right.isConstant) {
            if (this.isConstant) return constant(this.type, this.immediate + right.immediate);
            const [base, addend] = this.operands;
            if (this.opcode === this.sized(Op.Add) && addend!.isConstant) return base!.add(addend!.add(right));
        }
        return this.arithmetic(Op.Add, right);
    }

    sub(other: Operand): Value {
        const right = coerce(this.type, other);
        return right.isConstant ? this.add(-right.immediate) : this.arithmetic(Op.Sub, right);
    }

    mul(other: Operand): Value {
        return this.arithmetic(Op.Mul, other);
    }

    /** Traps on a zero divisor, as do the next two. */
    div(other: Operand): Value {
        return this.arithmetic(Op.DivU, other);
    }

    divSigned(other: Operand): Value {
        return this.arithmetic(Op.DivS, other);
    }

    rem(other: Operand): Value {
        return this.arithmetic(Op.RemU, other);
    }

    and(other: Operand): Value {
        return this.arithmetic(Op.And, other);
    }

    or(other: Operand): Value {
        return this.arithmetic(Op.Or, other);
    }

    xor(other: Operand): Value {
        return this.arithmetic(Op.Xor, other);
    }

    not(): Value {
        return this.xor(-1);
    }

    neg(): Value {
        return constant(this.type, 0).sub(this);
    }

    /** Counts of either type are taken modulo this value's width. */
    shl(count: Operand): Value {
        return this.shift(Op.Shl, count);
    }

    shr(count: Operand): Value {
        return this.shift(Op.ShrU, count);
    }

    sar(count: Operand): Value {
        return this.shift(Op.ShrS, count);
    }

    rotl(count: Operand): Value {
        return this.shift(Op.Rotl, count);
    }

    rotr(count: Operand): Value {
        return this.shift(Op.Rotr, count);
    }

    clz(): Value {
        return new Value(this.type, this.sized(Op.Clz), [this]);
    }

    ctz(): Value {
        return new Value(this.type, this.sized(Op.Ctz), [this]);
    }

    popcnt(): Value {
        return new Value(this.type, this.sized(Op.Popcnt), [this]);
    }

    isZero(): Value {
        if (this.isConstant) return i32(Number(this.immediate === 0));
        return new Value(I32, this.type === I64 ? Op.Eqz + WIDE_COMPARISON : Op.Eqz, [this]);
    }

    eq(other: Operand): Value {
        return this.compare(Op.Eq, other);
    }

    ne(other: Operand): Value {
        return this.compare(Op.Ne, other);
    }

    /** Comparisons are named as in x86: below and above are unsigned, less and greater signed. */
    below(other: Operand): Value {
        return this.compare(Op.LtU, other);
    }

    belowOrEqual(other: Operand): Value {
        return this.compare(Op.LeU, other);
    }

    above(other: Operand): Value {
        return this.compare(Op.GtU, other);
    }

    aboveOrEqual(other: Operand): Value {
        return this.compare(Op.GeU, other);
    }

    less(other: Operand): Value {
        return this.compare(Op.LtS, other);
    }

    lessOrEqual(other: Operand): Value {
        return this.compare(Op.LeS, other);
    }

    greater(other: Operand): Value {
        return this.compare(Op.GtS, other);
    }

    /** An i32 that is 0 or 1. */
    bit(index: Operand): Value {
        return this.shr(index).to(I32).and(1);
    }

    /** Truncates, or extends with zeros. */
    to(type: Type): Value {
        if (type === this.type) return this;
        if (this.isConstant) return constant(type, type === I64 ? this.immediate >>> 0 : this.immediate);
        if (this.opcode === EXTEND_UNSIGNED || this.opcode === EXTEND_SIGNED) return this.operands[0]!;
        const load = this.opcode === LOAD_I64 ? LOAD_I32 : WIDENED_LOADS[this.opcode];
        if (load) return new Value(type, load, this.operands, Immediate.Offset, this.immediate);
        return new Value(type, type === I32 ? WRAP : EXTEND_UNSIGNED, [this]);
    }

    /** The low `size` bytes, in the type for that size. */
    low(size: number): Value {
        const value = this.to(typeOfSize(size));
        return size < 4 ? value.and(2 ** (8 * size) - 1) : value;
    }

    /** Extends the sign of the low `size` bytes. */
    signed(size: number, type: Type = this.type): Value {
        if (size === 8 || (size === 4 && type === I32)) return this.to(type);
        if (this.isConstant) return constant(type, (this.immediate << (32 - 8 * size)) >> (32 - 8 * size));
        if (size === 4 && this.type === I32) return new Value(I64, EXTEND_SIGNED, [this]);
        return new Value(type, SIGN_EXTENSIONS[type as typeof I32][size >> 1]!, [this.to(type)]);
    }

    private sized(op: Op): number {
        return this.type === I64 ? op + WIDE_ARITHMETIC : op;
    }

    private shift(op: Op, count: Operand): Value {
        return this.arithmetic(op, count instanceof Value ? count.to(this.type) : count);
    }

    private arithmetic(op: Op, other: Operand): Value {
        const right = coerce(this.type, other);
        if (right.isConstant) {
            const folded = this.isConstant && this.type === I32 ? fold(op, this.immediate, right.immediate) : undefined;
            if (folded !== undefined) return i32(folded);
            if (right.immediate === 0 && op === Op.And) return right;
            if (right.immediate === 0 && (op === Op.Add || op >= Op.Or)) return this;
        }
        if (this.isConstant && this.immediate === 0 && op >= Op.And)
            return op === Op.Or || op === Op.Xor ? right : this;
        return new Value(this.type, this.sized(op), [this, right]);
    }

    private compare(op: Op, other: Operand): Value {
        const right = coerce(this.type, other);
        const folded =
            this.isConstant && right.isConstant && this.type === I32
                ? fold(op, this.immediate, right.immediate)
                : undefined;
        if (folded !== undefined) return i32(folded);
        return new Value(I32, this.type === I64 ? op + WIDE_COMPARISON : op, [this, right]);
    }
}

/** Only what operands and counts need; the engine folds the rest. */
function fold(op: Op, a: number, b: number): number | undefined {
    switch (op) {
        case Op.Eq:
            return Number(a === b);
        case Op.Ne:
            return Number(a !== b);
        case Op.GeU:
            return Number(a >>> 0 >= b >>> 0);
        case Op.Mul:
            return Math.imul(a, b);
        case Op.And:
            return a & b;
        case Op.Or:
            return a | b;
        case Op.Xor:
            return a ^ b;
        case Op.Shl:
            return a << b;
        case Op.ShrU:
            return a >>> b;
        default:
            return undefined;
    }
}

/** Constants up to this size are held as numbers, and their sums stay exact. */
const SMALL = 2n ** 48n;

export function constant(type: Type, value: number | bigint): Value {
    if (typeof value === "number")
        return new Value(
            type,
            type === I32 ? 0x41 : 0x42,
            NO_OPERANDS,
            Immediate.Constant,
            type === I32 ? value | 0 : value,
        );
    const wrapped = BigInt.asIntN(type === I32 ? 32 : 64, value);
    if (wrapped > -SMALL && wrapped < SMALL) return constant(type, Number(wrapped));
    return new Value(I64, 0x42, NO_OPERANDS, Immediate.BigConstant, 0, wrapped);
}

export const i32 = (value: number): Value => constant(I32, value);
export const i64 = (value: number | bigint): Value => constant(I64, value);

export const coerce = (type: Type, operand: Operand): Value =>
    typeof operand === "object" ? operand : constant(type, operand);

/** Integers of fewer than four bytes are held in an i32, with zeros above them. */
export const typeOfSize = (size: number): Type => (size === 16 ? V128 : size === 8 ? I64 : I32);

/** Evaluates both alternatives. If both are numbers, the result is an i32. */
export function select(condition: Value, then: Operand, otherwise: Operand): Value {
    const type = then instanceof Value ? then.type : otherwise instanceof Value ? otherwise.type : I32;
    if (condition.isConstant) return coerce(type, condition.immediate ? then : otherwise);
    return new Value(type, SELECT, [coerce(type, then), coerce(type, otherwise), condition]);
}

/** Unsigned. */
export const minimum = (a: Value, b: Operand): Value => select(a.below(b), a, b);
