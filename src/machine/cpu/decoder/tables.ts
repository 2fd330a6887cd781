/** The decoder's tables, which are made from the instructions' encodings. */
import { DECODER_TABLES, DECODER_TABLES_BYTES } from "../layout";
import { Gpr } from "../state";
import { IMMEDIATES, type Encoding } from "./encoding";
import { DEFINITION_LIMIT, Form, UNKNOWN } from "./record";

/** The decoder collects the prefixes in a word. Above these bits it has the low bits of a form. */
export const enum Prefix {
    B = 1 << 0,
    X = 1 << 1,
    R = 1 << 2,
    Rex = 1 << 3,
}
export const [SEGMENT_SHIFT, FORM_SHIFT] = [4, 6];

/** Bits of an opcode's entry. The low 16 are the number of its definition, or of its group. */
export const enum Entry {
    ModRm = 1 << 16,
    Group = 1 << 17,
    /** With VEX.L it is invalid, or belongs to a later extension such as VAES. */
    Only128 = 1 << 18,
    AnyMod = 1 << 19,
    Selector = 1 << 20,
    Interpreted = 1 << 21,
}
export const IMMEDIATE_SHIFT = 22;

/** The entries of a group: 8 by ModRM.reg for memory, then 64 by reg and rm for registers. */
export const GROUP_ENTRIES = 72;
/** Added to a map's number for VEX. */
export const VEX_MAPS = 4;

// Each table has words. Those that are indexed first by a 1 for 64-bit mode are marked.
/** By mode and byte: the prefix bits to set, and in the upper half those to keep. Zero for any other byte. */
export const PREFIX_TABLE = DECODER_TABLES;
/** By mode, kind of immediate and a form's low three bits: the immediate's size. */
export const IMMEDIATE_TABLE = PREFIX_TABLE + 4 * 2 * 256;
/** By ModRM.rm: base, and index in the second byte, of a 16-bit address. */
export const ADDRESS_16_TABLE = IMMEDIATE_TABLE + 4 * 2 * 64;
/** By mode, map, mandatory prefix and opcode. */
export const OPCODE_TABLE = ADDRESS_16_TABLE + 4 * 8;
export const GROUP_TABLE = OPCODE_TABLE + 4 * 2 * 8 * 4 * 256;

/** `encodings`: by the number of their definition. */
export function writeDecoderTables(words: Uint32Array, encodings: readonly (Encoding | undefined)[]): void {
    if (encodings.length > DEFINITION_LIMIT) throw new RangeError("too many instructions for a form");
    const table = (address: number): Uint32Array =>
        words.subarray(address / 4, (DECODER_TABLES + DECODER_TABLES_BYTES) / 4);
    for (const long of [0, 1]) {
        writePrefixes(table(PREFIX_TABLE + long * 4 * 256), long === 1);
        const sizes = IMMEDIATES.flatMap(kind => [0, 1, 2, 3, 4, 5, 6, 7].map(form => sizeOf(kind, form, long === 1)));
        table(IMMEDIATE_TABLE + long * 4 * 64).set(sizes);
    }
    const { Bx, Bp, Si, Di, None } = { Bx: Gpr.Bx, Bp: Gpr.Bp, Si: Gpr.Si, Di: Gpr.Di, None: Gpr.None };
    const indexes = [Si, Di, Si, Di, None, None, None, None];
    table(ADDRESS_16_TABLE).set([Bx, Bx, Bp, Bp, Si, Di, Bp, Bx].map((base, rm) => base | (indexes[rm]! << 8)));
    writeOpcodes(table(OPCODE_TABLE), table(GROUP_TABLE), encodings);
}

function writePrefixes(table: Uint32Array, long: boolean): void {
    // REX counts only directly before the opcode
    const rex = Prefix.Rex | Prefix.R | Prefix.X | Prefix.B | (Form.Wide << FORM_SHIFT);
    const define = (byte: number, set: number, clear = 0): void => void (table[byte] = set | (~(clear | rex) << 16));
    const repeat = (Form.Repeat | Form.RepeatNotEqual) << FORM_SHIFT;
    const segment = 3 << SEGMENT_SHIFT;
    define(0x66, Form.OperandSizePrefix << FORM_SHIFT);
    define(0x67, Form.AddressSizePrefix << FORM_SHIFT);
    define(0xf0, Form.Lock << FORM_SHIFT);
    define(0xf2, repeat);
    define(0xf3, Form.Repeat << FORM_SHIFT, repeat);
    define(0x64, 1 << SEGMENT_SHIFT, segment);
    define(0x65, 2 << SEGMENT_SHIFT, segment);
    for (const flat of [0x26, 0x2e, 0x36, 0x3e]) define(flat, 0, long ? 0 : segment);
    for (let bits = 0; long && bits < 16; bits++)
        define(0x40 + bits, Prefix.Rex | (bits & 7) | (bits & 8 ? Form.Wide << FORM_SHIFT : 0));
}

