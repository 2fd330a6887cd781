/** x87's remainders and transcendental functions. The series run in fixed point, well beyond the 64 bits of a result. */
import {
    add,
    bitLength,
    compare,
    divide,
    Exception,
    fromInteger,
    infinity,
    invalid,
    magnitude,
    multiply,
    negate,
    noteDenormals,
    propagateNaN,
    Rounding,
    roundToIntegral,
    subtract,
    zero,
    type Arithmetic,
    type Environment,
    type Float,
} from "./softfloat";

export const PI = fromInteger(0xc90fdaa22168c234c4c6628b80dc1cd1n, -126);
export const LN_2 = fromInteger(0xb17217f7d1cf79abc9e3b39803f2f6afn, -128);
export const LOG2_E = fromInteger(0xb8aa3b295c17f0bbbe87fed0691d3e88n, -127);
export const LOG2_10 = fromInteger(0xd49a784bcd1b8afe492bf6ff4dafdb4cn, -126);
export const LOG10_2 = fromInteger(0x9a209a84fbcff7988f8959ac0b7c9178n, -129);
export const ONE = fromInteger(1n);

const FRACTION_BITS = 80;
const FRACTION = BigInt(FRACTION_BITS);
/** The terms after such a one are summed as doubles, which is much faster. That is still exact to 70 bits. */
const SMALL_TERM = 1n << 62n;

/** For steps whose exceptions do not count. */
const inner: Environment = { rounding: Rounding.Nearest, masks: Exception.All, exceptions: 0 };

const scaled = (a: Float, power: number): Float => ({ ...a, exponent: a.exponent + power });
const absolute = (a: Float): Float => ({ ...a, negative: false });

/** Keeps the integers short. The last bit records that some were dropped. */
function shortened(a: Float): Float {
    const excess = a.kind === "finite" ? bitLength(a.significand) - FRACTION_BITS : 0;
    return excess > 0
        ? { ...a, significand: (a.significand >> BigInt(excess)) | 1n, exponent: a.exponent + excess }
        : a;
}

const times = (a: Float, b: Float): Float => shortened(multiply(inner, a, b));
const over = (a: Float, b: Float): Float => shortened(divide(inner, a, shortened(b)));
const isLess = (a: Float, b: Float): boolean => compare(inner, a, b, false) === "less";

/** The series 1 + c₁x + c₂x² + …, for |x| up to 1. `step` makes a term from the last one times x, or gives its weight. */
function series(x: Float, step: { divisor: (k: number) => number } | { weight: (k: number) => number }): Float {
    const value = x.significand << BigInt(Math.max(x.exponent + FRACTION_BITS, -200));
    let [sum, term, k] = [1n << FRACTION, 1n << FRACTION, 1];
    for (; term > SMALL_TERM; k++) {
        term = (term * value) >> FRACTION;
        if ("divisor" in step) term /= BigInt(step.divisor(k));
        const addend = "weight" in step ? term / BigInt(step.weight(k)) : term;
        sum += x.negative && k % 2 === 1 ? -addend : addend;
    }
    const factor = Number(value) / 2 ** FRACTION_BITS;
    let rest = 0;
    for (let small = Number(term); small > 1; k++) {
        small *= "divisor" in step ? factor / step.divisor(k) : factor;
        const addend = "weight" in step ? small / step.weight(k) : small;
        rest += x.negative && k % 2 === 1 ? -addend : addend;
    }
    return fromInteger((sum + BigInt(Math.round(rest))) | 1n, -FRACTION_BITS);
}

/** atanh(z), or atan(z) if `alternates`. */
function inverseTangent(z: Float, alternates: boolean): Float {
    const square = times(z, z);
    return times(z, series(alternates ? negate(square) : square, { weight: k => 2 * k + 1 }));
}

/** Defined from -1 to 1. */
export function twoToThePowerMinusOne(environment: Environment, a: Float): Float {
    noteDenormals(environment, a);
    if (a.kind === "infinity" && a.negative) return negate(ONE);
    if (a.kind !== "finite" || isLess(ONE, absolute(a))) return propagateNaN(environment, a) ?? a;
    if (magnitude(a) === 0) return a.negative ? negate(scaled(ONE, -1)) : ONE;
    const power = times(a, LN_2);
    return times(power, series(power, { divisor: k => k + 1 }));
}

/** log₂((1 + z) / (1 - z)) */
const logarithmOfRatio = (z: Float): Float => times(scaled(LOG2_E, 1), inverseTangent(z, false));

function logarithm(a: Float): Float {
    if (a.kind !== "finite") return infinity(a.kind === "zero");
    // the power of two nearest to it, so that the series converges fast
    const power = magnitude(times(a, fromInteger(181n, -7)));
    const rest = scaled(a, -power);
    const fraction = logarithmOfRatio(over(subtract(inner, rest, ONE), add(inner, rest, ONE)));
    return add(inner, fromInteger(BigInt(power)), fraction);
}

