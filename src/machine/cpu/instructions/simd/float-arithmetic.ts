/** Packed and scalar floating-point arithmetic and comparisons. */
import { isExactProduct } from "../../float/error-free";
import { ORDER_FLAGS } from "../../float/extended";
import * as soft from "../../float/softfloat";
import {
    floatEmitter,
    formatOf,
    isZero,
    smallestNormal,
    type FloatEmitter,
    type FloatOperation,
} from "../../float/sse";
import type { Definition, Instruction, Semantics } from "../../instruction";
import {
    and,
    andNot,
    blend,
    extract,
    f32x4,
    f64x2,
    or,
    shuffle,
    splat,
    vector,
    ZEROS,
    type Binary,
    type FloatLanes,
} from "../../wasm/simd";
import { pin } from "../../wasm/statements";
import type { Value } from "../../wasm/value";
import { evenLanes, oddLanes } from "./integer-arithmetic";
import { combining, firstNumber, isVex, mapping, scalarSource, setRegister, withVex, xmm } from "./operands";

/** The emitter for either width. */
type ByWidth = (lanes: FloatLanes) => FloatEmitter;

function byWidth(describe: (lanes: FloatLanes) => Omit<FloatOperation, "from" | "to">): ByWidth {
    const emitters = new Map<FloatLanes, FloatEmitter>();
    return lanes => {
        if (!emitters.has(lanes))
            emitters.set(lanes, floatEmitter({ lanes, from: lanes.width, to: lanes.width, ...describe(lanes) }));
        return emitters.get(lanes)!;
    };
}

const rounded =
    (lanes: FloatLanes, operation: soft.Arithmetic): FloatOperation["exact"] =>
    (environment, a, b) => {
        const format = formatOf(lanes);
        const result = operation(environment, soft.unpack(format, a, environment), soft.unpack(format, b, environment));
        return soft.pack(format, result, environment);
    };

export const isFinite = (lanes: FloatLanes, a: Value): Value => lanes.less(lanes.abs(a), lanes.constant(Infinity));
export const isNumber = (lanes: FloatLanes, a: Value): Value => lanes.eq(a, a);

/** Normal, or zero for the reason that `hasZero` gives. */
export const isNormalResult = (lanes: FloatLanes, result: Value, hasZero: Value): Value =>
    and(isFinite(lanes, result), or(lanes.greater(lanes.abs(result), smallestNormal(lanes)), hasZero));

/** A tiny sum is exact, so it raises nothing. */
const sum = (isSubtraction: boolean): ByWidth =>
    byWidth(lanes => ({
        native: isSubtraction ? lanes.sub : lanes.add,
        isOrdinary: (_, __, result) => isFinite(lanes, result),
        // subtracting the larger term from the sum is exact
        isExact: (a, b, result) =>
            isSubtraction
                ? and(lanes.eq(lanes.add(result, b), a), lanes.eq(lanes.sub(a, result), b))
                : and(lanes.eq(lanes.sub(result, b), a), lanes.eq(lanes.sub(result, a), b)),
        exact: rounded(lanes, isSubtraction ? soft.subtract : soft.add),
    }));

const [add, subtract] = [sum(false), sum(true)];

const multiply = byWidth(lanes => ({
    native: lanes.mul,
    isOrdinary: (a, b, result) => isNormalResult(lanes, result, or(isZero(lanes, a), isZero(lanes, b))),
    isExact: (a, b, result) => isExactProduct(lanes, a, b, result),
    exact: rounded(lanes, soft.multiply),
}));

const divide = byWidth(lanes => ({
    native: lanes.div,
    isOrdinary: (a, _, result) => isNormalResult(lanes, result, isZero(lanes, a)),
    isExact: (a, b, result) => isExactProduct(lanes, result, b, a),
    exact: rounded(lanes, soft.divide),
}));

const squareRoot = byWidth(lanes => ({
    native: (_, b) => lanes.sqrt(b),
    isOrdinary: (_, __, result) => isNumber(lanes, result),
    isExact: (_, b, result) => isExactProduct(lanes, result, result, b),
    exact: rounded(lanes, (environment, _, b) => soft.squareRoot(environment, b)),
}));

/** The part of an operation that only looks at how its operands are ordered. */
function ordering(
    lanes: FloatLanes,
    signals: boolean,
    result: (order: soft.Order, a: bigint, b: bigint) => bigint,
): Pick<FloatOperation, "isOrdinary" | "exact"> {
    const format = formatOf(lanes);
    const sign = 1n << BigInt(8 * lanes.width - 1);
    return {
        isOrdinary: (a, b) => and(isNumber(lanes, a), isNumber(lanes, b)),
        exact(environment, a, b) {
            const [left, right] = [soft.unpack(format, a, environment), soft.unpack(format, b, environment)];
            const order = soft.compare(environment, left, right, signals);
            return result(order, left.kind === "zero" ? a & sign : a, right.kind === "zero" ? b & sign : b);
        },
    };
}

