/** The sections, imports and functions of a WebAssembly module. */
import { concatBytes } from "../../../shared/bytes/bytes";
import { EXTERNAL, HEADER, Reader, text, unsigned } from "../image/wasm-format";

const CUSTOM_SECTION = 0;

export interface Section {
    /** Of the whole section in the module. */
    start: number;
    end: number;
    content: Uint8Array;
}

/** By id. Of custom sections, the last. */
export function sectionsOf(module: Uint8Array): Map<number, Section> {
    const reader = new Reader(module, HEADER.length);
    const sections = new Map<number, Section>();
    while (!reader.atEnd) {
        const start = reader.at;
        const id = reader.byte();
        const content = reader.take(reader.unsigned());
        sections.set(id, { start, end: reader.at, content });
    }
    return sections;
}

export function customSection(name: string, content: Uint8Array): Uint8Array {
    const whole = concatBytes([text(name), content]);
    return concatBytes([Uint8Array.of(CUSTOM_SECTION), unsigned(whole.length), whole]);
}

/** A reader at the first instruction of a function. */
export function instructionsOf(body: Uint8Array): Reader {
    const reader = new Reader(body);
    for (let groups = reader.unsigned(); groups > 0; groups--) {
        reader.skipNumber();
        reader.byte();
    }
    return reader;
}

/** Their names, by function number. `content`: of an import section with functions and a memory. */
export function functionImports(content: Uint8Array): string[] {
    const reader = new Reader(content);
    const names: string[] = [];
    for (let count = reader.unsigned(); count > 0; count--) {
        reader.text();
        const name = reader.text();
        if (reader.byte() === EXTERNAL.function) names.push(name);
        else if (reader.byte() & 1) reader.skipNumber(); // a memory with a maximum
        reader.skipNumber();
    }
    return names;
}
