/**
 * Arithmetic on x87's 80-bit numbers, which are passed by their address. Normal numbers and zeros are handled in
 * WebAssembly; the rest goes to softfloat.ts. An unmasked exception gets its masked result too, and is then reported
 * by the next instruction that waits.
 */
import type { Host } from "../host";
import { Flag, fpu } from "../state";
import { statePart } from "../state-area";
import { helper, hostFunction, type Callable } from "../wasm/linker";
import {
    block,
    branchIf,
    cell,
    either,
    leave,
    pin,
    variable,
    when,
    type Cell,
    type Label,
    type Place,
} from "../wasm/statements";
import { i32, I32, i64, I64, minimum, select, type Operand, type Value } from "../wasm/value";
import { divideWide, multiplyHigh } from "../wasm/wide-arithmetic";
import { chargeSoftOperation } from "./cost";
import * as soft from "./softfloat";

const { allocate } = statePart("extended");

/** Bits of the status word. */
export const STATUS = { stackFault: 0x40, c0: 0x100, c1: 0x200, c2: 0x400, c3: 0x4000 };
const [PRECISION_SHIFT, ROUNDING_SHIFT] = [8, 10];
const PRECISIONS = [24, 64, 53, 64];
const [BIAS, EXPONENT, SIGN] = [16383, 0x7fff, 0x8000];
const LEADING = 1n << 63n;

export const significandAt = (address: Value | number): Cell => cell(8, address);
export const signAndExponentAt = (address: Value | number): Cell => cell(4, address, 8);

/** What an empty register reads as. An operation on it yields the indefinite NaN, whatever its other operand. */
export const EMPTY = allocate(16);

/** The slow path's view of the FPU. */
export class SoftFpu {
    readonly environment: soft.Environment;
    /** For the operations that the control word's precision applies to. */
    readonly precision: number;

    constructor(private readonly host: Pick<Host, "memory">) {
        chargeSoftOperation(host.memory);
        const control = host.memory.read(fpu.control);
        this.environment = {
            rounding: (control >> ROUNDING_SHIFT) & 3,
            masks: soft.Exception.All,
            exceptions: 0,
            isX87: true,
        };
        this.precision = PRECISIONS[(control >> PRECISION_SHIFT) & 3]!;
    }

    read(address: number): soft.Float {
        const value = soft.unpack(soft.EXTENDED, this.host.memory.readBig(address, 10));
        return address === EMPTY ? { ...value, kind: "unsupported" } : value;
    }

    write(address: number, value: soft.Float, precision?: number): void {
        this.host.memory.writeBig(address, 12, soft.pack(soft.EXTENDED, value, this.environment, precision));
    }

    /** Stores the exceptions, and the condition codes in `mask`. C1 is otherwise whether the result was rounded up. */
    finish(mask = 0, codes = 0): void {
        const { memory } = this.host;
        const { exceptions, roundedUp } = this.environment;
        const kept = memory.read(fpu.status) & ~(mask | STATUS.c1);
        memory.write(fpu.status, kept | exceptions | codes | (roundedUp && !(mask & STATUS.c1) ? STATUS.c1 : 0));
    }
}

/** Takes the addresses of the result and two operands. */
export const softOperation = (operation: soft.Arithmetic, hasPrecisionControl = false): Callable =>
    hostFunction([I32, I32, I32], undefined, (host: Host, result: number, a: number, b: number) => {
        const unit = new SoftFpu(host);
        unit.write(
            result,
            operation(unit.environment, unit.read(a), unit.read(b)),
            hasPrecisionControl ? unit.precision : undefined,
        );
        unit.finish();
    });

interface Parts {
    /** SIGN or zero. */
    sign: Value;
    exponent: Value;
    significand: Value;
}

/** Branches to `slow` unless the number is normal or zero. */
function ordinary(address: Value, slow: Label): Parts {
    const [significand, top] = [pin(significandAt(address)), pin(signAndExponentAt(address))];
    const exponent = pin(top.and(EXPONENT));
    const isNormal = exponent
        .sub(1)
        .below(EXPONENT - 1)
        .and(significand.less(0));
    branchIf(isNormal.or(exponent.isZero().and(significand.isZero())).isZero(), slow, "unlikely");
    return { sign: pin(top.and(SIGN)), exponent, significand };
}

const roundingMode = (): Value => fpu.control.shr(ROUNDING_SHIFT).and(3);

