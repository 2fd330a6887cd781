/** The steps of a random program: an instruction or a few, with what they do to the flags. */
import type { Definition } from "../../../../src/machine/cpu/instruction";
import { DEFINITIONS } from "../../../../src/machine/cpu/instructions/all";
import { assemble } from "./assemble";
import { PAGE } from "./case";
import { littleEndian, Random } from "./random";
import { AF, CF, OF, PF, SF, SHIFT, STATUS, undefinedFlags, ZF } from "./single-instruction";

/** Registers that steps preserve: one points to where two pages of data meet, and one counts down in loops. */
export const [BASE, FUEL] = [5, 3];

/** With their weights. */
export const STEP_KINDS = [
    ["plain", 12],
    ["arithmetic", 20],
    ["partial", 16],
    ["conditional", 12],
    ["vector", 4],
    ["string", 4],
    ["stack", 4],
    ["branch", 14],
    ["loop", 7],
    ["call", 4],
    ["constant", 4],
    ["overwrite", 3],
    ["fault", 1],
] as const;

export interface Step {
    kind: (typeof STEP_KINDS)[number][0];
    seed: number;
    /** Chooses where it jumps to, or what it overwrites. */
    target: number;
}

export interface StepCode {
    bytes: number[];
    target: number;
    reads?: number;
    /** The flags that it always sets, and those that it may leave undefined. */
    defines?: number;
    undefines?: number;
    jumps?: "forward" | "backward" | "call";
    /** Where `bytes` has four bytes for the distance to the target, or for its address. */
    distanceAt?: number;
    targetAt?: number;
    /** Where it has four bytes that others may overwrite, and where it needs the address of such bytes. */
    changeableAt?: number;
    addressAt?: number;
}

type Code = Omit<StepCode, "target">;

const HOLE = [0, 0, 0, 0];
const REX_W = 0x48;
const CONDITION_FLAGS = [OF, CF, ZF, CF | ZF, SF, PF, SF | OF, ZF | SF | OF];

const DEFINED_FLAGS: [RegExp, number][] = [
    [
        /^(ad[cd]|sub|sbb|and|x?or|cmp|test|neg|i?mul|xadd|cmpxchg|popcnt|[tl]zcnt|bs[fr]|andn|bls\w+|bextr|bzhi|v?(ucomisd|ptest))$/,
        STATUS,
    ],
    [/^(inc|dec)$/, STATUS & ~CF],
    [/^(bt[src]?|clc|stc|cmc)$/, CF],
    [/^sahf$/, STATUS & ~OF],
];

const READ_FLAGS: [RegExp, number][] = [
    [/^(adc|sbb|rc[lr]|cmc)$/, CF],
    [/^lahf$/, STATUS & ~OF],
];

const flagsIn = (table: [RegExp, number][], mnemonic: string): number =>
    table.find(([pattern]) => pattern.test(mnemonic))?.[1] ?? 0;

/** Segment and system registers have no place here, and neither has an absolute address. */
const isOrdinary = ({ encoding: { map, opcode, traits } }: Definition): boolean =>
    !traits.has("privileged") &&
    !traits.has("mmx") &&
    !(map === 0 && [0x8c, 0x8e, 0xa0, 0xa1, 0xa2, 0xa3].includes(opcode));

