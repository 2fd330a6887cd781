/** F16C: conversions between singles and floats of 16 bits. The denormals of those are never flushed. */
import { Form } from "../../decoder/record";
import * as soft from "../../float/softfloat";
import { floatEmitter, isZero, type FloatEmitter } from "../../float/sse";
import { define, type Definition, type Instruction } from "../../instruction";
import { and, andNot, extract, f32x4, i16x8, i32x4, or, vector, ZEROS } from "../../wasm/simd";
import { pin } from "../../wasm/statements";
import type { Value } from "../../wasm/value";
import { narrow, widening } from "./conversions";
import { register, setRegister, vectorSize } from "./operands";

/** How many more bits a single has in its fraction, and how much larger the bias of its exponent is. */
const [EXTRA_BITS, EXTRA_BIAS] = [13, 112];
const [SIGN, SMALLEST_NORMAL, LARGEST] = [0x8000, 2 ** -14, 65_504];

const each = (value: number): Value => vector(4, () => value);

const toSingles = floatEmitter({
    from: 2,
    to: 4,
    native(_, b) {
        const bits = pin(i32x4.lowUnsigned(b));
        const size = f32x4.mul(i32x4.shl(andNot(bits, each(SIGN)), EXTRA_BITS), f32x4.constant(2 ** EXTRA_BIAS));
        return or(size, i32x4.shl(and(bits, each(SIGN)), 16));
    },
    isOrdinary: (_, __, result) => f32x4.less(f32x4.abs(result), f32x4.constant(LARGEST + 1)),
    exact(environment, _, b) {
        const value = soft.unpack(soft.HALF, b);
        return soft.pack(soft.SINGLE, soft.propagateNaN(environment, value) ?? value, environment);
    },
});

function roundToNearest(_: Value, b: Value): Value {
    const size = pin(f32x4.abs(b));
    const isOdd = and(i32x4.shr(size, EXTRA_BITS), each(1));
    const rounded = i32x4.shr(i32x4.add(i32x4.add(size, isOdd), each(2 ** (EXTRA_BITS - 1) - 1)), EXTRA_BITS);
    const rebiased = i32x4.max(i32x4.sub(rounded, each(EXTRA_BIAS << 10)), ZEROS);
    return i16x8.narrowUnsigned(or(rebiased, and(i32x4.shr(b, 16), each(SIGN))), ZEROS);
}

function isInRange(_: Value, b: Value): Value {
    const size = pin(f32x4.abs(b));
    const isNormal = andNot(
        f32x4.less(size, f32x4.constant(LARGEST + 1)),
        f32x4.less(size, f32x4.constant(SMALLEST_NORMAL)),
    );
    return or(isNormal, isZero(f32x4, b));
}

/** By the immediate: a rounding mode, or with the next bit that of MXCSR. */
const TO_HALVES = [0, 1, 2, 3, undefined].map((rounding: soft.Rounding | undefined): FloatEmitter =>
    floatEmitter({
        lanes: f32x4,
        from: 4,
        to: 2,
        native: roundToNearest,
        isOrdinary: rounding ? () => ZEROS : isInRange,
        isExact: (_, b) => i32x4.eq(and(b, each(2 ** EXTRA_BITS - 1)), ZEROS),
        exact(environment, _, b) {
            environment.rounding = rounding ?? environment.rounding;
            environment.flushToZero = false;
            const value = soft.convert(environment, soft.unpack(soft.SINGLE, b, environment));
            return soft.pack(soft.HALF, value, environment);
        },
    }),
);

function storeHalves(x: Instruction): void {
    const size = vectorSize(x) / 2;
    // first, because the conversion changes MXCSR
    const target = x.has(Form.Memory) ? x.rm("write", size) : undefined;
    const result = narrow(x, TO_HALVES[Math.min(x.selector & 7, 4)]!, register(x, x.fields.reg));
    if (target) target.set(size === 16 ? result : extract(8, result, 0));
    else setRegister(x, [result], x.fields.rm);
}

export const halfPrecision: Definition[] = [
    define("vcvtph2ps", "VEX 66 0F 38 13 /r ymm w0", widening(toSingles)),
    define("vcvtps2ph", "VEX 66 0F 3A 1D /r ib selector ymm w0", storeHalves),
];
