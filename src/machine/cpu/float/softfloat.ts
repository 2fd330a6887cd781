/**
 * IEEE 754 arithmetic with x86's choices of NaNs and flags, in exact integers. It is the slow path of SSE and x87, for
 * what WebAssembly's own operations cannot tell: other rounding modes, exceptions, and which NaN results.
 */

/** Bits of MXCSR and of x87's status word. */
export const enum Exception {
    Invalid = 1,
    Denormal = 2,
    ZeroDivide = 4,
    Overflow = 8,
    Underflow = 16,
    Inexact = 32,
    All = 63,
}

export const enum Rounding {
    Nearest,
    Down,
    Up,
    TowardZero,
}

export interface Environment {
    rounding: Rounding;
    /** Those that are masked, and those that have occurred. */
    masks: number;
    exceptions: number;
    denormalsAreZero?: boolean;
    flushToZero?: boolean;
    /** x87 chooses between two NaNs by their significands, and SSE by their order. */
    isX87?: boolean;
    /** Whether the last rounding increased the magnitude. */
    roundedUp?: boolean;
}

export interface Format {
    bytes: number;
    /** Bits of the significand, with the leading one. */
    precision: number;
    exponentBits: number;
}

export const HALF: Format = { bytes: 2, precision: 11, exponentBits: 5 };
export const SINGLE: Format = { bytes: 4, precision: 24, exponentBits: 8 };
export const DOUBLE: Format = { bytes: 8, precision: 53, exponentBits: 11 };
/** It stores its leading one. */
export const EXTENDED: Format = { bytes: 10, precision: 64, exponentBits: 15 };

export interface Float {
    /** "unsupported": an 80-bit pattern whose leading bit contradicts its exponent. */
    kind: "zero" | "finite" | "infinity" | "nan" | "unsupported";
    negative: boolean;
    /** The magnitude is significand × 2^exponent. A NaN has its payload here, with QUIET as the first bit. */
    significand: bigint;
    exponent: number;
    isDenormal: boolean;
}

const QUIET = 1n << 62n;

const make = (kind: Float["kind"], negative: boolean, significand = 0n, exponent = 0, isDenormal = false): Float => ({
    kind,
    negative,
    significand,
    exponent,
    isDenormal,
});

export const zero = (negative: boolean): Float => make("zero", negative);
export const infinity = (negative: boolean): Float => make("infinity", negative);
export const negate = (a: Float): Float => ({ ...a, negative: !a.negative });
export const INDEFINITE = make("nan", true, QUIET);

/** value × 2^exponent */
export const fromInteger = (value: bigint, exponent = 0): Float =>
    value === 0n ? zero(false) : make("finite", value < 0n, value < 0n ? -value : value, exponent);

export function bitLength(value: bigint): number {
    const digits = value.toString(16);
    return 4 * digits.length - (Math.clz32(parseInt(digits[0]!, 16)) - 28);
}

/** The exponent of a finite number's leading bit. */
export const magnitude = ({ significand, exponent }: Float): number => bitLength(significand) - 1 + exponent;

const biasOf = (format: Format): number => 2 ** (format.exponentBits - 1) - 1;
const fieldBits = (format: Format): number => 8 * format.bytes - 1 - format.exponentBits;

export function unpack(format: Format, bits: bigint, environment?: Environment): Float {
    const fractionBits = format.precision - 1;
    const top = Number(bits >> BigInt(fieldBits(format)));
    const [negative, biased] = [top >> format.exponentBits !== 0, top & (2 * biasOf(format) + 1)];
    const field = BigInt.asUintN(fieldBits(format), bits);
    const fraction = BigInt.asUintN(fractionBits, bits);
    if (format === EXTENDED && biased !== 0 && field === fraction) return make("unsupported", negative);
    if (biased === 2 * biasOf(format) + 1)
        return fraction === 0n ? infinity(negative) : make("nan", negative, fraction << BigInt(63 - fractionBits));
    const exponent = Math.max(biased, 1) - biasOf(format) - fractionBits;
    if (biased !== 0) return make("finite", negative, fraction | (1n << BigInt(fractionBits)), exponent);
    return field === 0n || environment?.denormalsAreZero
        ? zero(negative)
        : make("finite", negative, field, exponent, true);
}

/** Drops the low `count` bits. */
function roundOff(
    value: bigint,
    count: number,
    negative: boolean,
    rounding: Rounding,
): { kept: bigint; inexact: boolean; up: boolean } {
    if (count <= 0) return { kept: value << BigInt(-count), inexact: false, up: false };
    const kept = value >> BigInt(count);
    const rest = BigInt.asUintN(count, value);
    if (rest === 0n) return { kept, inexact: false, up: false };
    const half = 1n << BigInt(count - 1);
    const up =
        rounding === Rounding.Nearest
            ? rest > half || (rest === half && (kept & 1n) === 1n)
            : rounding === (negative ? Rounding.Down : Rounding.Up);
    return { kept: up ? kept + 1n : kept, inexact: true, up };
}

