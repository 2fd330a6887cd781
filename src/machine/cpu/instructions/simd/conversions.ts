/** Conversions between floats and integers. */
import { Form } from "../../decoder/record";
import * as soft from "../../float/softfloat";
import { floatEmitter, formatOf, isZero, type FloatEmitter } from "../../float/sse";
import { define, type Definition, type Instruction, type Semantics } from "../../instruction";
import { and, extract, f32x4, f64x2, i32x4, i64x2, shuffle, splat, type FloatLanes } from "../../wasm/simd";
import { pin } from "../../wasm/statements";
import type { Value } from "../../wasm/value";
import { isNormalResult, isNumber, setScalar } from "./float-arithmetic";
import {
    defineMmx,
    enterMmx,
    mapping,
    mm,
    scalarSource,
    setMm,
    setRegister,
    source,
    spread,
    withVex,
} from "./operands";
import { waitForFpu } from "../x87/stack";

/** The operand is the emitter's second. `bytes`: of the integer. One of 8 bytes is converted in the first lane only. */
const fromInteger = (lanes: FloatLanes, bytes: number): FloatEmitter =>
    floatEmitter({
        from: bytes,
        to: lanes.width,
        native: (_, b) => (bytes === 8 ? lanes.fromInt64(extract(8, b, 0)) : lanes.fromInt32(b)),
        isExact:
            bytes < lanes.width
                ? undefined
                : (_, b, result) => {
                      const back =
                          bytes === 8
                              ? i64x2.eq(splat(8, lanes.truncateToInt64(result)), b)
                              : i32x4.eq(lanes.truncateToInt32(result), b);
                      // the largest integer comes back by saturation
                      return and(back, lanes.less(result, lanes.constant(2 ** (8 * bytes - 1))));
                  },
        exact: (environment, _, b) =>
            soft.pack(formatOf(lanes), soft.fromInteger(BigInt.asIntN(8 * bytes, b)), environment),
    });

function toInteger(lanes: FloatLanes, bytes: number, truncates: boolean): FloatEmitter {
    const whole = lanes.round[truncates ? soft.Rounding.TowardZero : soft.Rounding.Nearest]!;
    return floatEmitter({
        lanes,
        from: lanes.width,
        to: bytes,
        native(_, b) {
            const value = truncates ? b : whole(b);
            return bytes === 8 ? splat(8, lanes.truncateToInt64(value)) : lanes.truncateToInt32(value);
        },
        isOrdinary: (_, b) => lanes.less(lanes.abs(b), lanes.constant(2 ** (8 * bytes - 1) - 1)),
        isExact: (_, b) => lanes.eq(whole(b), b),
        exact: (environment, _, b) =>
            soft.toSignedInteger(
                environment,
                soft.unpack(formatOf(lanes), b, environment),
                bytes,
                truncates ? soft.Rounding.TowardZero : undefined,
            ),
    });
}

const changeWidth =
    (from: FloatLanes, to: FloatLanes) =>
    (environment: soft.Environment, _: bigint, b: bigint): bigint =>
        soft.pack(formatOf(to), soft.convert(environment, soft.unpack(formatOf(from), b, environment)), environment);

const promote = floatEmitter({
    lanes: f32x4,
    from: 4,
    to: 8,
    native: (_, b) => f64x2.convert(b),
    isOrdinary: (_, b) => isNumber(f32x4, b),
    exact: changeWidth(f32x4, f64x2),
});

const demote = floatEmitter({
    lanes: f64x2,
    from: 8,
    to: 4,
    native: (_, b) => f32x4.convert(b),
    isOrdinary(_, b, result) {
        const doubled = pin(shuffle(4, result, result, index => index >> 1));
        return isNormalResult(f32x4, doubled, isZero(f64x2, b));
    },
    isExact: (_, b, result) => f64x2.eq(f64x2.convert(result), b),
    exact: changeWidth(f64x2, f32x4),
});

function convert(x: Instruction, emitter: FloatEmitter, operand: Value, count?: number): Value {
    const value = pin(operand);
    return emitter(x, value, value, count);
}

const sameWidth = (emitter: FloatEmitter): Semantics => mapping((b, x) => convert(x, emitter, b));

export const widening =
    (emitter: FloatEmitter): Semantics =>
    x =>
        setRegister(
            x,
            spread(x, 8).map(half => convert(x, emitter, half)),
        );

/** Converts one or two halves into one. */
export function narrow(x: Instruction, emitter: FloatEmitter, halves: Value[]): Value {
    const [low, high] = halves.map(half => convert(x, emitter, half));
    return high ? shuffle(8, low!, high, index => 2 * index) : low!;
}

