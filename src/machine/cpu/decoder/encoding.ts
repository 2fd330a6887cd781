/**
 * Encodings, in the notation of Intel's manual: "81 /0 iz", "50+r", "66 0F 3A 0F /r ib", "D8 C0+i", "VEX 66 0F 38 18 /r".
 * NP stands for no prefix. An encoding with neither NP nor a prefix takes any.
 */

/** In the order of VEX's pp field. */
export const MANDATORY_PREFIXES = ["NP", "66", "F3", "F2"];

/** `iz` has 2 or 4 bytes by the operand size, and `iv` also 8. `moffs` is an address, and `iw,ib` belongs to ENTER. */
export const IMMEDIATES = ["", "ib", "iw", "iz", "iv", "moffs", "iw,ib", "pointer"] as const;

const TRAITS = [
    // the operand size is a byte; or it is 8 bytes by default in 64-bit mode
    ...(["byte", "d64"] as const),
    // invalid in 64-bit mode; only in 64-bit mode
    ...(["i64", "o64"] as const),
    // ModRM.rm must be memory; must be a register; is a register whatever ModRM.mod says
    ...(["mem", "reg", "anymod"] as const),
    // takes a LOCK prefix if its operand is in memory
    "lock",
    // the immediate selects the operation, so each value is a form of its own
    "selector",
    // VEX.vvvv is an operand; VEX.L may be set; must be set; VEX.W must be clear; must be set
    ...(["vvvv", "ymm", "l1", "w0", "w1"] as const),
    // the address has a SIB byte, whose index is a vector register
    "vsib",
    // works on the MMX registers
    "mmx",
    // only at privilege level 0
    "privileged",
    // never translated, because it is rare, or changes what translated code relies on
    "interpreted",
] as const;

export type Trait = (typeof TRAITS)[number];

export interface Encoding {
    vex: boolean;
    /** An index of MANDATORY_PREFIXES. */
    prefix?: number;
    /** 0 for one byte, then 0F, 0F 38 and 0F 3A. */
    map: number;
    opcode: number;
    /** The opcode's low three bits name a register. */
    registerInOpcode: boolean;
    /** Absent without a ModRM byte. `reg` and `rm` are present if they are part of the opcode. */
    modrm?: { reg?: number; rm?: number };
    /** An index of IMMEDIATES. */
    immediate: number;
    traits: ReadonlySet<Trait>;
}

export function parseEncoding(text: string): Encoding {
    const words = text.split(" ").filter(word => word !== "");
    const take = (word: string): boolean => words[0] === word && words.shift() !== undefined;
    const vex = take("VEX");
    const prefix = MANDATORY_PREFIXES.findIndex(take);
    const map = !take("0F") ? 0 : take("38") ? 2 : take("3A") ? 3 : 1;
    const opcode = words.shift()!;
    const traits = new Set<Trait>();
    const encoding: Encoding = {
        vex,
        prefix: prefix < 0 ? undefined : prefix,
        map,
        opcode: parseInt(opcode, 16),
        registerInOpcode: opcode.endsWith("+r"),
        immediate: 0,
        traits,
    };
    for (const word of words) {
        const immediate = (IMMEDIATES as readonly string[]).indexOf(word);
        if (immediate > 0) encoding.immediate = immediate;
        else if (word === "/r") encoding.modrm = {};
        else if (word[0] === "/") encoding.modrm = { reg: Number(word[1]) };
        else if ((TRAITS as readonly string[]).includes(word)) traits.add(word as Trait);
        else if (/^[C-F][0-9A-F](\+i)?$/.test(word)) {
            const byte = parseInt(word, 16);
            encoding.modrm = { reg: (byte >> 3) & 7, rm: word.endsWith("+i") ? undefined : byte & 7 };
            traits.add("reg");
        } else throw new SyntaxError(`"${word}" in the encoding "${text}"`);
    }
    return encoding;
}

export const hex = (byte: number): string => byte.toString(16).toUpperCase().padStart(2, "0");