function reportRounding(isInexact: Value, isUp: Value): void {
    fpu.status.set(
        fpu.status
            .and(~STATUS.c1)
            .or(select(isInexact, soft.Exception.Inexact, 0))
            .or(select(isUp, STATUS.c1, 0)),
    );
}

/** `rest`: the bits below `kept`, from the top. */
function roundsUp(kept: Value, rest: Value, sign: Value, mode: Value): Value {
    const away = rest.ne(0).and(mode.eq(select(sign, soft.Rounding.Down, soft.Rounding.Up)));
    return pin(select(mode, away, rest.or(kept.and(1)).above(LEADING)));
}

/** Rounds high:low, whose top bit is set, to 64 - `dropped` bits of `high`. */
function round(sign: Value, exponent: Place, high: Place, low: Place, dropped: Value): void {
    when(dropped, () => {
        low.set(high.shl(dropped.neg()).or(low.ne(0).to(I64)));
        high.set(high.shr(dropped));
    });
    const isUp = roundsUp(high, low, sign, pin(roundingMode()));
    reportRounding(low.ne(0), isUp);
    high.set(high.add(isUp.to(I64)).shl(dropped));
    exponent.set(exponent.add(high.isZero()));
    high.set(high.or(LEADING));
}

function store(address: Value, signAndExponent: Value, significand: Operand): void {
    significandAt(address).set(significand);
    signAndExponentAt(address).set(signAndExponent);
}

/** Where a fast path puts its result. Either way it returns from the helper, or branches to the slow path. */
interface Outcome {
    slow: Label;
    zero(sign: Value): void;
    rounded(sign: Value, exponent: Place, high: Place, low: Place): void;
}

function arithmetic(
    name: string,
    exact: soft.Arithmetic,
    fast: (a: Parts, b: Parts, outcome: Outcome) => void,
): Callable {
    const slowPath = softOperation(exact, true);
    return helper(name, [I32, I32, I32], undefined, (result, a, b) => {
        block(slow => {
            const zero = (sign: Value): void => {
                reportRounding(i32(0), i32(0));
                store(result, sign, 0);
                leave();
            };
            const rounded: Outcome["rounded"] = (sign, exponent, high, low) => {
                branchIf(exponent.sub(1).aboveOrEqual(EXPONENT - 2), slow, "unlikely");
                const precision = pin(fpu.control.shr(PRECISION_SHIFT).and(3));
                round(sign, exponent, high, low, pin(select(precision.and(1), 0, select(precision, 11, 40))));
                store(result, sign.or(exponent), high);
                leave();
            };
            fast(ordinary(a, slow), ordinary(b, slow), { slow, zero, rounded });
        });
        slowPath(result, a, b);
    });
}

function shiftLeft(high: Place, low: Place, count: Value): void {
    high.set(high.shl(count).or(low.shr(1).shr(count.xor(63))));
    low.set(low.shl(count));
}

function sum(one: Parts, other: Parts, { zero, rounded }: Outcome): void {
    const swaps = pin(
        select(
            one.exponent.eq(other.exponent),
            one.significand.below(other.significand),
            one.exponent.below(other.exponent),
        ),
    );
    const larger = (field: keyof Parts): Value => select(swaps, other[field], one[field]);
    const [sign, exponent, high] = [pin(larger("sign")), variable(larger("exponent")), variable(larger("significand"))];
    const distance = variable(exponent.sub(select(swaps, one.exponent, other.exponent)));
    const [term, low] = [variable(select(swaps, one.significand, other.significand)), variable(i64(0))];
    either(
        distance.below(64),
        () => {
            low.set(term.shl(1).shl(distance.xor(63)));
            term.set(term.shr(distance));
        },
        () => {
            distance.set(minimum(distance.sub(64), 63));
            low.set(term.shr(distance).or(term.shl(1).shl(distance.xor(63)).ne(0).to(I64)));
            term.set(0);
        },
    );
    const addMagnitudes = (): void => {
        when(high.isZero(), () => zero(sign));
        high.set(high.add(term));
        when(high.below(term), () => {
            low.set(high.shl(63).or(low.shr(1)).or(low.and(1)));
            high.set(high.shr(1).or(LEADING));
            exponent.set(exponent.add(1));
        });
    };
    const subtractMagnitudes = (): void => {
        high.set(high.sub(term).sub(low.ne(0).to(I64)));
        low.set(low.neg());
        when(high.isZero(), () => {
            when(low.isZero(), () => zero(select(roundingMode().eq(soft.Rounding.Down), SIGN, 0)));
            high.set(low);
            low.set(0);
            exponent.set(exponent.sub(64));
        });
        const count = pin(high.clz().to(I32));
        shiftLeft(high, low, count);
        exponent.set(exponent.sub(count));
    };
    either(one.sign.eq(other.sign), addMagnitudes, subtractMagnitudes);
    rounded(sign, exponent, high, low);
}

