/** A case with one instruction, and what of its outcome the manuals define. */
import type { Definition } from "../../../../src/machine/cpu/instruction";
import { assemble, type Address, type Assembled } from "./assemble";
import { ARENA, ARENA_BYTES, DATA, GS_BASE, observe, PAGE, READ_ONLY, XSAVE, type Case, type Outcome } from "./case";
import { fill, littleEndian, randomXsave, type Content, type Random } from "./random";

export interface InstructionCase extends Case {
    definition: Definition;
    assembled: Assembled;
}

/** Their results depend on the computer, or they would disturb the program that runs the cases. system.test.ts has them. */
const NOT_ON_HOST =
    /^(cpuid|rdtscp?|rdrand|rdpmc|xgetbv|sys|int$|int1|iret|retf|jmpf|callf|s[gil]dt|smsw|str$|lar|lsl|ver[rw]|l[defgs]s$|[rw][dr]fsbase|wrgsbase|cli|sti|ins?$|outs?$)/;

export function runsOnHost({ mnemonic, encoding: { map, opcode, traits } }: Definition): boolean {
    const loadsSegment = (mnemonic === "mov" && opcode === 0x8e) || (mnemonic === "pop" && traits.has("interpreted"));
    // a 32-bit push of a selector may write only 16 bits
    const pushesSegment = mnemonic === "push" && (map === 1 || opcode < 0x20);
    // hosts have given some of these hints a meaning, and Linux emulates some privileged instructions
    const isHint = mnemonic === "nop" && opcode !== 0x1f && opcode !== 0x18;
    return !NOT_ON_HOST.test(mnemonic) && !loadsSegment && !pushesSegment && !isHint && !traits.has("privileged");
}

const isX87 = ({ encoding: { map, opcode } }: Definition): boolean => map === 0 && opcode >= 0xd8 && opcode <= 0xdf;
const isFused = ({ mnemonic }: Definition): boolean => /^vfn?m/.test(mnemonic);
const TRANSCENDENTAL = /^(f2xm1|fyl2x|fpatan|fsin|fcos|fptan)/;

function contentFor(random: Random, definition: Definition): Content {
    const { mnemonic, encoding } = definition;
    if (isX87(definition)) {
        if (/^fi/.test(mnemonic)) return "integers";
        return encoding.opcode === 0xdb ? "extended" : encoding.opcode & 4 ? "double" : "single";
    }
    if (/cmp[ei]str|^cmps$|scas/.test(mnemonic)) return "text";
    // VEX.W chooses between them
    if (isFused(definition)) return random.pick(["single", "double"]);
    const type = /cvtt?(\w\w)2/.exec(mnemonic)?.[1] ?? (/^v?p/.test(mnemonic) ? "" : mnemonic.slice(-2));
    if (/^[ps][sd]$/.test(type) && random.chance(0.95)) return type[1] === "s" ? "single" : "double";
    return "integers";
}

/** Mostly well inside the data; sometimes across two of its pages, into the read-only one, or past the end. */
function randomPlace(random: Random): number {
    const place = random.chance(0.85)
        ? DATA + PAGE + random.below(256) - 128
        : random.pick([READ_ONLY, ARENA_BYTES]) - random.below(40) + 4;
    return ARENA + (place & -random.pick([1, 4, 16, 64, 64]));
}