const narrowing =
    (emitter: FloatEmitter): Semantics =>
    x =>
        setRegister(x, [narrow(x, emitter, source(x))]);

/** For singles, then doubles; and in each for 4 bytes, then 8. */
const table = (make: (lanes: FloatLanes, bytes: number) => FloatEmitter) => {
    const emitters = [f32x4, f64x2].map(lanes => [make(lanes, 4), make(lanes, 8)]);
    return (lanes: FloatLanes, bytes = 4): FloatEmitter => emitters[lanes.width >> 3]![bytes >> 3]!;
};

const fromIntegers = table(fromInteger);
const rounding = table((lanes, bytes) => toInteger(lanes, bytes, false));
const truncating = table((lanes, bytes) => toInteger(lanes, bytes, true));

function scalarForms(suffix: string, prefix: string, lanes: FloatLanes): Definition[] {
    const toGpr =
        (emitters: typeof rounding): Semantics =>
        x => {
            const result = convert(x, emitters(lanes, x.gprSize), scalarSource(x, lanes.width), 1);
            x.reg(x.gprSize).set(extract(x.gprSize, result, 0));
        };
    return [
        ...withVex(`cvtsi2${suffix}`, `${prefix} 0F 2A /r`, "vvvv ymm", x => {
            const integer = splat(x.gprSize, x.rm("read", x.gprSize));
            setScalar(x, lanes.width, convert(x, fromIntegers(lanes, x.gprSize), integer, 1));
        }),
        ...withVex(`cvtt${suffix}2si`, `${prefix} 0F 2C /r`, "ymm", toGpr(truncating)),
        ...withVex(`cvt${suffix}2si`, `${prefix} 0F 2D /r`, "ymm", toGpr(rounding)),
    ];
}

function mmxForms(suffix: string, prefix: string, lanes: FloatLanes): Definition[] {
    const toMm =
        (emitters: typeof rounding): Semantics =>
        x =>
            setMm(x.fields.reg, convert(x, emitters(lanes), lanes === f32x4 ? spread(x, 8)[0]! : source(x)[0]!, 2));
    return [
        // only an operand in a register makes this an MMX instruction
        define(`cvtpi2${suffix}`, `${prefix} 0F 2A /r`, x => {
            if (!x.has(Form.Memory)) waitForFpu(x);
            const integers = splat(8, x.has(Form.Memory) ? x.rm("read", 8) : mm(x.fields.rm));
            const result = convert(x, fromIntegers(lanes), integers, 2);
            if (lanes === f32x4) setScalar(x, 8, result);
            else setRegister(x, [result]);
            if (!x.has(Form.Memory)) enterMmx();
        }),
        defineMmx(`cvtt${suffix}2pi`, `${prefix} 0F 2C /r`, toMm(truncating)),
        defineMmx(`cvt${suffix}2pi`, `${prefix} 0F 2D /r`, toMm(rounding)),
    ];
}

export const conversions: Definition[] = [
    ...scalarForms("ss", "F3", f32x4),
    ...scalarForms("sd", "F2", f64x2),
    ...mmxForms("ps", "NP", f32x4),
    ...mmxForms("pd", "66", f64x2),
    ...withVex("cvtss2sd", "F3 0F 5A /r", "vvvv ymm", x => setScalar(x, 8, convert(x, promote, scalarSource(x, 4), 1))),
    ...withVex("cvtsd2ss", "F2 0F 5A /r", "vvvv ymm", x => setScalar(x, 4, convert(x, demote, scalarSource(x, 8), 1))),
    ...withVex("cvtps2pd", "NP 0F 5A /r", "ymm", widening(promote)),
    ...withVex("cvtpd2ps", "66 0F 5A /r", "ymm", narrowing(demote)),
    ...withVex("cvtdq2ps", "NP 0F 5B /r", "ymm", sameWidth(fromIntegers(f32x4))),
    ...withVex("cvtps2dq", "66 0F 5B /r", "ymm", sameWidth(rounding(f32x4))),
    ...withVex("cvttps2dq", "F3 0F 5B /r", "ymm", sameWidth(truncating(f32x4))),
    ...withVex("cvtdq2pd", "F3 0F E6 /r", "ymm", widening(fromIntegers(f64x2))),
    ...withVex("cvtpd2dq", "F2 0F E6 /r", "ymm", narrowing(rounding(f64x2))),
    ...withVex("cvttpd2dq", "66 0F E6 /r", "ymm", narrowing(truncating(f64x2))),
];