export const add = arithmetic("x87Add", soft.add, sum);
export const subtract = arithmetic("x87Subtract", soft.subtract, (a, b, outcome) =>
    sum(a, { ...b, sign: pin(b.sign.xor(SIGN)) }, outcome),
);

export const multiply = arithmetic("x87Multiply", soft.multiply, (a, b, { zero, rounded }) => {
    const sign = pin(a.sign.xor(b.sign));
    when(a.exponent.isZero().or(b.exponent.isZero()), () => zero(sign));
    const [high, low] = [
        variable(multiplyHigh(a.significand, b.significand, false)),
        variable(a.significand.mul(b.significand)),
    ];
    const count = pin(high.bit(63).xor(1));
    shiftLeft(high, low, count);
    rounded(
        sign,
        variable(
            a.exponent
                .add(b.exponent)
                .sub(BIAS - 1)
                .sub(count),
        ),
        high,
        low,
    );
});

export const divide = arithmetic("x87Divide", soft.divide, (a, b, { slow, zero, rounded }) => {
    const sign = pin(a.sign.xor(b.sign));
    branchIf(b.exponent.isZero(), slow, "unlikely");
    when(a.exponent.isZero(), () => zero(sign));
    // halving a dividend that is not smaller keeps the quotient within 64 bits
    const halves = pin(a.significand.aboveOrEqual(b.significand));
    const lowPart = pin(select(halves, a.significand.shl(63), 0));
    const high = variable(divideWide(a.significand.shr(halves), lowPart, b.significand));
    const rest = pin(lowPart.sub(high.mul(b.significand)));
    // a quotient is never exactly between two numbers
    const low = variable(rest.above(b.significand.sub(rest)).to(I64).shl(63).or(rest.ne(0).to(I64)));
    rounded(
        sign,
        variable(
            a.exponent
                .sub(b.exponent)
                .add(BIAS - 1)
                .add(halves),
        ),
        high,
        low,
    );
});

/** As FCOMI and COMISD report it. */
export const ORDER_FLAGS: Record<soft.Order, number> = {
    less: Flag.Carry,
    equal: Flag.Zero,
    greater: 0,
    unordered: Flag.Zero | Flag.Parity | Flag.Carry,
};

const softCompare = hostFunction([I32, I32, I32], I32, (host: Host, a: number, b: number, signals: number) => {
    const unit = new SoftFpu(host);
    const order = soft.compare(unit.environment, unit.read(a), unit.read(b), signals !== 0);
    unit.finish();
    return ORDER_FLAGS[order];
});

/** Takes two addresses, and whether a quiet NaN is invalid. Returns one of ORDER_FLAGS. */
export const compare = helper("x87Compare", [I32, I32, I32], I32, (left, right, signals) => {
    block(slow => {
        const [a, b] = [ordinary(left, slow), ordinary(right, slow)];
        const isSame = a.exponent.eq(b.exponent).and(a.significand.eq(b.significand));
        when(isSame.and(a.sign.eq(b.sign).or(a.exponent.isZero())), () => leave(i32(ORDER_FLAGS.equal)));
        const isSmaller = select(
            a.exponent.eq(b.exponent),
            a.significand.below(b.significand),
            a.exponent.below(b.exponent),
        );
        leave(select(a.sign.eq(b.sign), isSmaller, 0).xor(a.sign.ne(0)));
    });
    return softCompare(left, right, signals);
});

/** Takes the address of the result, and an i64. It is exact. */
export const fromInteger = helper("x87FromInteger", [I32, I64], undefined, (result, value) => {
    const size = pin(select(value.less(0), value.neg(), value));
    const count = pin(size.clz().to(I32));
    const top = select(value.less(0), SIGN, 0).or(i32(BIAS + 63).sub(count));
    store(result, select(value.isZero(), 0, top), size.shl(count));
});

const softToInteger = hostFunction(
    [I32, I32, I32],
    I64,
    (host: Host, a: number, size: number, rounding: soft.Rounding) => {
        const unit = new SoftFpu(host);
        const value = soft.toSignedInteger(unit.environment, unit.read(a), size, rounding);
        unit.finish();
        return value;
    },
);