export function instructionCase(random: Random, definition: Definition, long: boolean): InstructionCase {
    const { mnemonic } = definition;
    const registers = Array.from({ length: long ? 16 : 8 }, (_, number) => number);
    const gprs = Array.from({ length: 16 }, () => random.integer(long ? 64 : 32));
    const content = contentFor(random, definition);
    const specials = random.pick([0, 0, 0.1, 0.5]);
    const xsave = randomXsave(random, content, specials, isX87(definition));
    const data = Buffer.alloc(1280);
    fill(random, data, content, specials);

    const pointers = /^(movs|stos|lods|cmps|scas|xlat|v?maskmovdqu|enter|leave)$/.test(mnemonic)
        ? [3, 4, 5, 6, 7]
        : [4];
    for (const register of pointers) gprs[register] = BigInt(randomPlace(random));
    if (pointers.length > 1) gprs[1] = BigInt(random.pick([0, 1, 3, random.below(100), random.below(3000)]));
    if (/div/.test(mnemonic) && random.chance(0.7))
        gprs[2] = random.pick([0n, BigInt.asUintN(long ? 64 : 32, -1n), random.bits(6)]);
    if (/^cmpxchg/.test(mnemonic) && random.chance(0.6)) {
        data.fill(Buffer.from(littleEndian(gprs[0]!, 4)));
        gprs[0] = gprs[2] = data.readBigUInt64LE() & (long ? -1n : 0xffff_ffffn);
    }
    if (/estr/.test(mnemonic))
        for (const register of [0, 2])
            if (random.chance(0.8)) gprs[register] = BigInt.asUintN(long ? 64 : 32, BigInt(random.below(40) - 20));

    // the instruction often crosses into the second page
    const start = PAGE - random.pick([64, random.below(8)]);
    // only Intel's CPUs insist on alignment for SHA
    const target = randomPlace(random) & (mnemonic.startsWith("sha") ? -16 : -1);
    const takesMask = /^x(save|rstor)/.test(mnemonic);
    const address = randomAddress(random, takesMask ? [3, 5, 6] : registers, long);
    const isGather = definition.encoding.traits.has("vsib");
    if (isGather && address.base !== "rip") address.index = random.pick(registers);
    const isWide = isFused(definition) ? content === "double" : undefined;
    const assembled = assemble(random, definition, { long, registers, address, mistakes: 0.02, isWide });
    const { bytes } = assembled;
    if (/^bt/.test(mnemonic) && assembled.isMemory)
        gprs[assembled.reg] = BigInt.asUintN(long ? 64 : 32, BigInt(random.below(600) - 300));
    if (takesMask) [gprs[0], gprs[2]] = [BigInt(random.below(8)), 0n];
    if (/^(bextr|bzhi)$/.test(mnemonic))
        for (const register of registers.filter(number => number !== 4 && random.chance(0.5)))
            gprs[register] = (gprs[register]! & ~0xffffn) | BigInt((random.below(70) << 8) | random.below(70));
    if (isGather && address.index !== undefined) writeIndexes(random, xsave, address.index, definition);
    if (assembled.isMemory)
        aim(
            isGather ? { ...address, index: undefined } : address,
            assembled,
            gprs,
            target,
            ARENA + start + bytes.length,
            long,
        );
    if (definition.encoding.immediate === 5)
        bytes.splice(assembled.immediateAt, 8, ...littleEndian(BigInt(target), long ? 8 : 4));

    const test = {
        definition,
        assembled,
        long,
        gprs,
        rip: BigInt(ARENA + start),
        rflags: (random.word() & (random.chance(0.3) ? 0xcd5 : 0x8d5)) | 0x202,
        xsave,
    };
    const at = target - ARENA - (DATA + PAGE - 256);
    adjustOperands(random, test, data, data.subarray(at >= 0 && at < 400 ? at : 0));
    return {
        ...test,
        memory: [
            { offset: start, bytes: Uint8Array.from(bytes) },
            { offset: DATA + PAGE - 256, bytes: data },
        ],
    };
}

function randomAddress(random: Random, registers: number[], long: boolean): Address {
    const base = random.chance(0.85) ? random.pick(registers) : long && random.chance(0.6) ? "rip" : undefined;
    const index =
        base !== "rip" && random.chance(0.4)
            ? random.pick(registers.filter(number => number !== 4 && number !== base))
            : undefined;
    const displacement = random.pick([0, random.below(255) - 127, random.word() >> 8]);
    return {
        base,
        index,
        scale: random.below(4),
        displacement,
        shortAddress: long && random.chance(0.1),
        gs: long && random.chance(0.1),
    };
}

