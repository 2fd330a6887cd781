/** Shuffles, unpacks, packs and blends. With 256 bits, each half works by itself, except in the VPERM instructions that need both. */
import { Form } from "../../decoder/record";
import { define, type Definition, type Instruction, type Semantics } from "../../instruction";
import {
    and,
    blend,
    i16x8,
    i64x2,
    i8x16,
    integers,
    or,
    shuffle,
    swizzle,
    vector,
    xor,
    ZEROS,
    type Binary,
} from "../../wasm/simd";
import { pin } from "../../wasm/statements";
import type { Value } from "../../wasm/value";
import {
    combining,
    first,
    isMmx,
    mapping,
    maskNumber,
    register,
    setRegister,
    shifting,
    source,
    vectorSize,
    withVex,
    type Combine,
} from "./operands";

const halfSize = (x: Instruction): number => Math.min(vectorSize(x), 16);

const unpack =
    (width: number, high: boolean): Semantics =>
    x => {
        const start = high ? halfSize(x) / width / 2 : 0;
        // the low forms of MMX read only what they use
        const second = source(x, isMmx(x) && !high ? 4 : vectorSize(x));
        const pick = (index: number): number => (index & 1) * (16 / width) + start + (index >> 1);
        setRegister(
            x,
            first(x).map((a, half) => shuffle(width, a, second[half]!, pick)),
        );
    };

/** For an instruction that takes its two operands as one row of lanes: MMX's fit into one half. */
export const joined =
    (combine: Binary): Combine =>
    (a, b, x) =>
        isMmx(x) ? combine(pin(shuffle(8, a, b, index => 2 * index)), ZEROS) : combine(a, b);

const field = (x: Instruction, index: number): number => (x.selector >> (2 * index)) & 3;

/** Four lanes from `start` are shuffled, and any others stay. */
const shuffleFour = (width: number, start: number): Semantics =>
    mapping((a, x) =>
        shuffle(width, a, a, index => (index >> 2 === start >> 2 ? start + field(x, index - start) : index)),
    );

const blendByImmediate = (width: number): Semantics =>
    combining((a, b, x, half) => {
        const count = 16 / width;
        return shuffle(width, a, b, index => index + ((x.selector >> ((half * count + index) % 8)) & 1) * count);
    });

const blendByMask = (width: number): Semantics =>
    combining((a, b, x, half) => blend(integers(width).sar(register(x, maskNumber(x))[half]!, 8 * width - 1), b, a));

const blendForms = (mnemonic: string, legacy: string, vex: string, width: number): Definition[] => [
    define(mnemonic, `66 0F 38 ${legacy} /r`, blendByMask(width)),
    define(`v${mnemonic}`, `VEX 66 0F 3A ${vex} /r ib vvvv ymm w0`, blendByMask(width)),
];

/** The bytes of `high` and `low` as one row, from `start` on, with zeros beyond both ends. */
function bytesFrom(low: Value, high: Value, start: number): Value {
    if (start >= 16) return start >= 32 ? ZEROS : bytesFrom(high, ZEROS, start - 16);
    return shuffle(1, low, high, index => start + index);
}

const byteShift = (mnemonic: string, reg: number, shift: (a: Value, count: number) => Value): Definition[] =>
    withVex(
        mnemonic,
        `66 0F 73 /${reg} ib selector reg`,
        "vvvv ymm",
        shifting((a, x) => shift(a, Math.min(x.selector, 16))),
    );

/** Picks lanes of `halves` by the number in the lowest byte of each lane of `numbers`. */
function permute(width: number, halves: Value[], numbers: Value): Value {
    const firstBytes = pin(i8x16.shl(numbers, Math.log2(width)));
    const spread = shuffle(1, firstBytes, firstBytes, index => index - (index % width));
    const inRange = and(
        spread,
        vector(1, () => 16 * halves.length - 1),
    );
    const bytes = pin(
        or(
            inRange,
            vector(1, index => index % width),
        ),
    );
    const [low, high] = halves;
    return high
        ? or(
              swizzle(low!, bytes),
              swizzle(
                  high,
                  xor(
                      bytes,
                      vector(1, () => 16),
                  ),
              ),
          )
        : swizzle(low!, bytes);
}

function permuteDoublewords(x: Instruction): void {
    const halves = source(x).map(pin);
    setRegister(
        x,
        first(x).map(numbers => permute(4, halves, numbers)),
    );
}

function permuteQuadwords(x: Instruction): void {
    const [low, high] = source(x).map(pin);
    setRegister(
        x,
        [0, 2].map(start => shuffle(8, low!, high!, index => field(x, start + index))),
    );
}

function duplicateDouble(x: Instruction): void {
    const halves = source(x, x.has(Form.Ymm) ? 32 : 8).map(pin);
    setRegister(
        x,
        halves.map(half => shuffle(8, half, half, () => 0)),
    );
}

function permuteHalves(x: Instruction): void {
    const halves = [...first(x), ...source(x)];
    setRegister(
        x,
        [x.selector, x.selector >> 4].map(control => (control & 8 ? ZEROS : halves[control & 3]!)),
    );
}

const pairSelector = (x: Instruction, half: number, index: number): number => (x.selector >> (2 * half + index)) & 1;

