/** Patterns that many encodings share. */
import { hex } from "../decoder/encoding";
import { CONDITION_NAMES } from "../flags";
import { define, type Definition, type Flow, type Instruction, type Semantics } from "../instruction";
import type { Value } from "../wasm/value";

/** The encoding for bytes, and the one with the next opcode for larger operands. There, `iz` stays `iz`. */
export function withSizes(mnemonic: string, encoding: string, semantics: Semantics, flow?: Flow): Definition[] {
    const larger = encoding.replace(
        /^((?:0F )?)(\w\w)/,
        (_, map: string, opcode: string) => map + hex(parseInt(opcode, 16) + 1),
    );
    return [
        define(mnemonic, `${encoding.replace("iz", "ib")} byte`, semantics, flow),
        define(mnemonic, larger, semantics, flow),
    ];
}

/** One definition for each condition code, which `encoding` adds to its opcode. */
export const withConditions = (
    stem: string,
    encoding: (code: number) => string,
    semantics: (x: Instruction, code: number) => Value | void,
    flow?: Flow,
): Definition[] =>
    CONDITION_NAMES.map((name, code) => define(stem + name, encoding(code), x => semantics(x, code), flow));