/** Small ones of either sign, in the lanes of a gather's index register. */
function writeIndexes(random: Random, xsave: Buffer, register: number, { encoding }: Definition): void {
    const width = encoding.opcode & 1 ? 8 : 4;
    for (const half of [XSAVE.xmm, XSAVE.avx])
        for (let offset = 0; offset < 16; offset += width)
            xsave.set(littleEndian(BigInt(random.below(32) - 16), width), half + 16 * register + offset);
}

/** Sets the base register or the displacement, so that the address is `target`. */
function aim(
    address: Address,
    { bytes, displacementAt }: Assembled,
    gprs: bigint[],
    target: number,
    next: number,
    long: boolean,
): void {
    const { base, index, scale, displacement, shortAddress, gs } = address;
    if (index !== undefined && typeof base !== "number") gprs[index]! &= 0xffn;
    const rest = BigInt(target - (gs ? GS_BASE : 0)) - (index === undefined ? 0n : gprs[index]! << BigInt(scale));
    if (typeof base !== "number")
        return void bytes.splice(displacementAt, 4, ...littleEndian(rest - BigInt(base ? next : 0), 4));
    const upper = shortAddress ? (gprs[base]! >> 32n) << 32n : 0n;
    gprs[base] = BigInt.asUintN(long && !shortAddress ? 64 : 32, rest - BigInt(displacement)) | upper;
}

/** Keeps operands within what an instruction is defined for. `operand`: the part of `data` that it addresses. */
function adjustOperands(random: Random, test: Omit<InstructionCase, "memory">, data: Buffer, operand: Buffer): void {
    const {
        definition: { mnemonic },
        assembled,
        xsave,
        gprs,
        long,
    } = test;
    const limitExponent = (highest: number): void => {
        const top = xsave.readUInt16LE(XSAVE.fpu + 8);
        const exponent = top & 0x7fff;
        if (exponent > 16383 + highest && exponent < 0x7fff)
            xsave.writeUInt16LE((top & 0x8000) | (16383 + highest), XSAVE.fpu + 8);
        if (exponent === 0x7fff && highest < 0) xsave[XSAVE.fpu + 7]! |= 0x40;
    };
    if (mnemonic === "f2xm1") limitExponent(-1);
    if (mnemonic === "fyl2xp1") limitExponent(-3);
    if (/^(jmp|call|ret)$/.test(mnemonic)) {
        // CPUs differ in where they report a target that is not canonical
        for (let offset = 0; offset < data.length; offset += 8)
            data.writeBigUInt64LE(BigInt(ARENA + random.below(64)), offset);
        if (long)
            for (let offset = 0; offset < data.length; offset += 8)
                if (gprs[4]! % 8n !== 0n || operand.byteOffset % 8 !== 0) data.fill(0);
        if (!assembled.isMemory && assembled.rm !== 4)
            gprs[assembled.rm] = BigInt(ARENA + random.pick([64, DATA, ARENA_BYTES]));
    }
    // the runner could not go on with single steps or alignment checks, nor a host with a frame of its own making
    if (mnemonic === "popf") for (let offset = 0; offset < data.length; offset++) data[offset]! &= ~0x45;
    if (mnemonic === "fbld")
        for (let offset = 0; offset < data.length; offset++) data[offset] = (random.below(10) << 4) | random.below(10);
    if (/ldmxcsr/.test(mnemonic)) operand.writeUInt32LE(random.below(0x1_0000) | (random.chance(0.1) ? 1 << 24 : 0));
    if (/^(x|fx)rstor/.test(mnemonic)) {
        data.fill(0);
        operand.set(randomXsave(random, "integers", 0, true));
        operand[XSAVE.header] = random.below(8);
    }
    // an instruction that computes in several steps stops at the first unmasked exception, with fewer flags than a host
    if (
        /^(v?(add|sub|mul|div|sqrt|cvt\w+|u?comi)s[sdi]|(add|sub|mul|div|sqrt)p[sd]|vfn?m\w+ss)$/.test(mnemonic) &&
        random.chance(0.1)
    )
        xsave.writeUInt32LE(0x1f80 & ~random.pick([0x80, 0x100, 0x200, 0x400, 0x800, 0x1000]), XSAVE.mxcsr);
}

