/** A module of v86 holds its own index in the table, to recognise jumps and writes into itself. This changes it. */
import { concatBytes } from "../../../shared/bytes/bytes";
import { OP, Reader, SECTION, section, unknownShape, unsigned, Writer } from "../image/wasm-format";
import { functionImports, instructionsOf, sectionsOf } from "../tuning/module-parts";

/** Its last two arguments are the index and the CPU mode. */
const FINDS_ENTRY = "jit_find_cache_entry_in_page";
/** Their last argument has the index in its upper half. */
const WRITES = /^(safe_(read_)?write\w+_slow_jit|writable_or_pagefault_jit)$/;

interface Constant {
    at: number;
    end: number;
    value: number;
}

/** `module`: as v86 made it for the index `from`. Throws if it has another shape than expected. */
export function withIndex(module: Uint8Array, from: number, to: number): Uint8Array {
    const sections = sectionsOf(module);
    const imports = functionImports(sections.get(SECTION.import)!.content);
    const { start, end, content } = sections.get(SECTION.code)!;
    const reader = new Reader(content);
    if (reader.unsigned() !== 1) throw unknownShape("several functions");
    const body = renumber(reader.take(reader.unsigned()), imports, from, to);
    const code = section(SECTION.code, [concatBytes([unsigned(body.length), body])]);
    return concatBytes([module.subarray(0, start), code, module.subarray(end)]);
}

function renumber(body: Uint8Array, imports: readonly string[], from: number, to: number): Uint8Array {
    const reader = instructionsOf(body);
    const writer = new Writer();
    let copied = 0;
    const replace = (constant: Constant | undefined, shift: number, name: string): void => {
        if (!constant || constant.value >>> shift !== from) throw unknownShape(`a call of ${name} without its index`);
        writer.copy(body, copied, constant.at);
        writer.signed((to << shift) | (constant.value & ((1 << shift) - 1)));
        copied = constant.end;
    };
    /** Those directly before the present instruction. */
    const constants: Constant[] = [];
    while (!reader.atEnd) {
        const op = reader.byte();
        if (op === OP.const) {
            const at = reader.at;
            const value = reader.signed();
            constants.push({ at, end: reader.at, value });
            continue;
        }
        if (op === OP.call) {
            const name = imports[reader.unsigned()] ?? "";
            if (name === FINDS_ENTRY) replace(constants.at(-2), 0, name);
            else if (WRITES.test(name)) replace(constants.at(-1), 16, name);
        } else reader.skipImmediates(op);
        constants.length = 0;
    }
    writer.copy(body, copied, body.length);
    return writer.result();
}
