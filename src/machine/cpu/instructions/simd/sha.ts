/** The SHA extensions, with the functions of FIPS 180-4. An engine hashes every layer that it pulls or builds. */
import { define, type Definition, type Instruction } from "../../instruction";
import { extract, replace, ZEROS } from "../../wasm/simd";
import { pin } from "../../wasm/statements";
import { i32, type Value } from "../../wasm/value";
import { combining, xmm } from "./operands";

/** From the lowest lane to the highest. */
type Words = [Value, Value, Value, Value];

const wordsOf = (vector: Value): Words => [0, 1, 2, 3].map(index => pin(extract(4, vector, index))) as Words;

const onWords = (
    mnemonic: string,
    encoding: string,
    compute: (a: Words, b: Words, x: Instruction) => Value[],
): Definition =>
    define(
        mnemonic,
        encoding,
        combining((a, b, x) =>
            compute(wordsOf(a), wordsOf(b), x).reduce((all, word, index) => replace(4, all, index, word), ZEROS),
        ),
    );

const choose = (x: Value, y: Value, z: Value): Value => y.xor(z).and(x).xor(z);
const parity = (x: Value, y: Value, z: Value): Value => x.xor(y).xor(z);
const majority = (x: Value, y: Value, z: Value): Value => x.and(y).or(x.or(y).and(z));
const sigma0 = (x: Value): Value => parity(x.rotr(7), x.rotr(18), x.shr(3));
const sigma1 = (x: Value): Value => parity(x.rotr(17), x.rotr(19), x.shr(10));

const SHA1_ROUNDS = [
    [choose, 0x5a827999],
    [parity, 0x6ed9eba1],
    [majority, 0x8f1bbcdc],
    [parity, 0xca62c1d6],
] as const;

function sha1Rounds([d, c, b, a]: Words, message: Words, { selector }: Instruction): Value[] {
    const [mix, constant] = SHA1_ROUNDS[selector & 3]!;
    // the first word has E added already
    let e = i32(0);
    for (const word of message.toReversed())
        [a, b, c, d, e] = [pin(mix(b, c, d).add(a.rotl(5)).add(word).add(e).add(constant)), a, pin(b.rotl(30)), c, d];
    return [d, c, b, a];
}

function sha1Schedule(a: Words, b: Words): Value[] {
    const first = pin(a[3].xor(b[2]).rotl(1));
    return [a[0].xor(first).rotl(1), a[1].xor(b[0]).rotl(1), a[2].xor(b[1]).rotl(1), first];
}

function sha256Rounds([h, g, d, c]: Words, [f, e, b, a]: Words): Value[] {
    for (const offset of [0, 4]) {
        const sum = pin(
            h
                .add(parity(e.rotr(6), e.rotr(11), e.rotr(25)))
                .add(choose(e, f, g))
                .add(xmm(i32(0), 4, offset)),
        );
        const next = sum.add(parity(a.rotr(2), a.rotr(13), a.rotr(22))).add(majority(a, b, c));
        [a, b, c, d, e, f, g, h] = [pin(next), a, b, c, pin(d.add(sum)), e, f, g];
    }
    return [f, e, b, a];
}

function sha256Schedule(a: Words, b: Words): Value[] {
    const [first, second] = [pin(a[0].add(sigma1(b[2]))), pin(a[1].add(sigma1(b[3])))];
    return [first, second, a[2].add(sigma1(first)), a[3].add(sigma1(second))];
}

export const sha: Definition[] = [
    onWords("sha1rnds4", "NP 0F 3A CC /r ib selector", sha1Rounds),
    onWords("sha1nexte", "NP 0F 38 C8 /r", (a, b) => b.with(3, b[3].add(a[3].rotl(30)))),
    onWords("sha1msg1", "NP 0F 38 C9 /r", (a, b) => [b[2], b[3], a[0], a[1]].map((word, index) => word.xor(a[index]!))),
    onWords("sha1msg2", "NP 0F 38 CA /r", sha1Schedule),
    onWords("sha256rnds2", "NP 0F 38 CB /r", sha256Rounds),
    onWords("sha256msg1", "NP 0F 38 CC /r", (a, b) =>
        [a[1], a[2], a[3], b[0]].map((word, index) => sigma0(word).add(a[index]!)),
    ),
    onWords("sha256msg2", "NP 0F 38 CD /r", sha256Schedule),
];