/** `precision`: fewer bits than the format has, for x87's precision control. */
export function pack(format: Format, value: Float, environment: Environment, precision = format.precision): bigint {
    const { negative, significand, exponent } = value;
    const { rounding } = environment;
    const bias = biasOf(format);
    const leading = 1n << BigInt(format.precision - 1);
    const compose = (biased: number, whole: bigint): bigint =>
        (BigInt((Number(negative) << format.exponentBits) | biased) << BigInt(fieldBits(format))) |
        BigInt.asUintN(fieldBits(format), whole);
    environment.roundedUp = false;
    if (value.kind === "zero") return compose(0, 0n);
    if (value.kind !== "finite") return compose(2 * bias + 1, leading | (significand >> BigInt(64 - format.precision)));

    const padding = BigInt(format.precision - precision);
    const length = bitLength(significand);
    let rounded = roundOff(significand, length - precision, negative, rounding);
    const carried = Number(rounded.kept >> BigInt(precision));
    let biased = length - 1 + exponent + carried + bias;
    let whole = (rounded.kept >> BigInt(carried)) << padding;
    if (biased > 2 * bias) {
        const isMasked = environment.masks & Exception.Overflow;
        environment.exceptions |= Exception.Overflow | (isMasked || rounded.inexact ? Exception.Inexact : 0);
        environment.roundedUp = rounding === Rounding.Nearest || rounding === (negative ? Rounding.Down : Rounding.Up);
        return environment.roundedUp
            ? compose(2 * bias + 1, leading)
            : compose(2 * bias, ((2n * leading - 1n) >> padding) << padding);
    }
    // x86 decides after rounding whether a result is tiny
    if (biased < 1) {
        const isMasked = environment.masks & Exception.Underflow;
        if (environment.flushToZero && isMasked) {
            environment.exceptions |= Exception.Underflow | Exception.Inexact;
            return compose(0, 0n);
        }
        // far below the smallest denormal, any number of bits rounds alike
        rounded = roundOff(significand, Math.min(2 - bias - precision - exponent, length + 2), negative, rounding);
        whole = rounded.kept << padding;
        biased = whole >= leading ? 1 : 0;
        if (rounded.inexact || !isMasked) environment.exceptions |= Exception.Underflow;
    }
    if (rounded.inexact) environment.exceptions |= Exception.Inexact;
    environment.roundedUp = rounded.up;
    return compose(biased, whole);
}

export const isNaN = ({ kind }: Float): boolean => kind === "nan" || kind === "unsupported";
export const isSignaling = (a: Float): boolean =>
    a.kind === "unsupported" || (a.kind === "nan" && (a.significand & QUIET) === 0n);

export function invalid(environment: Environment): Float {
    environment.exceptions |= Exception.Invalid;
    return INDEFINITE;
}

/** Returns the result if an operand is a NaN. */
export function propagateNaN(environment: Environment, a: Float, b = a): Float | undefined {
    if (!isNaN(a) && !isNaN(b)) return undefined;
    if (a.kind === "unsupported" || b.kind === "unsupported") return invalid(environment);
    if (isSignaling(a) || isSignaling(b)) environment.exceptions |= Exception.Invalid;
    const isSecondLarger = b.significand > a.significand || (b.significand === a.significand && !b.negative);
    const chosen = !isNaN(a) || (environment.isX87 && isNaN(b) && isSecondLarger) ? b : a;
    return { ...chosen, significand: chosen.significand | QUIET };
}

export function noteDenormals(environment: Environment, a: Float, b = a): void {
    if (a.isDenormal || b.isDenormal) environment.exceptions |= Exception.Denormal;
}

/** Its result has at least 66 bits or is exact; where it is not, the last bit is set. So any format rounds it correctly. */
export type Arithmetic = (environment: Environment, a: Float, b: Float) => Float;

/** Beyond this many places, the smaller term of a sum only decides the rounding. */
const NEGLIGIBLE = 200;

export const add: Arithmetic = (environment, a, b) => {
    const nan = propagateNaN(environment, a, b);
    if (nan) return nan;
    if (a.kind === "infinity" && b.kind === "infinity" && a.negative !== b.negative) return invalid(environment);
    noteDenormals(environment, a, b);
    if (a.kind === "infinity" || (b.kind === "zero" && (a.kind !== "zero" || a.negative === b.negative))) return a;
    if (b.kind === "infinity" || (a.kind === "zero" && b.kind !== "zero")) return b;
    const [high, low] = a.exponent >= b.exponent ? [a, b] : [b, a];
    const distance = Math.min(high.exponent - low.exponent, NEGLIGIBLE);
    const signed = ({ negative, significand }: Float): bigint => (negative ? -significand : significand);
    const sum = (signed(high) << BigInt(distance)) + signed(low);
    return sum === 0n ? zero(environment.rounding === Rounding.Down) : fromInteger(sum, high.exponent - distance);
};

export const subtract: Arithmetic = (environment, a, b) => add(environment, a, isNaN(b) ? b : negate(b));

