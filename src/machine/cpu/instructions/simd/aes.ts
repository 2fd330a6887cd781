/** AES-NI, with the steps of FIPS 197. Unlike hardware it looks bytes up in tables, so its time depends on the data. */
import type { Definition, Instruction, Semantics } from "../../instruction";
import { AES_TABLE_BYTES, AES_TABLES } from "../../layout";
import { pureHelper } from "../../wasm/linker";
import { extract, replace, shuffle, vector, xor, ZEROS, type Unary } from "../../wasm/simd";
import { cell, pin } from "../../wasm/statements";
import { V128, type Value } from "../../wasm/value";
import { combining, mapping, withVex } from "./operands";

/** In GF(2⁸). */
function multiply(a: number, b: number): number {
    let product = 0;
    for (; b > 0; b >>= 1, a = (a << 1) ^ (a & 0x80 ? 0x11b : 0)) if (b & 1) product ^= a;
    return product;
}

function substitutions(): number[] {
    // 3 generates the field, so the inverse of each power is the power at the other end
    const powers = [1];
    while (powers.length < 256) powers.push(multiply(powers.at(-1)!, 3));
    return Array.from({ length: 256 }, (_, byte) => {
        const inverse = byte && powers[255 - powers.indexOf(byte)]!;
        return [4, 5, 6, 7].reduce((sum, shift) => sum ^ ((inverse * 0x101) >> shift), inverse ^ 0x63) & 0xff;
    });
}

const S_BOX = substitutions();
const INVERSE_S_BOX = S_BOX.map((_, byte) => S_BOX.indexOf(byte));

/** A round without its key. `shift`: by how many columns each further row moves. `mix`: the matrix's first column. */
const ROUNDS = [
    { box: S_BOX, shift: 1, mix: [2, 1, 1, 3] },
    { box: S_BOX, shift: 1, mix: [1, 0, 0, 0] },
    { box: INVERSE_S_BOX, shift: -1, mix: [14, 9, 13, 11] },
    { box: INVERSE_S_BOX, shift: -1, mix: [1, 0, 0, 0] },
];

/** Each entry has what a byte of the first row adds to its column, twice. Read from further on, it serves the other rows. */
export function writeAesTables(memory: Uint8Array): void {
    ROUNDS.forEach(({ box, mix }, number) => {
        const entries = box.flatMap(byte => [...mix, ...mix].map(factor => multiply(byte, factor)));
        memory.set(entries, AES_TABLES + number * AES_TABLE_BYTES);
    });
}

const [encrypt, encryptLast, decrypt, decryptLast] = ROUNDS.map(({ shift }, number) =>
    pureHelper("aesRound", [V128], V128, state => {
        const columns = [0, 1, 2, 3].map(index => pin(extract(4, state, index)));
        const term = (column: number, row: number): Value => {
            const byte = columns[(column + shift * row) & 3]!.shr(8 * row).low(1);
            return cell(4, byte.shl(3), AES_TABLES + number * AES_TABLE_BYTES + (-row & 3));
        };
        const mixed = (column: number): Value =>
            term(column, 0)
                .xor(term(column, 1))
                .xor(term(column, 2).xor(term(column, 3)));
        return columns.reduce((all, _, index) => replace(4, all, index, mixed(index)), ZEROS);
    }),
) as Unary[] as [Unary, Unary, Unary, Unary];

const round = (steps: Unary): Semantics => combining((state, key) => xor(steps(state), key));

function assistKeyExpansion(key: Value, { selector }: Instruction): Value {
    // a last round only substitutes the bytes of a state whose columns are all alike
    const [second, fourth] = [1, 3].map(word => encryptLast(shuffle(4, key, key, () => word)));
    const words = shuffle(1, second!, fourth!, index => (index & 8) * 2 + ((index + (index & 4 ? 1 : 0)) & 3));
    return xor(
        words,
        vector(4, index => (index & 1) * selector),
    );
}

export const aes: Definition[] = [
    ...withVex("aesenc", "66 0F 38 DC /r", "vvvv", round(encrypt)),
    ...withVex("aesenclast", "66 0F 38 DD /r", "vvvv", round(encryptLast)),
    ...withVex("aesdec", "66 0F 38 DE /r", "vvvv", round(decrypt)),
    ...withVex("aesdeclast", "66 0F 38 DF /r", "vvvv", round(decryptLast)),
    // all but the inverse of MixColumns cancels out
    ...withVex(
        "aesimc",
        "66 0F 38 DB /r",
        "",
        mapping(key => decrypt(encryptLast(key))),
    ),
    ...withVex("aeskeygenassist", "66 0F 3A DF /r ib selector", "", mapping(assistKeyExpansion)),
];