export const shuffles: Definition[] = [
    ...withVex("punpcklbw", "66 0F 60 /r +mmx", "vvvv ymm", unpack(1, false)),
    ...withVex("punpcklwd", "66 0F 61 /r +mmx", "vvvv ymm", unpack(2, false)),
    ...withVex("punpckldq", "66 0F 62 /r +mmx", "vvvv ymm", unpack(4, false)),
    ...withVex("punpcklqdq", "66 0F 6C /r", "vvvv ymm", unpack(8, false)),
    ...withVex("punpckhbw", "66 0F 68 /r +mmx", "vvvv ymm", unpack(1, true)),
    ...withVex("punpckhwd", "66 0F 69 /r +mmx", "vvvv ymm", unpack(2, true)),
    ...withVex("punpckhdq", "66 0F 6A /r +mmx", "vvvv ymm", unpack(4, true)),
    ...withVex("punpckhqdq", "66 0F 6D /r", "vvvv ymm", unpack(8, true)),
    ...withVex("unpcklps", "NP 0F 14 /r", "vvvv ymm", unpack(4, false)),
    ...withVex("unpcklpd", "66 0F 14 /r", "vvvv ymm", unpack(8, false)),
    ...withVex("unpckhps", "NP 0F 15 /r", "vvvv ymm", unpack(4, true)),
    ...withVex("unpckhpd", "66 0F 15 /r", "vvvv ymm", unpack(8, true)),
    ...withVex("packsswb", "66 0F 63 /r +mmx", "vvvv ymm", combining(joined(i8x16.narrowSigned))),
    ...withVex("packuswb", "66 0F 67 /r +mmx", "vvvv ymm", combining(joined(i8x16.narrowUnsigned))),
    ...withVex("packssdw", "66 0F 6B /r +mmx", "vvvv ymm", combining(joined(i16x8.narrowSigned))),
    ...withVex("packusdw", "66 0F 38 2B /r", "vvvv ymm", combining(i16x8.narrowUnsigned)),

    ...withVex("pshufd", "66 0F 70 /r ib selector", "ymm", shuffleFour(4, 0)),
    ...withVex("pshufhw", "F3 0F 70 /r ib selector", "ymm", shuffleFour(2, 4)),
    ...withVex("pshuflw", "F2 0F 70 /r ib selector +mmx", "ymm", shuffleFour(2, 0)),
    ...withVex(
        "pshufb",
        "66 0F 38 00 /r +mmx",
        "vvvv ymm",
        combining((a, b, x) =>
            swizzle(
                a,
                and(
                    b,
                    vector(1, () => 0x80 | (halfSize(x) - 1)),
                ),
            ),
        ),
    ),
    ...withVex(
        "shufps",
        "NP 0F C6 /r ib selector",
        "vvvv ymm",
        combining((a, b, x) => shuffle(4, a, b, index => field(x, index) + (index & 2) * 2)),
    ),
    ...withVex(
        "shufpd",
        "66 0F C6 /r ib selector",
        "vvvv ymm",
        combining((a, b, x, half) => shuffle(8, a, b, index => pairSelector(x, half, index) + 2 * index)),
    ),
    ...withVex(
        "palignr",
        "66 0F 3A 0F /r ib selector +mmx",
        "vvvv ymm",
        combining((a, b, x, half) => joined((low, high) => bytesFrom(low, high, x.selector))(b, a, x, half)),
    ),
    ...byteShift("psrldq", 3, (a, count) => bytesFrom(a, ZEROS, count)),
    ...byteShift("pslldq", 7, (a, count) => bytesFrom(ZEROS, a, 16 - count)),
    ...withVex(
        "movsldup",
        "F3 0F 12 /r",
        "ymm",
        mapping(a => shuffle(4, a, a, index => index & ~1)),
    ),
    ...withVex(
        "movshdup",
        "F3 0F 16 /r",
        "ymm",
        mapping(a => shuffle(4, a, a, index => index | 1)),
    ),
    ...withVex("movddup", "F2 0F 12 /r", "ymm", duplicateDouble),
    define("vpermilps", "VEX 66 0F 3A 04 /r ib selector ymm w0", shuffleFour(4, 0)),
    define(
        "vpermilpd",
        "VEX 66 0F 3A 05 /r ib selector ymm w0",
        mapping((a, x, half) => shuffle(8, a, a, index => pairSelector(x, half, index))),
    ),
    define(
        "vpermilps",
        "VEX 66 0F 38 0C /r vvvv ymm w0",
        combining((a, b) => permute(4, [a], b)),
    ),
    define(
        "vpermilpd",
        "VEX 66 0F 38 0D /r vvvv ymm w0",
        combining((a, b) => permute(8, [a], i64x2.shr(b, 1))),
    ),
    define("vperm2f128", "VEX 66 0F 3A 06 /r ib selector vvvv l1 w0", permuteHalves),
    define("vperm2i128", "VEX 66 0F 3A 46 /r ib selector vvvv l1 w0", permuteHalves),
    define("vpermd", "VEX 66 0F 38 36 /r vvvv l1 w0", permuteDoublewords),
    define("vpermps", "VEX 66 0F 38 16 /r vvvv l1 w0", permuteDoublewords),
    define("vpermq", "VEX 66 0F 3A 00 /r ib selector l1 w1", permuteQuadwords),
    define("vpermpd", "VEX 66 0F 3A 01 /r ib selector l1 w1", permuteQuadwords),

    ...withVex("blendps", "66 0F 3A 0C /r ib selector", "vvvv ymm", blendByImmediate(4)),
    ...withVex("blendpd", "66 0F 3A 0D /r ib selector", "vvvv ymm", blendByImmediate(8)),
    ...withVex("pblendw", "66 0F 3A 0E /r ib selector", "vvvv ymm", blendByImmediate(2)),
    define("vpblendd", "VEX 66 0F 3A 02 /r ib selector vvvv ymm w0", blendByImmediate(4)),
    ...blendForms("pblendvb", "10", "4C", 1),
    ...blendForms("blendvps", "14", "4A", 4),
    ...blendForms("blendvpd", "15", "4B", 8),
];
