/**
 * Error-free transformations: a sum or product rounded to nearest, and exactly what the rounding lost. Operands must be
 * pinned. After an overflow, the error is not finite.
 */
import { and, f32x4, f64x2, i64x2, or, xor, ZEROS, type FloatLanes } from "../wasm/simd";
import { pin } from "../wasm/statements";
import type { Value } from "../wasm/value";

export interface Rounded {
    value: Value;
    error: Value;
}

/** Knuth's TwoSum. */
export function twoSum(a: Value, b: Value): Rounded {
    const { add, sub } = f64x2;
    const value = pin(add(a, b));
    const fromB = pin(sub(value, a));
    return { value, error: pin(add(sub(a, sub(value, fromB)), sub(b, fromB))) };
}

/** By Dekker's splitting. The error of a tiny product may underflow. */
export function twoProduct(lanes: FloatLanes, a: Value, b: Value): Rounded {
    const { add, sub, mul } = lanes;
    const split = (factor: Value): [Value, Value] => {
        const scaled = pin(mul(factor, lanes.constant(lanes === f32x4 ? 2 ** 12 + 1 : 2 ** 27 + 1)));
        const high = pin(sub(scaled, sub(scaled, factor)));
        return [high, pin(sub(factor, high))];
    };
    const [[aHigh, aLow], [bHigh, bLow]] = [split(a), split(b)];
    const value = pin(mul(a, b));
    const error = add(add(add(sub(mul(aHigh, bHigh), value), mul(aHigh, bLow)), mul(aLow, bHigh)), mul(aLow, bLow));
    return { value, error: pin(error) };
}

/** Whether `product` is exactly a × b. */
export function isExactProduct(lanes: FloatLanes, a: Value, b: Value, product: Value): Value {
    const { value, error } = twoProduct(lanes, a, b);
    return and(lanes.eq(error, ZEROS), lanes.eq(value, product));
}

/** Truncated, and with its last bit set if it is inexact. Rounding that again to fewer bits is as good as rounding once. */
export function sumRoundedToOdd(a: Value, b: Value): Value {
    const { value, error } = twoSum(a, b);
    const lastBit = pin(i64x2.shr(f64x2.greater(f64x2.abs(error), ZEROS), 63));
    const wasRoundedUp = and(i64x2.shr(xor(value, error), 63), lastBit);
    return pin(or(i64x2.sub(value, wasRoundedUp), lastBit));
}
