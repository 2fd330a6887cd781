/** Encodes an instruction from its definition, with random operands. It shares no code with the decoder. */
import { IMMEDIATES } from "../../../../src/machine/cpu/decoder/encoding";
import type { Definition } from "../../../../src/machine/cpu/instruction";
import { littleEndian, type Random } from "./random";

/** `base` is absent for an absolute address, and "rip" for a relative one. */
export interface Address {
    base?: number | "rip";
    index?: number;
    scale: number;
    displacement: number;
    shortAddress?: boolean;
    gs?: boolean;
}

export interface Choices {
    long: boolean;
    /** The register numbers to choose from. */
    registers: readonly number[];
    address: Address;
    /** How often to add a prefix or bit that makes the instruction invalid. */
    mistakes: number;
    /** Sets or clears VEX.W or REX.W, which is otherwise random. */
    isWide?: boolean | undefined;
}

export interface Assembled {
    bytes: number[];
    /** The operand size. */
    size: number;
    isMemory: boolean;
    reg: number;
    rm: number;
    immediate: bigint;
    /** Where the displacement of 4 bytes and the immediate are in `bytes`. */
    displacementAt: number;
    immediateAt: number;
}

const PREFIXES = [[], [0x66], [0xf3], [0xf2]];
const ESCAPES = [[], [0x0f], [0x0f, 0x38], [0x0f, 0x3a]];

/** Near branches ignore 66 on Intel's CPUs, and not on AMD's. */
const NO_SIZE_PREFIX = /^(j|call|ret|loop|bswap|f|rd[fg]s|wr[fg]s|movsxd)/;

export function assemble(
    random: Random,
    { mnemonic, encoding }: Definition,
    { long, registers, address, mistakes, ...chosen }: Choices,
): Assembled {
    const { vex, prefix, map, opcode, registerInOpcode, modrm, traits } = encoding;
    const isMistaken = (): boolean => random.chance(mistakes);
    const isMemory = !!modrm && !traits.has("reg") && (traits.has("mem") || random.chance(0.5));
    const reg = modrm?.reg ?? random.pick(registers);
    const rm = modrm?.rm ?? random.pick(registers);
    const takesSize = (prefix === undefined && !NO_SIZE_PREFIX.test(mnemonic)) || /cnt$|crc32/.test(mnemonic);
    const isShort = takesSize && random.chance(0.25);
    // AMD's CPUs and Intel's disagree on a missing VEX.W, and on these two with it in 32-bit code
    const mayBeWide = long || (vex && !/^vp(ins|ext)rd/.test(mnemonic));
    const isWide =
        chosen.isWide ?? (traits.has("w0") ? isMistaken() : traits.has("w1") || (mayBeWide && random.chance(0.4)));
    const isSized = isShort || (prefix === 1 && !vex);
    const size = traits.has("byte") ? 1 : isWide && long ? 8 : isSized ? 2 : traits.has("d64") && long ? 8 : 4;

    const { base, index } = address;
    const extension = (number: number | string | undefined): number => (typeof number === "number" ? number >> 3 : 0);
    const rxb =
        modrm?.rm === undefined
            ? (extension(reg) << 2) | (isMemory ? (extension(index) << 1) | extension(base) : extension(rm))
            : 0;
    const bytes: number[] = [];
    if (isMemory && address.gs) bytes.push(0x65);
    if (isMemory && address.shortAddress) bytes.push(0x67);
    // on AMD's CPUs, LOCK makes some other instructions of these
    if ((traits.has("lock") && isMemory && random.chance(0.3)) || (isMistaken() && !/nop|prefetch/.test(mnemonic)))
        bytes.push(0xf0);
    if (/^(movs|stos|lods|cmps|scas)$/.test(mnemonic) && random.chance(0.7))
        bytes.push(random.pick(/cmps|scas/.test(mnemonic) ? [0xf2, 0xf3] : [0xf3]));
    if (vex) {
        const vvvv = traits.has("vvvv") || isMistaken() ? random.pick(registers) : 0;
        // a host with VAES and VPCLMULQDQ has these for 256 bits too
        const isOnly128 = /^v(aes(enc|dec)|pclmul)/.test(mnemonic);
        const isLong = traits.has("ymm") ? random.chance(0.5) : !isOnly128 && traits.has("l1") !== isMistaken();
        const tail = ((~vvvv & 15) << 3) | (Number(isLong) << 2) | prefix!;
        if (map === 1 && !isWide && (rxb & 3) === 0 && random.chance(0.7)) bytes.push(0xc5, ((~rxb & 4) << 5) | tail);
        else bytes.push(0xc4, ((~rxb & 7) << 5) | map, (Number(isWide) << 7) | tail);
    } else {
        if (isShort) bytes.push(0x66);
        bytes.push(...PREFIXES[prefix ?? 0]!);
        const extensions = modrm || registerInOpcode ? rxb : 0;
        if (long && (isWide || extensions || random.chance(0.2))) bytes.push(0x40 | (Number(isWide) << 3) | extensions);
        bytes.push(...ESCAPES[map]!);
    }
    bytes.push(opcode + (registerInOpcode ? rm & 7 : 0));
    if (modrm) bytes.push(...(isMemory ? encodeAddress(reg, address, long) : [0xc0 | ((reg & 7) << 3) | (rm & 7)]));

    const immediateAt = bytes.length;
    const iz = size === 2 ? 2 : 4;
    const count = { "": 0, ib: 1, iw: 2, iz, iv: size, moffs: long ? 8 : 4, "iw,ib": 3, pointer: iz + 2 }[
        IMMEDIATES[encoding.immediate]!
    ];
    const immediate =
        count === 0 ? 0n : traits.has("selector") && random.chance(0.7) ? random.bits(8) : random.integer(8 * count);
    bytes.push(...littleEndian(immediate, count));
    return { bytes, size, isMemory, reg, rm, immediate, displacementAt: immediateAt - 4, immediateAt };
}

function encodeAddress(reg: number, { base, index, scale, displacement }: Address, long: boolean): number[] {
    const modrm = (mod: number, rm: number): number => (mod << 6) | ((reg & 7) << 3) | rm;
    const sib = (low: number): number => (scale << 6) | (((index ?? 4) & 7) << 3) | low;
    const full = littleEndian(BigInt(displacement), 4);
    if (base === "rip" || (base === undefined && index === undefined && !long)) return [modrm(0, 5), ...full];
    if (base === undefined) return [modrm(0, 4), sib(5), ...full];
    const mod = displacement === 0 && (base & 7) !== 5 ? 0 : Math.abs(displacement) < 128 ? 1 : 2;
    const head = index !== undefined || (base & 7) === 4 ? [modrm(mod, 4), sib(base & 7)] : [modrm(mod, base & 7)];
    return [...head, ...full.slice(0, [0, 1, 4][mod])];
}