/** b × log₂(a) */
export const multiplyByLogarithm: Arithmetic = (environment, a, b) => {
    const nan = propagateNaN(environment, a, b);
    if (nan || (a.negative && a.kind !== "zero")) return nan ?? invalid(environment);
    if (a.kind === "zero" && b.kind === "finite") environment.exceptions |= Exception.ZeroDivide;
    noteDenormals(environment, a);
    return multiply(environment, b, logarithm(a));
};

/** b × log₂(a + 1), defined for |a| below 0.29. */
export const multiplyByLogarithmOfSum: Arithmetic = (environment, a, b) => {
    if (a.kind === "zero") return multiply(environment, b, a);
    if (a.kind !== "finite" || magnitude(a) >= -1)
        return multiplyByLogarithm(environment, shortened(add(environment, a, ONE)), b);
    return multiply(environment, b, logarithmOfRatio(over(a, add(inner, a, scaled(ONE, 1)))));
};

/** For a ratio from 0 to 1. */
function arctangent(ratio: Float): Float {
    if (isLess(ratio, fromInteger(53n, -7))) return inverseTangent(ratio, true);
    return add(inner, scaled(PI, -2), inverseTangent(over(subtract(inner, ratio, ONE), add(inner, ratio, ONE)), true));
}

/** The angle of the point (x, y). */
export const angle: Arithmetic = (environment, x, y) => {
    const nan = propagateNaN(environment, x, y);
    if (nan) return nan;
    noteDenormals(environment, x, y);
    const [across, up] = [absolute(x), absolute(y)];
    let acute: Float;
    if (y.kind === "zero") acute = zero(false);
    else if (x.kind === "infinity" && y.kind === "infinity") acute = scaled(PI, -2);
    else if (isLess(across, up)) acute = shortened(subtract(inner, scaled(PI, -1), arctangent(over(across, up))));
    else acute = arctangent(over(up, across));
    return { ...(x.negative ? subtract(inner, PI, acute) : acute), negative: y.negative, isDenormal: false };
};

/** x87 reduces angles by a π of 66 bits. */
const QUARTER_TURN = fromInteger(PI.significand >> 62n, -65);

/** For a finite angle, or zero. */
export function sineAndCosine(a: Float): { sine: Float; cosine: Float } {
    if (a.kind === "zero") return { sine: a, cosine: ONE };
    const { remainder: rest, quotient } = partialRemainder(inner, absolute(a), QUARTER_TURN, true);
    const square = negate(times(rest, rest));
    const sine = times(rest, series(square, { divisor: k => 2 * k * (2 * k + 1) }));
    const cosine = series(square, { divisor: k => 2 * k * (2 * k - 1) });
    const turning = [sine, cosine, negate(sine), negate(cosine)];
    return { sine: turning[(quotient + (a.negative ? 2 : 0)) % 4]!, cosine: turning[(quotient + 1) % 4]! };
}

export const tangent = (a: Float): Float => {
    const { sine, cosine } = sineAndCosine(a);
    return over(sine, cosine);
};

/**
 * `quotient`: its lowest three bits. Real CPUs stop after 63 bits of it and ask to be called again, which programs do
 * until they are told that the remainder is complete. This one always is.
 */
export function partialRemainder(
    environment: Environment,
    a: Float,
    b: Float,
    toNearest: boolean,
): { remainder: Float; quotient: number } {
    const special =
        propagateNaN(environment, a, b) ??
        (a.kind === "infinity" || b.kind === "zero" ? invalid(environment) : undefined);
    if (special) return { remainder: special, quotient: 0 };
    noteDenormals(environment, a, b);
    if (a.kind === "zero" || b.kind === "infinity") return { remainder: a, quotient: 0 };
    const exponent = Math.min(a.exponent, b.exponent);
    const [dividend, divisor] = [
        a.significand << BigInt(a.exponent - exponent),
        b.significand << BigInt(b.exponent - exponent),
    ];
    let quotient = dividend / divisor;
    let rest = dividend - quotient * divisor;
    if (toNearest && 2n * rest + (quotient & 1n) > divisor) [quotient, rest] = [quotient + 1n, rest - divisor];
    return {
        remainder: rest === 0n ? zero(a.negative) : fromInteger(a.negative ? -rest : rest, exponent),
        quotient: Number(quotient & 7n),
    };
}

/** a × 2^b, with b truncated. */
export const scale: Arithmetic = (environment, a, b) => {
    const nan = propagateNaN(environment, a, b);
    if (nan) return nan;
    if (b.kind === "infinity") return multiply(environment, a, b.negative ? zero(false) : b);
    noteDenormals(environment, a, b);
    const { significand, exponent } = roundToIntegral(inner, b, Rounding.TowardZero);
    // anything beyond this overflows or underflows alike
    const power = b.kind === "zero" ? 0 : Math.min(Number(significand) * 2 ** exponent, 2 ** 16);
    return scaled(a, b.negative ? -power : power);
};
