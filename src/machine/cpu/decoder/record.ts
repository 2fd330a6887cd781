/**
 * What the decoder makes of an instruction. Its form is all that selects the code to run: the interpreter has a handler
 * for each. Its fields are the rest, such as register numbers, which a handler reads and the translator builds in.
 */
import { statePart } from "../state-area";
import type { Value } from "../wasm/value";

const { scratch } = statePart("decoder");

/** Bits of a form. */
export const enum Form {
    /** REX.W or VEX.W */
    Wide = 1 << 0,
    OperandSizePrefix = 1 << 1,
    AddressSizePrefix = 1 << 2,
    /** Either F3 or F2. */
    Repeat = 1 << 4,
    RepeatNotEqual = 1 << 3,
    Lock = 1 << 5,
    /** VEX.L */
    Ymm = 1 << 6,
    /** VEX.vvvv is not the value for "unused". */
    Vvvv = 1 << 7,
    Memory = 1 << 8,
}

/** Where a form has the mode, the number of the definition, and an immediate that is a selector. */
export const [MODE_SHIFT, DEFINITION_SHIFT, SELECTOR_SHIFT] = [9, 11, 23];
export const DEFINITION_LIMIT = 1 << (SELECTOR_SHIFT - DEFINITION_SHIFT);

/** The numbers of the two definitions that have no encoding. */
export const [UNKNOWN, TOO_LONG] = [0, 1];

export const LONGEST_INSTRUCTION = 15;

/** The decoder may read this many bytes, whatever the instruction's length. */
export const LOOKAHEAD = 32;

export interface Fields {
    reg: Value;
    /** Also the register in an opcode. */
    rm: Value;
    vvvv: Value;
    /** Not zero if there is a REX prefix. */
    rex: Value;
    /** See Gpr.None and Gpr.Ip. */
    base: Value;
    index: Value;
    /** As a shift count. */
    scale: Value;
    /** 0 for a flat segment, 1 for FS, 2 for GS. */
    segment: Value;
    /** An i32. */
    displacement: Value;
    /** An i64, sign-extended. */
    immediate: Value;
}

export const decoded = {
    form: scratch(4),
    /** In linear memory. */
    start: scratch(4),
    length: scratch(4),
    /** Not zero if the definition has the trait `interpreted`. */
    interpreted: scratch(4),
    reg: scratch(4),
    rm: scratch(4),
    vvvv: scratch(4),
    rex: scratch(4),
    base: scratch(4),
    index: scratch(4),
    scale: scratch(4),
    segment: scratch(4),
    displacement: scratch(4),
    immediate: scratch(8),
};
