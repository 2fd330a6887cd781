/** PCLMULQDQ: the product of two polynomials over GF(2), for GCM and CRCs. */
import type { Definition } from "../../instruction";
import { statePart } from "../../state-area";
import { pureHelper } from "../../wasm/linker";
import { extract, i64x2, or, replace, shuffle, xor, ZEROS } from "../../wasm/simd";
import { cell, pin } from "../../wasm/statements";
import { I32, I64, V128, type Value } from "../../wasm/value";
import { combining, withVex } from "./operands";

const { allocate } = statePart("carryless");

/** The first factor's product with each value of four bits. The first entry stays zero. */
const MULTIPLES = allocate(16 * 16);

const shiftBytes = (a: Value, count: number): Value => shuffle(1, ZEROS, a, index => 16 - count + index);
const shiftBits = (a: Value, count: number): Value => or(i64x2.shl(a, count), i64x2.shr(shiftBytes(a, 8), 64 - count));

const multiply = pureHelper("carrylessProduct", [I64, I64], V128, (a, b) => {
    const multiples = [ZEROS, pin(replace(8, ZEROS, 0, a))];
    for (let bit = 1; bit < 4; bit++) {
        const shifted = pin(shiftBits(multiples[1]!, bit));
        multiples.push(shifted, ...multiples.slice(1).map(lower => pin(xor(shifted, lower))));
    }
    for (let digit = 1; digit < 16; digit++) cell(16, MULTIPLES + 16 * digit).set(multiples[digit]!);

    // a shift by whole bytes is one instruction, so the bytes' low and high digits are summed apart
    const [low, high] = [0, 4].map(start => {
        const terms = Array.from({ length: 8 }, (_, byte): Value => {
            const offset = b
                .rotr((8 * byte + start - 4) & 63)
                .to(I32)
                .and(0xf0);
            return cell(16, offset, MULTIPLES);
        });
        return pin(terms.reduceRight((sum, term) => xor(shiftBytes(sum, 1), term)));
    });
    return xor(low!, shiftBits(high!, 4));
});

export const carrylessMultiplication: Definition[] = withVex(
    "pclmulqdq",
    "66 0F 3A 44 /r ib selector",
    "vvvv",
    combining((a, b, { selector }) => multiply(extract(8, a, selector & 1), extract(8, b, (selector >> 4) & 1))),
);
