/** Packed integer arithmetic, comparisons, shifts and logic. */
import { define, type Definition, type Instruction, type Semantics } from "../../instruction";
import { Flag } from "../../state";
import {
    and,
    andNot,
    anyBit,
    blend,
    dotProduct,
    extract,
    i16x8,
    i32x4,
    i64x2,
    i8x16,
    integers,
    or,
    replace,
    shuffle,
    vector,
    xor,
    ZEROS,
    type Binary,
} from "../../wasm/simd";
import { pin } from "../../wasm/statements";
import { I32, minimum, select, type Value } from "../../wasm/value";
import {
    combining,
    mapping,
    register,
    setRegister,
    shifting,
    source,
    first,
    vectorSize,
    widthByW,
    withVex,
    type Combine,
} from "./operands";
import { joined } from "./shuffles";

export const evenLanes = (width: number, a: Value, b: Value): Value => shuffle(width, a, b, index => 2 * index);
export const oddLanes = (width: number, a: Value, b: Value): Value => shuffle(width, a, b, index => 2 * index + 1);

const horizontal = (width: number, combine: Binary): Combine =>
    joined((a, b) => combine(evenLanes(width, a, b), oddLanes(width, a, b)));

const multiplyEven =
    (multiply: Binary): Binary =>
    (a, b) =>
        multiply(evenLanes(4, a, a), evenLanes(4, b, b));

function multiplyRounded(a: Value, b: Value): Value {
    const round = (product: Value): Value =>
        i32x4.shr(
            i32x4.add(
                product,
                vector(4, () => 0x4000),
            ),
            15,
        );
    return evenLanes(2, round(i32x4.mulLow(a, b)), round(i32x4.mulHigh(a, b)));
}

/** Unsigned bytes of `a` with signed ones of `b`. */
function multiplyAddBytes(a: Value, b: Value): Value {
    const even = i16x8.mul(
        and(
            a,
            vector(2, () => 0xff),
        ),
        i16x8.sar(i16x8.shl(b, 8), 8),
    );
    return i16x8.addSaturated(even, i16x8.mul(i16x8.shr(a, 8), i16x8.sar(b, 8)));
}

const absoluteDifference: Binary = (a, b) => or(i8x16.subSaturatedUnsigned(a, b), i8x16.subSaturatedUnsigned(b, a));

function sumOfDifferences(a: Value, b: Value): Value {
    const sums = pin(i32x4.addPairsUnsigned(i16x8.addPairsUnsigned(absoluteDifference(a, b))));
    return i64x2.shr(i32x4.add(sums, i64x2.shl(sums, 32)), 32);
}

function slidingDifferences(a: Value, b: Value, x: Instruction, half: number): Value {
    const selector = x.selector >> (3 * half);
    const terms = [0, 1, 2, 3].map(byte => {
        const window = pin(shuffle(1, a, a, index => ((selector & 4) + byte + index) % 16));
        const reference = pin(shuffle(1, b, b, () => 4 * (selector & 3) + byte));
        return i16x8.lowUnsigned(absoluteDifference(window, reference));
    });
    return terms.reduce((sum, term) => i16x8.add(sum, term));
}

const withSign =
    (width: number): Binary =>
    (a, b) => {
        const { greater, eq, neg } = integers(width);
        return andNot(blend(greater(ZEROS, b), neg(a), a), eq(b, ZEROS));
    };

function lowestWord(a: Value): Value {
    let lowest = pin(extract(2, a, 0).shl(16));
    for (let index = 1; index < 8; index++) lowest = pin(minimum(pin(extract(2, a, index).shl(16).or(index)), lowest));
    return replace(4, ZEROS, 0, lowest.rotl(16));
}

