/** Writes a shared library for i386 that has no code and exports one read-only object. Names are those of elf(5). */

const [ET_DYN, EM_386] = [3, 3];
const [HEADER_BYTES, SEGMENT_BYTES, SECTION_BYTES, SYMBOL_BYTES] = [52, 32, 40, 16];
const PT = { load: 1, dynamic: 2, gnuStack: 0x6474_e551 };
const PF = { read: 4, readWrite: 6 };
const SHT = { progbits: 1, strtab: 3, hash: 5, dynamic: 6, dynsym: 11 };
const SHF = { alloc: 2, writeAlloc: 3 };
const DT = { hash: 4, strtab: 5, symtab: 6, strsz: 10, syment: 11, soname: 14 };
const GLOBAL_OBJECT = 0x11;
const PAGE = 4096;

/** The sections in the file's order; the first is the null section. One table of strings has all names. */
const SECTIONS = ["", ".hash", ".dynsym", ".dynstr", ".rodata", ".dynamic"];
const [DYNSYM, DYNSTR, RODATA] = [2, 3, 4];

const aligned = (at: number, to: number): number => Math.ceil(at / to) * to;

function words(...values: readonly number[]): Buffer {
    const bytes = Buffer.alloc(4 * values.length);
    for (const [index, value] of values.entries()) bytes.writeUInt32LE(value, 4 * index);
    return bytes;
}

/** Two fields of 16 bits as one word. */
const halves = (first: number, second: number): number => first + second * 0x1_0000;

/** `data` is aligned to 16 bytes. Each part's address is its offset in the file. */
export function dataLibrary(soname: string, symbol: string, data: Buffer): Buffer {
    const strings = Buffer.from([...SECTIONS, soname, symbol, ""].join("\0"));
    const nameOf = (name: string): number => strings.indexOf(`\0${name}\0`) + 1;
    const segmentCount = 4;
    // One bucket, which leads to the one symbol.
    const hash = words(1, 2, 1, 0, 0);
    const hashAt = HEADER_BYTES + segmentCount * SEGMENT_BYTES;
    const symbolsAt = hashAt + hash.length;
    const stringsAt = symbolsAt + 2 * SYMBOL_BYTES;
    const dataAt = aligned(stringsAt + strings.length, 16);
    const dataEnd = dataAt + data.length;
    // The loader writes to the dynamic section, so that gets a page of its own.
    const dynamicAt = aligned(dataEnd, PAGE);
    const dynamic = words(
        ...[DT.soname, nameOf(soname), DT.hash, hashAt, DT.symtab, symbolsAt, DT.syment, SYMBOL_BYTES],
        ...[DT.strtab, stringsAt, DT.strsz, strings.length, 0, 0],
    );
    const sectionsAt = dynamicAt + dynamic.length;

    const segment = (type: number, at: number, size: number, flags: number, alignment: number): Buffer =>
        words(type, at, at, at, size, size, flags, alignment);
    const head = Buffer.concat([
        Buffer.from("\x7fELF\x01\x01\x01".padEnd(16, "\0"), "latin1"),
        words(halves(ET_DYN, EM_386), 1, 0, HEADER_BYTES, sectionsAt, 0),
        words(
            halves(HEADER_BYTES, SEGMENT_BYTES),
            halves(segmentCount, SECTION_BYTES),
            halves(SECTIONS.length, DYNSTR),
        ),
        segment(PT.load, 0, dataEnd, PF.read, PAGE),
        segment(PT.load, dynamicAt, dynamic.length, PF.readWrite, PAGE),
        segment(PT.dynamic, dynamicAt, dynamic.length, PF.readWrite, 4),
        // Without it, the loader would make the stack executable.
        segment(PT.gnuStack, 0, 0, PF.readWrite, 16),
        hash,
        words(0, 0, 0, 0, nameOf(symbol), dataAt, data.length, halves(GLOBAL_OBJECT, RODATA)),
        strings,
    ]);
    const sections = Buffer.concat([
        Buffer.alloc(SECTION_BYTES),
        // name, type, flags, address, offset, size, link, info, alignment, size of an entry
        words(nameOf(".hash"), SHT.hash, SHF.alloc, hashAt, hashAt, hash.length, DYNSYM, 0, 4, 4),
        words(nameOf(".dynsym"), SHT.dynsym, SHF.alloc, symbolsAt, symbolsAt, 2 * SYMBOL_BYTES, DYNSTR, 1, 4, 16),
        words(nameOf(".dynstr"), SHT.strtab, SHF.alloc, stringsAt, stringsAt, strings.length, 0, 0, 1, 0),
        words(nameOf(".rodata"), SHT.progbits, SHF.alloc, dataAt, dataAt, data.length, 0, 0, 16, 0),
        words(nameOf(".dynamic"), SHT.dynamic, SHF.writeAlloc, dynamicAt, dynamicAt, dynamic.length, DYNSTR, 0, 4, 8),
    ]);
    const gap = (bytes: number): Buffer => Buffer.alloc(bytes);
    return Buffer.concat([head, gap(dataAt - head.length), data, gap(dynamicAt - dataEnd), dynamic, sections]);
}