/** Takes an address, the integer's size, and whether to truncate. */
export const toInteger = helper("x87ToInteger", [I32, I32, I32], I64, (address, size, truncates) => {
    const mode = pin(select(truncates, soft.Rounding.TowardZero, roundingMode()));
    block(slow => {
        const { sign, exponent, significand } = ordinary(address, slow);
        const fraction = pin(i32(BIAS + 63).sub(exponent));
        // so small that rounding cannot make it overflow
        branchIf(fraction.less(i32(66).sub(size.shl(3))), slow, "unlikely");
        const whole = pin(select(fraction.below(64), significand.shr(fraction), 0));
        const rest = pin(select(fraction.belowOrEqual(64), significand.shl(fraction.neg()), significand.ne(0).to(I64)));
        const isUp = roundsUp(whole, rest, sign, mode);
        reportRounding(rest.ne(0), isUp);
        const value = whole.add(isUp.to(I64));
        leave(select(sign, value.neg(), value));
    });
    return softToInteger(address, size, mode);
});

const softRound = softOperation(
    (environment, a) => (soft.noteDenormals(environment, a), soft.roundToIntegral(environment, a)),
);

/** Takes the addresses of the result and the operand. */
export const roundToIntegral = helper("x87Round", [I32, I32], undefined, (result, address) => {
    block(slow => {
        const { sign, exponent } = ordinary(address, slow);
        branchIf(exponent.above(BIAS + 61), slow, "unlikely");
        fromInteger(result, toInteger(address, 8, 0));
        signAndExponentAt(result).set(signAndExponentAt(result).or(sign));
        leave();
    });
    softRound(result, address, address);
});

/** Between 80 bits and the bits of a narrower format, as an i64. */
export interface Conversions {
    /** Takes the address of the result, the bits, and whether to quiet a signaling NaN. */
    widen: Callable;
    /** Takes an address. */
    narrow: Callable;
}

function conversions(format: soft.Format): Conversions {
    const fractionBits = format.precision - 1;
    const [highest, signBit] = [2 ** format.exponentBits - 1, 8 * format.bytes - 1];
    const rebias = BIAS - (highest >> 1);

    const softWiden = hostFunction(
        [I32, I64, I32],
        undefined,
        (host: Host, result: number, bits: bigint, quiets: number) => {
            const unit = new SoftFpu(host);
            const value = soft.unpack(format, BigInt.asUintN(64, bits));
            soft.noteDenormals(unit.environment, value);
            unit.write(result, quiets ? soft.convert(unit.environment, value) : value);
            unit.finish();
        },
    );
    const widen = helper("x87Widen", [I32, I64, I32], undefined, (result, bits, quiets) => {
        const [exponent, sign] = [pin(bits.shr(fractionBits).to(I32).and(highest)), pin(bits.bit(signBit).shl(15))];
        when(exponent.sub(1).below(highest - 1), () => {
            store(result, sign.or(exponent.add(rebias)), bits.shl(63 - fractionBits).or(LEADING));
            leave();
        });
        either(
            bits.shl(64 - signBit).isZero(),
            () => store(result, sign, 0),
            () => void softWiden(result, bits, quiets),
        );
    });

    const softNarrow = hostFunction([I32], I64, (host: Host, address: number) => {
        const unit = new SoftFpu(host);
        const value = unit.read(address);
        const bits = soft.pack(format, soft.propagateNaN(unit.environment, value) ?? value, unit.environment);
        unit.finish();
        return bits;
    });
    const narrow = helper("x87Narrow", [I32], I64, address => {
        block(slow => {
            const parts = ordinary(address, slow);
            const sign = pin(parts.sign.to(I64).shl(signBit - 15));
            when(parts.exponent.isZero(), () => {
                reportRounding(i32(0), i32(0));
                leave(sign);
            });
            const [exponent, high] = [variable(parts.exponent.sub(rebias)), variable(parts.significand)];
            branchIf(exponent.sub(1).aboveOrEqual(highest - 2), slow, "unlikely");
            round(parts.sign, exponent, high, variable(i64(0)), i32(63 - fractionBits));
            leave(sign.or(exponent.to(I64).shl(fractionBits)).or(high.shl(1).shr(64 - fractionBits)));
        });
        return softNarrow(address);
    });
    return { widen, narrow };
}

export const [single, double] = [conversions(soft.SINGLE), conversions(soft.DOUBLE)];