/** Mnemonic and opcode after 66 0F. These have an MMX form too. */
const WITH_MMX: [string, string, Combine][] = [
    ["paddb", "FC", i8x16.add],
    ["paddw", "FD", i16x8.add],
    ["paddd", "FE", i32x4.add],
    ["paddq", "D4", i64x2.add],
    ["paddsb", "EC", i8x16.addSaturated],
    ["paddsw", "ED", i16x8.addSaturated],
    ["paddusb", "DC", i8x16.addSaturatedUnsigned],
    ["paddusw", "DD", i16x8.addSaturatedUnsigned],
    ["psubb", "F8", i8x16.sub],
    ["psubw", "F9", i16x8.sub],
    ["psubd", "FA", i32x4.sub],
    ["psubq", "FB", i64x2.sub],
    ["psubsb", "E8", i8x16.subSaturated],
    ["psubsw", "E9", i16x8.subSaturated],
    ["psubusb", "D8", i8x16.subSaturatedUnsigned],
    ["psubusw", "D9", i16x8.subSaturatedUnsigned],
    ["phaddw", "38 01", horizontal(2, i16x8.add)],
    ["phaddd", "38 02", horizontal(4, i32x4.add)],
    ["phaddsw", "38 03", horizontal(2, i16x8.addSaturated)],
    ["phsubw", "38 05", horizontal(2, i16x8.sub)],
    ["phsubd", "38 06", horizontal(4, i32x4.sub)],
    ["phsubsw", "38 07", horizontal(2, i16x8.subSaturated)],
    ["pmullw", "D5", i16x8.mul],
    ["pmulhw", "E5", (a, b) => oddLanes(2, i32x4.mulLow(a, b), i32x4.mulHigh(a, b))],
    ["pmulhuw", "E4", (a, b) => oddLanes(2, i32x4.mulLowUnsigned(a, b), i32x4.mulHighUnsigned(a, b))],
    ["pmulhrsw", "38 0B", multiplyRounded],
    ["pmuludq", "F4", multiplyEven(i64x2.mulLowUnsigned)],
    ["pmaddwd", "F5", dotProduct],
    ["pmaddubsw", "38 04", multiplyAddBytes],
    ["psadbw", "F6", sumOfDifferences],
    ["pavgb", "E0", i8x16.average],
    ["pavgw", "E3", i16x8.average],
    ["pminub", "DA", i8x16.minUnsigned],
    ["pmaxub", "DE", i8x16.maxUnsigned],
    ["pminsw", "EA", i16x8.min],
    ["pmaxsw", "EE", i16x8.max],
    ["psignb", "38 08", withSign(1)],
    ["psignw", "38 09", withSign(2)],
    ["psignd", "38 0A", withSign(4)],
    ["pcmpeqb", "74", i8x16.eq],
    ["pcmpeqw", "75", i16x8.eq],
    ["pcmpeqd", "76", i32x4.eq],
    ["pcmpgtb", "64", i8x16.greater],
    ["pcmpgtw", "65", i16x8.greater],
    ["pcmpgtd", "66", i32x4.greater],
    ["pand", "DB", and],
    ["pandn", "DF", (a, b) => andNot(b, a)],
    ["por", "EB", or],
    ["pxor", "EF", xor],
];

/** Mnemonic and opcode after 66 0F 38. */
const SSE4: [string, string, Combine][] = [
    ["pmulld", "40", i32x4.mul],
    ["pmuldq", "28", multiplyEven(i64x2.mulLow)],
    ["pminsb", "38", i8x16.min],
    ["pminsd", "39", i32x4.min],
    ["pminuw", "3A", i16x8.minUnsigned],
    ["pminud", "3B", i32x4.minUnsigned],
    ["pmaxsb", "3C", i8x16.max],
    ["pmaxsd", "3D", i32x4.max],
    ["pmaxuw", "3E", i16x8.maxUnsigned],
    ["pmaxud", "3F", i32x4.maxUnsigned],
    ["pcmpeqq", "29", i64x2.eq],
    ["pcmpgtq", "37", i64x2.greater],
];

/** The floats' logical operations, by opcode. */
const LOGIC: [string, string, Binary][] = [
    ["and", "54", and],
    ["andn", "55", (a, b) => andNot(b, a)],
    ["or", "56", or],
    ["xor", "57", xor],
];

type Direction = "shl" | "shr" | "sar";

/** Mnemonic, width, direction, the opcode with the count in an operand, and the encoding with an immediate. */
const SHIFTS: [string, number, Direction, string, string][] = [
    ["psrlw", 2, "shr", "D1", "71 /2"],
    ["psrld", 4, "shr", "D2", "72 /2"],
    ["psrlq", 8, "shr", "D3", "73 /2"],
    ["psraw", 2, "sar", "E1", "71 /4"],
    ["psrad", 4, "sar", "E2", "72 /4"],
    ["psllw", 2, "shl", "F1", "71 /6"],
    ["pslld", 4, "shl", "F2", "72 /6"],
    ["psllq", 8, "shl", "F3", "73 /6"],
];