export const [CF, PF, AF, ZF, SF, OF] = [0x1, 0x4, 0x10, 0x40, 0x80, 0x800];
export const STATUS = CF | PF | AF | ZF | SF | OF;

const UNDEFINED_FLAGS: [RegExp, number][] = [
    [/^(and|or|xor|test)$/, AF],
    [/^i?mul$/, SF | ZF | AF | PF],
    [/^i?div$/, STATUS],
    [/^bt[src]?$/, OF | SF | AF | PF],
    [/^bs[fr]$/, STATUS & ~ZF],
    [/^[tl]zcnt$/, OF | SF | AF | PF],
    [/^(andn|bls(i|r|msk)|bzhi)$/, AF | PF],
    [/^bextr$/, SF | AF | PF],
    [/^da[as]$/, OF],
    [/^aa[as]$/, OF | SF | ZF | PF],
    [/^aa[md]$/, OF | AF | CF],
];

export const undefinedFlags = (mnemonic: string): number =>
    UNDEFINED_FLAGS.find(([pattern]) => pattern.test(mnemonic))?.[1] ?? 0;

export const SHIFT = /^(ro[lr]|rc[lr]|sh[lr]d?|sar)$/;

function shiftCount({ definition: { encoding }, assembled, gprs }: InstructionCase): number {
    const count = encoding.immediate ? assembled.immediate : (encoding.opcode & ~1) === 0xd0 ? 1n : gprs[1]!;
    return Number(count & (assembled.size === 8 ? 63n : 31n));
}

export const DENORMAL = 2;
const MXCSR_ROUNDING = 0x6000;
const [C0, C1, C2, C3] = [0x100, 0x200, 0x400, 0x4000];