/** Unless the first operand wins outright, the result is the second. */
const extreme = (wins: "less" | "greater"): ByWidth =>
    byWidth(lanes => ({
        native: (a, b) => (wins === "less" ? lanes.pseudoMin(b, a) : lanes.pseudoMax(b, a)),
        ...ordering(lanes, true, (order, a, b) => (order === wins ? a : b)),
    }));

/** A lane's value for each order. */
const classification = (signals: boolean, values: Record<soft.Order, number>): ByWidth =>
    byWidth(lanes => ({
        native(a, b) {
            const masks = { less: lanes.less(a, b), equal: lanes.eq(a, b), greater: lanes.greater(a, b) };
            const terms = (["less", "equal", "greater"] as const)
                .filter(order => values[order] !== 0)
                .map(order =>
                    values[order] === -1
                        ? masks[order]
                        : and(
                              masks[order],
                              vector(lanes.width, () => values[order]),
                          ),
                );
            return terms.length === 0 ? ZEROS : terms.reduce((all, term) => or(all, term));
        },
        ...ordering(lanes, signals, order => BigInt(values[order])),
    }));

/** For the first 16 predicates, the orders that satisfy each. The next 16 differ only in what a quiet NaN raises. */
const PREDICATES = ["=", "<", "<=", "?", "<>?", ">=?", ">?", "<=>", "=?", "<?", "<=?", "", "<>", ">=", ">", "<=>?"];

const COMPARISONS = Array.from({ length: 32 }, (_, number) => {
    const holds = (symbol: string): number => (PREDICATES[number % 16]!.includes(symbol) ? -1 : 0);
    const signals = (number % 4 === 1 || number % 4 === 2) !== number >= 16;
    return classification(signals, { less: holds("<"), equal: holds("="), greater: holds(">"), unordered: holds("?") });
});

const compare: ByWidth = lanes => (x, a, b, count) =>
    COMPARISONS[x.selector % (isVex(x) ? 32 : 8)]!(lanes)(x, a, b, count);

/** The other lanes come from the register `rest`. */
export const setScalar = (x: Instruction, width: number, result: Value, rest = firstNumber(x)): void =>
    setRegister(x, [shuffle(width, xmm(rest), result, index => (index === 0 ? 16 / width : index))]);

const compareToFlags =
    (operation: ByWidth, lanes: FloatLanes): Semantics =>
    x => {
        const b = pin(scalarSource(x, lanes.width));
        x.flags.setBits(extract(4, operation(lanes)(x, splat(lanes.width, xmm(x.fields.reg, lanes.width)), b, 1), 0));
    };

const [comis, ucomis] = [classification(true, ORDER_FLAGS), classification(false, ORDER_FLAGS)];

/** Bits of the immediate of ROUND. */
const [USE_MXCSR, SUPPRESS_INEXACT] = [4, 8];

const ROUNDINGS = Array.from({ length: 16 }, (_, control) =>
    byWidth(lanes => ({
        native: (_, b) => lanes.round[control & USE_MXCSR ? 0 : control & 3]!(b),
        isOrdinary: (_, b) => isNumber(lanes, b),
        isExact: control & SUPPRESS_INEXACT ? undefined : (_, b, result) => lanes.eq(b, result),
        exact: rounded(lanes, (environment, _, b) => {
            const { exceptions } = environment;
            const result = soft.roundToIntegral(environment, b, control & USE_MXCSR ? undefined : control & 3);
            if (control & SUPPRESS_INEXACT) environment.exceptions &= exceptions | ~soft.Exception.Inexact;
            return result;
        }),
    })),
);

const round: ByWidth = lanes => (x, a, b, count) => ROUNDINGS[x.selector % 16]!(lanes)(x, a, b, count);

/** Real CPUs give only 12 bits, each in its own way. These raise nothing, and treat denormals as zeros. */
const approximate =
    (denominator: (a: Value) => Value): ByWidth =>
    () =>
    (_, __, operand) => {
        const sign = vector(4, () => 0x8000_0000);
        const flush = (value: Value): Value =>
            andNot(value, andNot(f32x4.less(f32x4.abs(value), smallestNormal(f32x4)), sign));
        const b = pin(operand);
        const result = pin(f32x4.div(f32x4.constant(1), denominator(flush(b))));
        const nan = blend(
            isNumber(f32x4, b),
            vector(4, () => 0xffc0_0000),
            or(
                b,
                vector(4, () => 0x40_0000),
            ),
        );
        return blend(isNumber(f32x4, result), flush(result), nan);
    };

/** Suffix, prefix and lanes. */
const PACKED = [
    ["ps", "NP", f32x4],
    ["pd", "66", f64x2],
] as const;
const SCALAR = [
    ["ss", "F3", f32x4],
    ["sd", "F2", f64x2],
] as const;

function packedForm(mnemonic: string, encoding: string, emitter: FloatEmitter, isUnary: boolean): Definition[] {
    if (isUnary)
        return withVex(
            mnemonic,
            encoding,
            "ymm",
            mapping((b, x) => emitter(x, b, b)),
        );
    return withVex(
        mnemonic,
        encoding,
        "vvvv ymm",
        combining((a, b, x) => emitter(x, a, b)),
    );
}