export const multiply: Arithmetic = (environment, a, b) => {
    const nan = propagateNaN(environment, a, b);
    if (nan) return nan;
    const negative = a.negative !== b.negative;
    const [hasZero, hasInfinity] = [
        a.kind === "zero" || b.kind === "zero",
        a.kind === "infinity" || b.kind === "infinity",
    ];
    if (hasZero && hasInfinity) return invalid(environment);
    noteDenormals(environment, a, b);
    if (hasZero || hasInfinity) return hasZero ? zero(negative) : infinity(negative);
    return make("finite", negative, a.significand * b.significand, a.exponent + b.exponent);
};

/** a × b + c, exactly. */
export function multiplyAdd(environment: Environment, a: Float, b: Float, c: Float): Float {
    const nan = propagateNaN(environment, propagateNaN(environment, a, b) ?? c, c);
    if (nan) return nan;
    const { exceptions } = environment;
    const sum = add(environment, multiply(environment, a, b), c);
    // an invalid operation takes precedence over a denormal factor
    if (isNaN(sum)) environment.exceptions = exceptions | Exception.Invalid;
    return sum;
}

/** Enough extra bits for 66 in a quotient or root of any significands. */
const GUARD = 140;

export const divide: Arithmetic = (environment, a, b) => {
    const nan = propagateNaN(environment, a, b);
    if (nan) return nan;
    const negative = a.negative !== b.negative;
    if (a.kind === b.kind && a.kind !== "finite") return invalid(environment);
    if (b.kind === "zero" && a.kind === "finite") environment.exceptions |= Exception.ZeroDivide;
    else noteDenormals(environment, a, b);
    if (a.kind === "infinity" || b.kind === "zero") return infinity(negative);
    if (a.kind === "zero" || b.kind === "infinity") return zero(negative);
    const dividend = a.significand << BigInt(GUARD);
    const quotient = dividend / b.significand;
    const sticky = quotient * b.significand === dividend ? 0n : 1n;
    return make("finite", negative, quotient | sticky, a.exponent - b.exponent - GUARD);
};

/** Rounded down. */
export function integerRoot(value: bigint): bigint {
    // Newton's method falls towards the root from any start above it
    let root = BigInt(Math.ceil(Math.sqrt(Number(value)) * (1 + 2 ** -40)));
    while (root * root > value) root = (root + value / root) >> 1n;
    return root;
}

export function squareRoot(environment: Environment, a: Float): Float {
    const nan = propagateNaN(environment, a);
    if (nan || a.kind === "zero") return nan ?? a;
    if (a.negative) return invalid(environment);
    noteDenormals(environment, a);
    if (a.kind === "infinity") return a;
    const shift = GUARD + (a.exponent & 1);
    const radicand = a.significand << BigInt(shift);
    const root = integerRoot(radicand);
    return make("finite", false, root * root === radicand ? root : root | 1n, (a.exponent - shift) / 2);
}

export type Order = "less" | "equal" | "greater" | "unordered";

/** `signals`: whether a quiet NaN is invalid too. */
export function compare(environment: Environment, a: Float, b: Float, signals: boolean): Order {
    if (isNaN(a) || isNaN(b)) {
        if (signals || isSignaling(a) || isSignaling(b)) environment.exceptions |= Exception.Invalid;
        return "unordered";
    }
    if (a.kind === "infinity" && b.kind === "infinity" && a.negative === b.negative) return "equal";
    const difference = subtract(environment, a, b);
    return difference.kind === "zero" ? "equal" : difference.negative ? "less" : "greater";
}

export function roundToIntegral(environment: Environment, a: Float, rounding = environment.rounding): Float {
    environment.roundedUp = false;
    if (a.kind !== "finite" || a.exponent >= 0) return propagateNaN(environment, a) ?? a;
    const { kept, inexact, up } = roundOff(a.significand, Math.min(-a.exponent, 66), a.negative, rounding);
    if (inexact) environment.exceptions |= Exception.Inexact;
    environment.roundedUp = up;
    return kept === 0n ? zero(a.negative) : make("finite", a.negative, kept);
}

/** Returns undefined, after raising Invalid, unless the result is at least `-limit` and below `limit`. */
export function toInteger(
    environment: Environment,
    a: Float,
    limit: bigint,
    rounding = environment.rounding,
): bigint | undefined {
    const { exceptions } = environment;
    if (a.kind === "zero" || (a.kind === "finite" && a.exponent < 64)) {
        const { significand, exponent, negative } = roundToIntegral(environment, a, rounding);
        const value = (negative ? -significand : significand) << BigInt(exponent);
        if (value >= -limit && value < limit) return value;
    }
    environment.exceptions = exceptions | Exception.Invalid;
    environment.roundedUp = false;
    return undefined;
}

/** The lowest integer stands for one that does not fit. */
export function toSignedInteger(environment: Environment, a: Float, bytes: number, rounding?: Rounding): bigint {
    const limit = 1n << BigInt(8 * bytes - 1);
    return toInteger(environment, a, limit, rounding) ?? -limit;
}

/** For a change of format. */
export function convert(environment: Environment, a: Float): Float {
    noteDenormals(environment, a);
    return propagateNaN(environment, a) ?? a;
}