/** Returns what must be the same in both outcomes. */
export function definedParts(
    test: InstructionCase,
    host: Outcome,
    ours: Outcome,
): [Map<string, bigint>, Map<string, bigint>] {
    const { mnemonic } = test.definition;
    const pair: [Map<string, bigint>, Map<string, bigint>] = [observe(test, host), observe(test, ours)];
    const ignoreBits = (name: string, bits: number | bigint): void =>
        pair.forEach(seen => seen.has(name) && seen.set(name, seen.get(name)! & ~BigInt(bits)));
    const ignore = (pattern: RegExp): void =>
        pair.forEach(seen => [...seen.keys()].filter(name => pattern.test(name)).forEach(name => seen.delete(name)));
    /** Lanes may differ by `units` in their last place. */
    const tolerate = (pattern: RegExp, laneBits: number, units: bigint): void => {
        for (const [name, expected] of pair[0]) {
            const actual = pair[1].get(name);
            if (!pattern.test(name) || actual === undefined) continue;
            const distances = [0, 1, 2, 3].map(lane =>
                [expected, actual]
                    .map(value => ordinal(BigInt.asUintN(laneBits, value >> BigInt(lane * laneBits)), laneBits))
                    .reduce((a, b) => a - b),
            );
            if (distances.every(distance => distance <= units && distance >= -units)) pair[1].set(name, expected);
        }
    };

    ignoreBits("rflags", undefinedFlags(mnemonic));
    const has = (outcome: Outcome, offset: number, bits: number): boolean =>
        (outcome.xsave.readUInt16LE(offset) & bits) !== 0;
    // the fast paths, which round to nearest, do not look for denormal operands
    if (!has(ours, XSAVE.mxcsr, DENORMAL | MXCSR_ROUNDING)) ignoreBits("mxcsr", DENORMAL);
    if (SHIFT.test(mnemonic)) {
        const [count, bits] = [shiftCount(test), 8 * test.assembled.size];
        if (count > 1) ignoreBits("rflags", OF);
        if (count > 0 && mnemonic[0] === "s") ignoreBits("rflags", count >= bits && mnemonic !== "sar" ? AF | CF : AF);
        if (count > bits && mnemonic.endsWith("d")) ignore(/^r|^\[/);
    }
    if (isX87(test.definition)) {
        if (!/^f(i?u?comp*|tst|xam|prem1?|ninit|nsave|ldenv|rstor)$/.test(mnemonic))
            ignoreBits("fpuStatus", C0 | C3 | (/^f(sin|cos|ptan)/.test(mnemonic) ? 0 : C2));
        if (/^f(free|nop|n?clex|ldcw|nst)/.test(mnemonic)) ignoreBits("fpuStatus", C1);
        // a denormal from memory is flagged even where a NaN or a zero divisor takes precedence
        if (
            test.assembled.isMemory &&
            !has(host, XSAVE.status, DENORMAL) &&
            /^f(add|sub|mul|div|com|ld$)/.test(mnemonic)
        )
            ignoreBits("fpuStatus", DENORMAL);
        // a host's partial remainder is its own choice
        if (/^fprem/.test(mnemonic) && pair[0].get("fpuStatus")! & BigInt(C2)) ignore(/^st0|fpuStatus/);
    }
    if (TRANSCENDENTAL.test(mnemonic)) {
        // accurate to about a unit, so whether it was rounded, and which way, may differ too
        ignoreBits("fpuStatus", C1 | 0x32);
        tolerate(/^st[01]/, 80, 2n);
    }
    if (/rcp|rsqrt/.test(mnemonic)) tolerate(/^(xmm|upper)/, 32, 1n << 13n);
    // which of several NaNs a dot product yields is not defined
    if (/dpp/.test(mnemonic) && hasNaN(host.xsave, mnemonic.endsWith("s") ? 4 : 8)) ignore(/^(xmm|upper)/);
    if (/save$|stenv/.test(mnemonic)) ignoreHostDetails(test, pair);
    // a host that works in steps may have done some when one faults
    if (host.vector === 14) {
        if (/^(enter|pusha|f[nx]save|xsave|fnstenv|v?p?maskmov)/.test(mnemonic)) ignore(/^\[|faultPage/);
        if (/gather/.test(mnemonic)) ignore(/^(xmm|upper)/);
        if (/^(popa|f?x?rstor|fldenv)/.test(mnemonic)) ignore(/^(?!vector|rip|\[)/);
        if (mnemonic === "maskmovdqu" && test.definition.encoding.traits.has("mmx")) ignore(/^(fpu|st)/);
        if (/^(cmps|scas)$/.test(mnemonic)) ignoreBits("rflags", STATUS);
    }
    return pair;
}

/** The place of a float among its neighbours. */
const ordinal = (value: bigint, bits: number): bigint =>
    bits === 80 ? ((value >> 64n) << 63n) | BigInt.asUintN(63, value) : value;

function hasNaN(xsave: Buffer, width: number): boolean {
    const lanes = new Uint8Array([...xsave.subarray(XSAVE.xmm, XSAVE.xmm + 256), ...xsave.subarray(XSAVE.avx)]).buffer;
    return [...(width === 4 ? new Float32Array(lanes) : new Float64Array(lanes))].some(Number.isNaN);
}

/** A host's MXCSR_MASK has more bits, and it marks as present only the parts that it has used. */
function ignoreHostDetails(test: InstructionCase, pair: Map<string, bigint>[]): void {
    for (const [name, word] of pair[0]!) {
        if (name[0] !== "[") continue;
        const isMask =
            word >> 32n === 0x2_ffffn && BigInt.asUintN(32, word) === BigInt(test.xsave.readUInt32LE(XSAVE.mxcsr));
        if (isMask) pair[0]!.set(name, word & ~(2n << 48n));
    }
}
