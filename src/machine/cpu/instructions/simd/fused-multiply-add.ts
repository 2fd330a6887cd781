/**
 * FMA: a × b + c with one rounding. WebAssembly has no such instruction, so this follows Boldo and Melquiond, "Emulation
 * of FMA and correctly rounded sums: proved algorithms using rounding to odd" (2008).
 */
import { hex } from "../../decoder/encoding";
import { sumRoundedToOdd, twoProduct, twoSum } from "../../float/error-free";
import * as soft from "../../float/softfloat";
import { floatEmitter, formatOf, isZero, type FloatEmitter } from "../../float/sse";
import { define, type Definition, type Instruction } from "../../instruction";
import { pureHelper } from "../../wasm/linker";
import { and, f32x4, f64x2, not, or, shuffle, splat, vector, xor, ZEROS, type FloatLanes } from "../../wasm/simd";
import { pin } from "../../wasm/statements";
import { V128, type Value } from "../../wasm/value";
import { isFinite, isNumber, setScalar } from "./float-arithmetic";
import { register, scalarSource, setRegister, source, widthByW, xmm } from "./operands";

/** The result, and a mask of the lanes in which it is exact. */
type Algorithm = (a: Value, b: Value, c: Value) => { result: Value; isExact: Value };

/** A product of singles fits into a double. */
const ofSingles: Algorithm = (a, b, c) => {
    const [low, high] = [0, 1].map(part => {
        const promote = (value: Value): Value => f64x2.convert(part ? shuffle(8, value, value, () => 1) : value);
        const sum = sumRoundedToOdd(pin(f64x2.mul(promote(a), promote(b))), pin(promote(c)));
        const result = pin(f32x4.convert(sum));
        return { result, isExact: f64x2.eq(f64x2.convert(result), sum) };
    });
    return {
        result: shuffle(8, low!.result, high!.result, index => 2 * index),
        isExact: shuffle(4, low!.isExact, high!.isExact, index => 2 * index),
    };
};

const ofDoubles: Algorithm = (a, b, c) => {
    const { eq, sub } = f64x2;
    const product = twoProduct(f64x2, a, b);
    const { value, error } = twoSum(product.value, c);
    const rest = sumRoundedToOdd(error, product.error);
    // adding a rest of zero would lose the sign of a sum of zero
    const result = pin(sub(value, sub(ZEROS, rest)));
    return { result, isExact: and(eq(sub(result, value), rest), eq(sub(result, rest), value)) };
};

/** `tiny`: in a sum with a term or result above this, no bit that counts can have underflowed. */
function emitterOf(lanes: FloatLanes, algorithm: Algorithm, tiny: number): FloatEmitter {
    const format = formatOf(lanes);
    // too long to repeat for each instruction; it returns a NaN where the result is not ordinary
    const native = pureHelper("multiplyAdd", [V128, V128, V128], V128, (a, b, c) => {
        const result = pin(algorithm(a, b, c).result);
        const isLarge = (value: Value): Value => lanes.greater(lanes.abs(value), lanes.constant(tiny));
        const isTrueZero = and(isZero(lanes, result), or(or(isZero(lanes, a), isZero(lanes, b)), isLarge(c)));
        return or(result, not(and(isFinite(lanes, result), or(isLarge(result), isTrueZero))));
    });
    return floatEmitter({
        lanes,
        from: lanes.width,
        to: lanes.width,
        isTernary: true,
        native,
        isOrdinary: (_, __, result) => isNumber(lanes, result),
        isExact: (a, b, _, c) => algorithm(a, b, c).isExact,
        exact(environment, a, b, c) {
            const unpack = (bits: bigint): soft.Float => soft.unpack(format, bits, environment);
            return soft.pack(format, soft.multiplyAdd(environment, unpack(a), unpack(b), unpack(c)), environment);
        },
    });
}

const [singles, doubles] = [emitterOf(f32x4, ofSingles, 2 ** -100), emitterOf(f64x2, ofDoubles, 2 ** -800)];

/** For the even lanes and for the odd ones: "-" to negate. */
type Signs = "++" | "--" | "-+" | "+-";

/** A NaN keeps its sign. */
function withSigns(lanes: FloatLanes, signs: Signs, operand: Value): Value {
    if (signs === "++") return operand;
    const value = pin(operand);
    const bits = vector(lanes.width, index => (signs[index & 1] === "-" ? 1n << BigInt(8 * lanes.width - 1) : 0));
    return xor(value, and(bits, isNumber(lanes, value)));
}

/** Stem, the low digit of the packed form's opcode, and the signs of the product and of the addend. */
const OPERATIONS: [string, number, Signs, Signs][] = [
    ["vfmaddsub", 0x6, "++", "-+"],
    ["vfmsubadd", 0x7, "++", "+-"],
    ["vfmadd", 0x8, "++", "++"],
    ["vfmsub", 0xa, "++", "--"],
    ["vfnmadd", 0xc, "--", "++"],
    ["vfnmsub", 0xe, "--", "--"],
];

/** Which of the instruction's operands are a, b and c; and the high digit of the opcode. */
const ORDERS = Object.entries({ 132: 0x90, 213: 0xa0, 231: 0xb0 });

/** With VEX.W these are the forms for doubles. */
function forms([stem, low, product, addend]: (typeof OPERATIONS)[number]): Definition[] {
    return ORDERS.flatMap(([order, high]) => {
        const compute = (x: Instruction, operands: Value[], count?: number): Value => {
            const [lanes, emitter] = widthByW(x) === 8 ? [f64x2, doubles] : [f32x4, singles];
            const [a, b, c] = [...order].map(digit => operands[Number(digit) - 1]!);
            return emitter(x, withSigns(lanes, product, a!), b!, count, withSigns(lanes, addend, c!));
        };
        const packed = define(`${stem}${order}ps`, `VEX 66 0F 38 ${hex(high + low)} /r vvvv ymm`, x => {
            const [third, second] = [source(x), register(x, x.fields.vvvv)];
            setRegister(
                x,
                register(x, x.fields.reg).map((first, half) => compute(x, [first, second[half]!, third[half]!])),
            );
        });
        if (addend[0] !== addend[1]) return packed;
        const scalar = define(`${stem}${order}ss`, `VEX 66 0F 38 ${hex(high + low + 1)} /r vvvv ymm`, x => {
            const [{ reg, vvvv }, width] = [x.fields, widthByW(x)];
            const operands = [splat(width, xmm(reg, width)), splat(width, xmm(vvvv, width)), scalarSource(x, width)];
            setScalar(x, width, compute(x, operands, 1), reg);
        });
        return [packed, scalar];
    });
}

export const fusedMultiplyAdd: Definition[] = OPERATIONS.flatMap(forms);
