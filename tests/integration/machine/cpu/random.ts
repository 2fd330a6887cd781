/** Seeded operands that favour the edges of each type. */
import { XSAVE } from "./case";

/** How many times the usual number of cases to run. */
export const SEEDS = Number(process.env.DRYDOCK_SEEDS ?? 1);

export class Random {
    constructor(private state: number) {}

    /** SplitMix32 */
    word(): number {
        let value = (this.state = (this.state + 0x9e3779b9) | 0);
        value = Math.imul(value ^ (value >>> 16), 0x21f0aaad);
        value = Math.imul(value ^ (value >>> 15), 0x735a2d97);
        return (value ^ (value >>> 15)) >>> 0;
    }

    below(limit: number): number {
        return this.word() % limit;
    }

    chance(probability: number): boolean {
        return this.word() < probability * 2 ** 32;
    }

    pick<Item>(items: readonly Item[]): Item {
        return items[this.below(items.length)]!;
    }

    bytes(count: number): number[] {
        return Array.from({ length: count }, () => this.below(256));
    }

    bits(count: number): bigint {
        return BigInt.asUintN(count, (BigInt(this.word()) << 32n) | BigInt(this.word()));
    }

    integer(bits = 64): bigint {
        const kind = this.below(6);
        if (kind < 2) return this.bits(bits);
        if (kind === 2) return this.bits(1 + this.below(bits));
        const edge = kind === 3 ? 0n : 1n << BigInt(this.pick([7, 8, 15, 16, 31, 32, 63, this.below(bits)]));
        return BigInt.asUintN(bits, (this.chance(0.3) ? -edge : edge) + BigInt(this.below(kind === 3 ? 20 : 3) - 1));
    }

    /** `specials`: the share of NaNs, infinities, denormals and extremes. */
    float(bytes: 4 | 8 | 10, specials: number): bigint {
        const [exponentBits, fractionBits] = bytes === 4 ? [8, 23] : bytes === 8 ? [11, 52] : [15, 63];
        const highest = 2 ** exponentBits - 1;
        const bias = highest >> 1;
        const extreme = this.pick([
            0,
            0,
            1,
            2,
            highest,
            highest,
            highest - 1,
            this.below(highest),
            bias + 127,
            bias - 126,
            bias >> 1,
        ]);
        const usual =
            bias + this.pick([0, -1, this.below(8), this.below(70) - 35, this.pick([14, 15, 30, 31, 52, 62, 63])]);
        const zeros = BigInt(this.below(fractionBits));
        let fraction = this.pick([
            0n,
            -1n,
            this.bits(64),
            this.bits(64),
            this.bits(64) << zeros,
            this.bits(3) << BigInt(fractionBits - 3),
            this.bits(2),
        ]);
        let exponent = this.chance(specials) ? extreme : usual;
        if (this.chance(0.06)) [exponent, fraction] = [0, 0n];
        fraction = BigInt.asUintN(fractionBits, fraction);
        if (bytes === 10 && (exponent !== 0) !== this.chance(specials / 20)) fraction |= 1n << 63n;
        return (BigInt(this.below(2) * (highest + 1) + exponent) << BigInt(8 * bytes - 1 - exponentBits)) | fraction;
    }
}

export const littleEndian = (value: bigint, bytes: number): number[] =>
    Array.from({ length: bytes }, (_, index) => Number((value >> BigInt(8 * index)) & 255n));

export type Content = "integers" | "text" | "single" | "double" | "extended";

/** Fills `buffer` with one kind of lane. */
export function fill(random: Random, buffer: Uint8Array, content: Content, specials: number): void {
    const width = {
        integers: random.pick([1, 2, 4, 8]),
        text: random.pick([1, 2]),
        single: 4,
        double: 8,
        extended: 16,
    }[content];
    const lane = (): bigint => {
        if (content === "text") return random.chance(0.04) ? 0n : random.pick([0x61n, 0x61n, 0x62n, 0x7an, 0xe4e4n]);
        return content === "integers"
            ? random.integer(8 * width)
            : random.float(width === 16 ? 10 : (width as 4 | 8), specials);
    };
    // few different values, so that operands are often equal
    const pool = Array.from({ length: content === "text" ? 32 : 12 }, () => littleEndian(lane(), width));
    for (let offset = 0; offset < buffer.length; offset += width) buffer.set(random.pick(pool), offset);
}

export function randomXsave(random: Random, content: Content, specials: number, isX87: boolean): Buffer {
    const xsave = Buffer.alloc(XSAVE.bytes);
    const top = random.below(8);
    const depth = random.chance(0.05) ? random.below(9) : 7;
    const valid = (2 ** depth - 1) << top;
    xsave.writeUInt16LE(
        random.chance(0.5) ? 0x37f : 0x7f | (random.pick([0, 2, 3]) << 8) | (random.below(4) << 10),
        XSAVE.control,
    );
    xsave.writeUInt16LE(top << 11, XSAVE.status);
    xsave[XSAVE.tags] = valid | (valid >> 8);
    const unusual = 0x1f80 | (random.below(8) << 13) | (random.below(2) << 6) | (random.below(2) << 5);
    xsave.writeUInt32LE(random.pick([0x1fa0, 0x1fa0, 0x1f80, 0x1f80, unusual, unusual]), XSAVE.mxcsr);
    fill(random, xsave.subarray(XSAVE.fpu, XSAVE.xmm), isX87 ? "extended" : content, specials);
    for (let offset = XSAVE.fpu; offset < XSAVE.xmm; offset += 16) xsave.fill(0, offset + 10, offset + 16);
    fill(random, xsave.subarray(XSAVE.xmm, XSAVE.xmm + 256), content, specials);
    fill(random, xsave.subarray(XSAVE.avx), content, specials);
    return xsave;
}
