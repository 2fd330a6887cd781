/** Decodes an instruction for the translator, whose fields are constants. */
import type { MemoryViews } from "../host";
import type { Definition } from "../instruction";
import { definitionOf } from "../instructions/all";
import { PAGE_BYTES } from "../layout";
import type { Mode } from "../state";
import type { Linker } from "../wasm/linker";
import { i32, i64 } from "../wasm/value";
import { decode } from "./decoder";
import { decoded, type Fields } from "./record";

export interface Decoded {
    definition: Definition;
    form: number;
    fields: Fields;
    length: number;
}

/** `address` is in linear memory. Undefined for an instruction that only the interpreter can run. */
export function readInstruction(linker: Linker, memory: MemoryViews, address: number, mode: Mode): Decoded | undefined {
    (linker.link(decode.source) as (address: number, mode: Mode) => void)(address, mode);
    const { words, view } = memory;
    const field = (name: keyof typeof decoded): number => words[decoded[name].address >> 2]!;
    const [form, length] = [field("form"), field("length")];
    if (field("interpreted") || (address % PAGE_BYTES) + length > PAGE_BYTES) return undefined;
    const definition = definitionOf(form);
    const fields: Fields = {
        reg: i32(field("reg")),
        rm: i32(field("rm")),
        vvvv: i32(field("vvvv")),
        rex: i32(field("rex")),
        base: i32(field("base")),
        index: i32(field("index")),
        scale: i32(field("scale")),
        segment: i32(field("segment")),
        displacement: i32(field("displacement")),
        immediate: i64(definition.encoding.immediate ? view.getBigInt64(decoded.immediate.address, true) : 0),
    };
    return { definition, form, fields, length };
}