const scalarForm = (
    mnemonic: string,
    encoding: string,
    { width }: FloatLanes,
    emitter: FloatEmitter,
    isUnary: boolean,
): Definition[] =>
    withVex(mnemonic, encoding, "vvvv ymm", x => {
        const b = pin(scalarSource(x, width));
        setScalar(x, width, emitter(x, isUnary ? b : splat(width, xmm(firstNumber(x), width)), b, 1));
    });

/** The four forms of an operation, or only the two for singles. */
function forms(stem: string, opcode: string, operation: ByWidth, { isUnary = false, widths = 2 } = {}): Definition[] {
    const lazily =
        (lanes: FloatLanes): FloatEmitter =>
        (x, a, b, count) =>
            operation(lanes)(x, a, b, count);
    return [
        ...PACKED.slice(0, widths).flatMap(([suffix, prefix, lanes]) =>
            packedForm(stem + suffix, `${prefix} 0F ${opcode}`, lazily(lanes), isUnary),
        ),
        ...SCALAR.slice(0, widths).flatMap(([suffix, prefix, lanes]) =>
            scalarForm(stem + suffix, `${prefix} 0F ${opcode}`, lanes, lazily(lanes), isUnary),
        ),
    ];
}

/** SSE3's forms, with F2 for singles and 66 for doubles. */
const sse3Forms = (
    stem: string,
    opcode: string,
    combine: (x: Instruction, lanes: FloatLanes) => Binary,
): Definition[] =>
    (
        [
            ["ps", "F2", f32x4],
            ["pd", "66", f64x2],
        ] as const
    ).flatMap(([suffix, prefix, lanes]) =>
        withVex(
            stem + suffix,
            `${prefix} 0F ${opcode} /r`,
            "vvvv ymm",
            combining((a, b, x) => combine(x, lanes)(a, b)),
        ),
    );

const horizontal =
    (operation: ByWidth) =>
    (x: Instruction, lanes: FloatLanes): Binary =>
    (a, b) =>
        operation(lanes)(x, evenLanes(lanes.width, a, b), oddLanes(lanes.width, a, b));

const alternating =
    (x: Instruction, lanes: FloatLanes): Binary =>
    (a, b) => {
        const { width } = lanes;
        const differences = subtract(lanes)(x, evenLanes(width, a, a), evenLanes(width, b, b));
        const sums = add(lanes)(x, oddLanes(width, a, a), oddLanes(width, b, b));
        return shuffle(width, differences, sums, index => (index & 1) * (16 / width) + (index >> 1));
    };

const dotProduct = (lanes: FloatLanes): Semantics =>
    combining((a, b, x) => {
        const { width } = lanes;
        const only = (value: Value, mask: number): Value =>
            shuffle(width, value, ZEROS, index => (mask & (1 << index) ? index : 16 / width));
        let total = multiply(lanes)(x, only(a, x.selector >> 4), only(b, x.selector >> 4));
        for (let count = 16 / width; count > 1; count /= 2) total = horizontal(add)(x, lanes)(total, total);
        return only(total, x.selector);
    });

export const floatArithmetic: Definition[] = [
    ...forms("add", "58 /r", add),
    ...forms("mul", "59 /r", multiply),
    ...forms("sub", "5C /r", subtract),
    ...forms("min", "5D /r", extreme("less")),
    ...forms("div", "5E /r", divide),
    ...forms("max", "5F /r", extreme("greater")),
    ...forms("cmp", "C2 /r ib selector", compare),
    ...forms("sqrt", "51 /r", squareRoot, { isUnary: true }),
    ...forms("rsqrt", "52 /r", approximate(f32x4.sqrt), { isUnary: true, widths: 1 }),
    ...forms(
        "rcp",
        "53 /r",
        approximate(a => a),
        { isUnary: true, widths: 1 },
    ),
    ...packedForm("roundps", "66 0F 3A 08 /r ib selector", round(f32x4), true),
    ...packedForm("roundpd", "66 0F 3A 09 /r ib selector", round(f64x2), true),
    ...scalarForm("roundss", "66 0F 3A 0A /r ib selector", f32x4, round(f32x4), true),
    ...scalarForm("roundsd", "66 0F 3A 0B /r ib selector", f64x2, round(f64x2), true),
    ...withVex("ucomiss", "NP 0F 2E /r", "ymm", compareToFlags(ucomis, f32x4)),
    ...withVex("ucomisd", "66 0F 2E /r", "ymm", compareToFlags(ucomis, f64x2)),
    ...withVex("comiss", "NP 0F 2F /r", "ymm", compareToFlags(comis, f32x4)),
    ...withVex("comisd", "66 0F 2F /r", "ymm", compareToFlags(comis, f64x2)),
    ...sse3Forms("hadd", "7C", horizontal(add)),
    ...sse3Forms("hsub", "7D", horizontal(subtract)),
    ...sse3Forms("addsub", "D0", alternating),
    ...withVex("dpps", "66 0F 3A 40 /r ib selector", "vvvv ymm", dotProduct(f32x4)),
    ...withVex("dppd", "66 0F 3A 41 /r ib selector", "vvvv", dotProduct(f64x2)),
];