/** Unlike WebAssembly's, these shifts do not wrap their count. */
function shift(width: number, direction: Direction, a: Value, operand: Value): Value {
    const count = pin(operand);
    const isTooLarge = count.aboveOrEqual(8 * width);
    if (direction === "sar") return integers(width).sar(a, select(isTooLarge, 8 * width - 1, count.to(I32)));
    return select(isTooLarge, ZEROS, integers(width)[direction](a, count.to(I32)));
}

const shiftForms = ([mnemonic, width, direction, byOperand, byImmediate]: (typeof SHIFTS)[number]): Definition[] => [
    ...withVex(mnemonic, `66 0F ${byOperand} /r +mmx`, "vvvv ymm", x => {
        const count = pin(extract(8, source(x, Math.min(vectorSize(x), 16))[0]!, 0));
        setRegister(
            x,
            first(x).map(a => shift(width, direction, a, count)),
        );
    }),
    ...withVex(
        mnemonic,
        `66 0F ${byImmediate} ib reg +mmx`,
        "vvvv ymm",
        shifting((a, x) => shift(width, direction, a, x.immediate(1))),
    ),
];

/** WebAssembly shifts all lanes alike, so each is shifted as a scalar. */
const shiftEachLane = (direction: Direction): Semantics =>
    combining((a, b, x) => {
        const width = widthByW(x);
        const top = 8 * width - 1;
        let result = a;
        for (let index = 0; index < 16 / width; index++) {
            const [lane, count] = [extract(width, a, index), pin(extract(width, b, index))];
            const beyond = direction === "sar" ? lane.sar(top) : 0;
            result = replace(width, result, index, select(count.above(top), beyond, lane[direction](count)));
        }
        return result;
    });

/** `isSet`: whether any of the bits that count is. */
const test =
    (isSet: (bits: Value) => Value): Semantics =>
    x => {
        const second = source(x).map(pin);
        const isClear = (combine: Binary): Value =>
            isSet(
                register(x, x.fields.reg)
                    .map((a, half) => combine(second[half]!, a))
                    .reduce((all, half) => or(all, half)),
            ).isZero();
        x.flags.setBits(select(isClear(and), Flag.Zero, 0).or(isClear(andNot)));
    };

export const integerArithmetic: Definition[] = [
    ...WITH_MMX.flatMap(([mnemonic, opcode, combine]) =>
        withVex(mnemonic, `66 0F ${opcode} /r +mmx`, "vvvv ymm", combining(combine)),
    ),
    ...SSE4.flatMap(([mnemonic, opcode, combine]) =>
        withVex(mnemonic, `66 0F 38 ${opcode} /r`, "vvvv ymm", combining(combine)),
    ),
    ...LOGIC.flatMap(([stem, opcode, combine]) => [
        ...withVex(`${stem}ps`, `NP 0F ${opcode} /r`, "vvvv ymm", combining(combine)),
        ...withVex(`${stem}pd`, `66 0F ${opcode} /r`, "vvvv ymm", combining(combine)),
    ]),
    ...SHIFTS.flatMap(shiftForms),
    define("vpsrlvd", "VEX 66 0F 38 45 /r vvvv ymm", shiftEachLane("shr")),
    define("vpsravd", "VEX 66 0F 38 46 /r vvvv ymm w0", shiftEachLane("sar")),
    define("vpsllvd", "VEX 66 0F 38 47 /r vvvv ymm", shiftEachLane("shl")),
    ...withVex("pabsb", "66 0F 38 1C /r +mmx", "ymm", mapping(i8x16.abs)),
    ...withVex("pabsw", "66 0F 38 1D /r +mmx", "ymm", mapping(i16x8.abs)),
    ...withVex("pabsd", "66 0F 38 1E /r +mmx", "ymm", mapping(i32x4.abs)),
    ...withVex("phminposuw", "66 0F 38 41 /r", "", mapping(lowestWord)),
    ...withVex("mpsadbw", "66 0F 3A 42 /r ib selector", "vvvv ymm", combining(slidingDifferences)),
    ...withVex("ptest", "66 0F 38 17 /r", "ymm", test(anyBit)),
    define("vtestps", "VEX 66 0F 38 0E /r ymm w0", test(i32x4.signs)),
    define("vtestpd", "VEX 66 0F 38 0F /r ymm w0", test(i64x2.signs)),
];