function sizeOf(kind: (typeof IMMEDIATES)[number], form: number, long: boolean): number {
    const operand = form & Form.Wide ? 8 : form & Form.OperandSizePrefix ? 2 : 4;
    const address = (long ? 8 : 4) / (form & Form.AddressSizePrefix ? 2 : 1);
    const iz = Math.min(operand, 4);
    return { "": 0, ib: 1, iw: 2, iz, iv: operand, moffs: address, "iw,ib": 3, pointer: iz + 2 }[kind];
}

function writeOpcodes(opcodes: Uint32Array, groups: Uint32Array, encodings: readonly (Encoding | undefined)[]): void {
    opcodes.fill(UNKNOWN | Entry.Interpreted, 0, opcodes.length - groups.length);
    /** For each slot of `opcodes` whose meaning depends on ModRM, the definitions that share it. */
    const shared = new Map<number, number[]>();
    const specificity = (number: number): number => {
        const { prefix, modrm } = encodings[number]!;
        return Number(prefix !== undefined) + Number(modrm?.reg !== undefined) + Number(modrm?.rm !== undefined);
    };
    const numbers = [...encodings.keys()].filter(number => encodings[number]);
    // the more specific encoding is written later, and wins
    for (const number of numbers.sort((one, other) => specificity(one) - specificity(other))) {
        const encoding = encodings[number]!;
        const { modrm, traits } = encoding;
        for (const slot of slotsOf(encoding)) {
            if (modrm && modrm.reg === undefined && !traits.has("mem") && !traits.has("reg"))
                shared.set(slot, [number]);
            else if (modrm) shared.set(slot, [...(shared.get(slot) ?? []), number]);
            opcodes[slot] = entryOf(number, encoding);
        }
    }

    const made = new Map<string, number>();
    for (const [slot, members] of shared) {
        const key = members.join();
        if (!made.has(key)) {
            const entries = new Uint32Array(GROUP_ENTRIES).fill(UNKNOWN | Entry.ModRm | Entry.Interpreted);
            for (const number of members) fillGroup(entries, number, encodings[number]!);
            const isUniform = entries.every(entry => entry === entries[0]);
            const group = [...made.values()].filter(entry => entry & Entry.Group).length;
            if (!isUniform) groups.set(entries, group * GROUP_ENTRIES);
            made.set(key, isUniform ? entries[0]! : group | Entry.Group | Entry.ModRm);
        }
        opcodes[slot] = made.get(key)!;
    }
}

function slotsOf({ vex, prefix, map, opcode, registerInOpcode, traits }: Encoding): number[] {
    const slots: number[] = [];
    for (let long = Number(traits.has("o64")); long <= Number(!traits.has("i64")); long++)
        for (let mandatory = prefix ?? 0; mandatory <= (prefix ?? 3); mandatory++)
            for (let register = 0; register < (registerInOpcode ? 8 : 1); register++)
                slots.push(((long * 8 + map + (vex ? VEX_MAPS : 0)) * 4 + mandatory) * 256 + opcode + register);
    return slots;
}

const entryOf = (number: number, { vex, modrm, immediate, traits }: Encoding): number =>
    number |
    (modrm ? Entry.ModRm : 0) |
    (vex && !traits.has("ymm") && !traits.has("l1") ? Entry.Only128 : 0) |
    (traits.has("anymod") ? Entry.AnyMod : 0) |
    (traits.has("selector") ? Entry.Selector : 0) |
    (traits.has("interpreted") ? Entry.Interpreted : 0) |
    (immediate << IMMEDIATE_SHIFT);

function fillGroup(entries: Uint32Array, number: number, encoding: Encoding): void {
    const { modrm, traits } = encoding;
    const entry = entryOf(number, encoding);
    for (let reg = modrm!.reg ?? 0; reg <= (modrm!.reg ?? 7); reg++) {
        if (!traits.has("reg")) entries[reg] = entry;
        if (!traits.has("mem")) entries.fill(entry, 8 + 8 * reg + (modrm!.rm ?? 0), 8 + 8 * reg + (modrm!.rm ?? 7) + 1);
    }
}
