/**
 * Moves the TLB lookup in front of each access to the guest's memory into shared functions. That makes a compiled page
 * a quarter smaller, and most pages run so seldom that compiling them and fetching their machine code costs more than a call.
 */
import { concatBytes, type Bytes } from "../../../shared/bytes/bytes";
import { EXTERNAL, I32, OP, Reader, SECTION, section, unsigned, VOID, Writer } from "../image/wasm-format";
import { instructionsOf, sectionsOf } from "./module-parts";

const [EQUAL, AT_MOST, SHIFT_LEFT, I64_CONST] = [0x46, 0x4c, 0x74, 0x42];
const PAGE_MASK = -4096;
/** Both take an address. The first is followed by the place of the TLB. */
const LOAD_ENTRY = [OP.const, 12, OP.shiftRight, OP.const, 2, SHIFT_LEFT, OP.load, 2];
const OFFSET_IN_PAGE = [OP.const, 0xff, 0x1f, OP.and];

/** What v86 puts around its call of a slow path. */
interface Lookup {
    /** The place of the TLB in memory, and the flags of an entry that decide. */
    table: number;
    flags: number;
    /** The last offset in a page at which the access fits; undefined for a single byte. */
    lastOffset: number | undefined;
    /** The slow path's function, and the instructions that push its arguments, the address first. */
    slow: number;
    parameters: number;
    arguments: Uint8Array;
    /** The local that gets the entry. */
    entry: number;
    faultDepth: number;
}

/** `module`: from `mergeModules`. */
export function withSharedLookups(module: Uint8Array): Bytes {
    const sections = sectionsOf(module);
    const importTypes = typesOfImports(sections.get(SECTION.import)!.content);
    const [functions, code] = [sections.get(SECTION.function)!, sections.get(SECTION.code)!];
    const reader = new Reader(code.content);
    const count = reader.unsigned();
    const shared = new Map<string, { lookup: Lookup; number: number }>();
    const numberOf = (lookup: Lookup): number => {
        const key = `${lookup.slow} ${lookup.flags} ${lookup.lastOffset}`;
        if (!shared.has(key)) shared.set(key, { lookup, number: importTypes.length + count + shared.size });
        return shared.get(key)!.number;
    };
    const bodies = Array.from({ length: count }, () => outline(reader.take(reader.unsigned()), numberOf));
    const lookups = [...shared.values()].map(({ lookup }) => lookup);
    const types = new Reader(functions.content);
    types.unsigned();
    return concatBytes([
        module.subarray(0, functions.start),
        section(
            SECTION.function,
            lookups.map(({ slow }) => unsigned(importTypes[slow]!)),
            { count, items: functions.content.subarray(types.at) },
        ),
        module.subarray(functions.end, code.start),
        section(
            SECTION.code,
            [...bodies, ...lookups.map(sharedFunction)].map(body => concatBytes([unsigned(body.length), body])),
        ),
        module.subarray(code.end),
    ]);
}

function typesOfImports(content: Uint8Array): number[] {
    const reader = new Reader(content);
    const types: number[] = [];
    for (let count = reader.unsigned(); count > 0; count--) {
        reader.text();
        reader.text();
        if (reader.byte() !== EXTERNAL.function) break; // the memory comes last
        types.push(reader.unsigned());
    }
    return types;
}

function outline(body: Uint8Array, numberOf: (lookup: Lookup) => number): Uint8Array {
    const reader = instructionsOf(body);
    const writer = new Writer();
    let copied = 0;
    while (!reader.atEnd) {
        const at = reader.at;
        const op = reader.byte();
        const lookup = op === OP.block ? readLookup(reader) : undefined;
        if (!lookup) {
            reader.at = at + 1;
            reader.skipImmediates(op);
            continue;
        }
        writer.copy(body, copied, at);
        writer.append(lookup.arguments);
        writer.push(OP.call);
        writer.unsigned(numberOf(lookup));
        writer.push(OP.tee);
        writer.unsigned(lookup.entry);
        writer.push(OP.const, 1, OP.and, OP.brIf);
        writer.unsigned(lookup.faultDepth - 1);
        copied = reader.at;
    }
    writer.copy(body, copied, body.length);
    return writer.result();
}

/** After `block`. undefined if something else follows. */
function readLookup(reader: Reader): Lookup | undefined {
    const skips = (...bytes: number[]): boolean => {
        const matches = bytes.every((byte, at) => reader.bytes[reader.at + at] === byte);
        if (matches) reader.at += bytes.length;
        return matches;
    };
    if (!skips(VOID, OP.get)) return undefined;
    const address = reader.byte();
    if (!skips(...LOAD_ENTRY)) return undefined;
    const table = reader.unsigned();
    if (!skips(OP.tee)) return undefined;
    const entry = reader.byte();
    if (!skips(OP.const)) return undefined;
    const flags = reader.signed();
    if (!skips(OP.and, OP.const, 1, EQUAL)) return undefined;
    let lastOffset: number | undefined;
    if (skips(OP.get, address, ...OFFSET_IN_PAGE, OP.const)) {
        lastOffset = reader.signed();
        if (!skips(AT_MOST, OP.and)) return undefined;
    }
    if (!skips(OP.brIf, 0)) return undefined;
    const from = reader.at;
    if (!skips(OP.get, address)) return undefined;
    let parameters = 1;
    for (; skips(OP.get) || skips(OP.const) || skips(I64_CONST); parameters++) reader.skipNumber();
    const pushed = reader.bytes.subarray(from, reader.at);
    if (!skips(OP.call)) return undefined;
    const slow = reader.unsigned();
    if (!skips(OP.tee, entry, OP.const, 1, OP.and, OP.brIf)) return undefined;
    const faultDepth = reader.unsigned();
    if (!skips(OP.end)) return undefined;
    return { table, flags, lastOffset, slow, parameters, arguments: pushed, entry, faultDepth };
}

/** Takes the slow path's arguments and returns as it does: the page's entry, with the lowest bit set after a fault. */
function sharedFunction({ table, flags, lastOffset, slow, parameters }: Lookup): Uint8Array {
    const writer = new Writer();
    const entry = parameters;
    writer.push(1, 1, I32, OP.block, VOID, OP.get, 0, ...LOAD_ENTRY);
    writer.unsigned(table);
    writer.push(OP.tee, entry, OP.const);
    writer.signed(flags);
    writer.push(OP.and, OP.const, 1, EQUAL);
    if (lastOffset !== undefined) {
        writer.push(OP.get, 0, ...OFFSET_IN_PAGE, OP.const);
        writer.signed(lastOffset);
        writer.push(AT_MOST, OP.and);
    }
    writer.push(OP.brIf, 0);
    for (let parameter = 0; parameter < parameters; parameter++) writer.push(OP.get, parameter);
    writer.push(OP.call);
    writer.unsigned(slow);
    writer.push(OP.return, OP.end, OP.get, entry, OP.const);
    writer.signed(PAGE_MASK);
    writer.push(OP.and, OP.end);
    return writer.result();
}