/** Any instruction whose mnemonic matches. `reach`: how far from BASE its memory operand lies. */
function oneOf(pattern: RegExp, reach?: (random: Random) => number): (random: Random, long: boolean) => Code {
    const definitions = DEFINITIONS.filter(definition => pattern.test(definition.mnemonic) && isOrdinary(definition));
    const mnemonics = [...new Set(definitions.map(({ mnemonic }) => mnemonic))];
    return function generate(random, long) {
        const mnemonic = random.pick(mnemonics);
        const definition = random.pick(definitions.filter(one => one.mnemonic === mnemonic));
        const { opcode, immediate, traits } = definition.encoding;
        const address = { base: BASE, scale: 0, displacement: reach?.(random) ?? random.below(24) - 16 };
        // as a byte, 6 is DH or SIL
        const registers = long ? [0, 1, 2, 6, 8, 9] : [0, 1, 2, 6];
        const made = assemble(random, definition, { long, registers, address, mistakes: 0 });
        const isUndefined = /^sh[lr]d$/.test(mnemonic) && made.size === 2;
        const isWild = /^bt/.test(mnemonic) && made.isMemory && !immediate;
        if (traits.has(long ? "i64" : "o64") || isUndefined || isWild) return generate(random, long);

        const isConditional = /^(cmov|set)/.test(mnemonic);
        const reads = isConditional ? CONDITION_FLAGS[(opcode & 15) >> 1] : flagsIn(READ_FLAGS, mnemonic);
        const code = {
            bytes: made.bytes,
            reads,
            defines: flagsIn(DEFINED_FLAGS, mnemonic),
            undefines: undefinedFlags(mnemonic),
        };
        if (!SHIFT.test(mnemonic)) return code;
        const isByOne = (opcode & ~1) === 0xd0;
        const isShift = mnemonic[0] === "s";
        const changes = isByOne || (immediate && made.immediate & 31n) ? (isShift ? STATUS : CF | OF) : 0;
        const beyondWidth = isShift && !isByOne && made.size < 4 ? CF : 0;
        return { ...code, defines: changes, undefines: (isShift ? AF : 0) | (isByOne ? 0 : OF) | beyondWidth };
    };
}

/** LEA of BASE plus a displacement. */
const point = (register: number, displacement: number): number[] => [0x8d, 0x45 | (register << 3), displacement & 255];

function string(random: Random, long: boolean): Code {
    const opcode = random.pick([0xa4, 0xa6, 0xa6, 0xaa, 0xac, 0xae]) + random.below(2);
    const compares = [0xa6, 0xae].includes(opcode & ~1);
    const repeat = random.chance(0.8) ? [compares ? random.pick([0xf2, 0xf3]) : 0xf3] : [];
    const size = random.pick([[], [0x66], long ? [REX_W] : []]);
    const instruction = [...repeat, ...size, opcode];
    // MOVZX ECX, CL gives a count that differs from one run to the next
    const count = random.chance(0.3) ? [0x0f, 0xb6, 0xc9] : [0xb9, random.pick([0, 1, random.below(20)]), 0, 0, 0];
    const pointers = [6, 7].flatMap(register => point(register, random.below(48) - 32));
    return { bytes: [...pointers, ...count, ...(random.chance(0.2) ? [0xfd, ...instruction, 0xfc] : instruction)] };
}

function stack(random: Random): Code {
    const pop = 0x58 + random.pick([0, 1, 2, 6]);
    if (random.chance(0.4)) return { bytes: [0x9c, pop], reads: STATUS };
    if (random.chance(0.5)) return { bytes: [0x50 + random.pick([0, 1, 2]), 0x8f, 0x45, 0xfe] };
    return { bytes: [0x68, ...littleEndian(BigInt(random.word() & STATUS), 4), 0x9d], defines: STATUS };
}

function branch(random: Random): Code {
    if (random.chance(0.1)) return { bytes: [0xe9, ...HOLE], jumps: "forward", distanceAt: 1 };
    // MOV EDI and JMP through it
    if (random.chance(0.1)) return { bytes: [0xbf, ...HOLE, 0xff, 0xe7], jumps: "forward", targetAt: 1 };
    const code = random.below(16);
    return { bytes: [0x0f, 0x80 + code, ...HOLE], jumps: "forward", distanceAt: 2, reads: CONDITION_FLAGS[code >> 1] };
}

