/** A file of precompiled code: a WebAssembly module with a function for each page, and their entries in a custom section. */
import { concatBytes, type Bytes } from "../../../shared/bytes/bytes";
import { Reader, Writer } from "../image/wasm-format";
import { customSection } from "../tuning/module-parts";
import { shippedModules } from "../tuning/tuned-modules";
import type { PageCode } from "./jit-tables";
import { withIndex } from "./renumber";

const ENTRIES = "drydock-entries";

/** The table indexes of precompiled code: above v86's own, and of 16 bits. */
export const FIRST_INDEX = 4096;
const LAST_INDEX = 0xfffe;

/** A page as v86 has compiled it. */
export interface RecordedPage extends PageCode {
    key: string;
    module: Uint8Array;
}

/** The pages get the table indexes from `first` on. */
export function writeModule(pages: readonly RecordedPage[], first: number): Bytes {
    const merged = shippedModules(
        new Map(pages.map(({ module, index }, at) => [first + at, withIndex(module, index, first + at)])),
    );
    if (merged.length !== 1) throw new RangeError("the pages do not fit into one module");
    const writer = new Writer();
    writer.unsigned(first);
    for (const { flags, entries } of pages)
        for (const number of [flags, entries.length, ...entries]) writer.unsigned(number);
    return concatBytes([merged[0]!, customSection(ENTRIES, writer.result())]);
}

/** In the order in which they were written. Throws if the section is missing or names what v86 cannot hold. */
export function readPages(module: WebAssembly.Module): PageCode[] {
    const [content] = WebAssembly.Module.customSections(module, ENTRIES);
    if (!content) throw new Error(`the module has no section "${ENTRIES}"`);
    const reader = new Reader(new Uint8Array(content));
    const pages: PageCode[] = [];
    for (let index = reader.unsigned(); !reader.atEnd; index++) {
        const [flags, length] = [reader.unsigned(), reader.unsigned()];
        if (index < FIRST_INDEX || index > LAST_INDEX || length === 0 || length % 2 || length > content.byteLength)
            throw new RangeError(`a page with the index ${index} and ${length / 2} entries`);
        pages.push({ index, flags, entries: Uint16Array.from({ length }, () => reader.unsigned()) });
    }
    return pages;
}