function loop(random: Random): Code {
    const exchange = [0x87, 0xc8 | FUEL];
    // takes fuel by LEA and tests it by JECXZ, so that the flags live on
    const jump = [...exchange, 0xe3, 10, 0x8d, 0x49, 0xff, ...exchange, 0xe9, ...HOLE, ...exchange];
    if (random.chance(0.5)) return { bytes: jump, jumps: "backward", distanceAt: 10 };
    const code = random.below(16);
    const reads = CONDITION_FLAGS[code >> 1];
    return { bytes: [0x70 + code, jump.length, ...jump], jumps: "backward", distanceAt: 12, reads };
}

/** ADD, XOR or MOV of four bytes that other steps overwrite. */
function constant(random: Random): Code {
    const opcode = random.pick([0x05, 0x35, 0xba]);
    const flags = opcode === 0xba ? {} : { defines: STATUS, undefines: opcode === 0x35 ? AF : 0 };
    return { bytes: [opcode, ...random.bytes(4)], changeableAt: 1, ...flags };
}

function overwrite(random: Random): Code {
    const stores = [
        [0x88, 0x07],
        [0x89, 0x0f],
        [0x89, 0x07 | (FUEL << 3)],
        [0xf7, 0x17],
        [0x66, 0x0f, 0x7e, 0x07],
        [0xb9, 3, 0, 0, 0, 0xf3, 0xaa],
        [...point(6, -2), 0xb9, 4, 0, 0, 0, 0xf3, 0xa4],
    ];
    // MOV EDI, and a store through it
    return { bytes: [0xbf, ...HOLE, ...random.pick(stores)], addressAt: 1 };
}

const faulting = oneOf(
    /^(mov|adc|inc|rcl|shr|xadd|cmpxchg|i?div|movaps|seto|bts)$/,
    random => random.pick([PAGE, 2 * PAGE]) - random.below(4),
);

/** It faults only when the fuel has run low, by which time it has been translated. */
function fault(random: Random, long: boolean): Code {
    const code = faulting(random, long);
    if (random.chance(0.2)) return code;
    // the base is moved a page down unless the fuel is zero, by instructions that leave the flags alone
    const exchange = [0x87, 0xc8 | FUEL];
    const lowered = [0x8d, 0xad, ...littleEndian(BigInt(-PAGE - 64), 4)];
    const before = [0x55, ...exchange, 0xe3, lowered.length, ...lowered, ...exchange];
    return { ...code, bytes: [...before, ...code.bytes, 0x5d] };
}

const GENERATORS: Record<Step["kind"], (random: Random, long: boolean) => Code> = {
    plain: oneOf(/^(mov|mov[sz]x|movbe|lea|xchg|not|cwde|cdq|crc32|(sh[lr]|sar|ror|mul)x|pdep|pext)$/),
    arithmetic: oneOf(
        /^(add|sub|and|x?or|cmp|test|neg|i?mul|xadd|cmpxchg|popcnt|[tl]zcnt|bs[fr]|andn|bls\w+|bextr|bzhi)$/,
    ),
    partial: oneOf(/^(inc|dec|ro[lr]|rc[lr]|sh[lr]d?|sar|bt[src]?|adc|sbb|clc|stc|cmc|[ls]ahf)$/),
    conditional: oneOf(/^(cmov|set)/),
    vector: oneOf(
        /^(v?movdqu|v?movd|vpaddd|vpxor|vptest|pmovmskb|v?(add|mul|ucomi|cvtsi2)sd|cvttsd2si|vmaskmovps|vpbroadcastb|vpermq|vfmadd231[ps]s|vaesenc|vpclmulqdq)$/,
    ),
    string,
    stack,
    branch,
    loop,
    call: () => ({ bytes: [0xe8, ...HOLE], jumps: "call", distanceAt: 1 }),
    constant,
    overwrite,
    fault,
};

export const stepCode = ({ kind, seed, target }: Step, long: boolean): StepCode => ({
    ...GENERATORS[kind](new Random(seed), long),
    target,
});
