/** The sections and symbols of a 32-bit, little-endian ELF file. Offsets are those of elf(5). */

export interface Section {
    address: number;
    /** In the file. */
    offset: number;
    size: number;
}

export interface ElfSymbol {
    name: string;
    address: number;
    size: number;
    /** STT_FUNC and so on. */
    type: number;
    isDefined: boolean;
}

const HEADER = { phoff: 28, shoff: 32, phnum: 44, shnum: 48, shstrndx: 50 };
const SEGMENT = { offset: 4, vaddr: 8, filesz: 16, bytes: 32 };
const SECTION = { addr: 12, offset: 16, size: 20, bytes: 40 };
const SYMBOL = { value: 4, size: 8, info: 12, shndx: 14, bytes: 16 };
const DYNAMIC_BYTES = 8;
const PT_LOAD = 1;

const offsets = (from: number, count: number, bytes: number): number[] =>
    Array.from({ length: count }, (_, index) => from + index * bytes);

const stringAt = (bytes: Buffer, at: number): string => bytes.toString("latin1", at, bytes.indexOf(0, at));

export class ElfFile {
    /** Those of .dynsym, in their order. */
    readonly symbols: readonly ElfSymbol[];
    readonly #sections: ReadonlyMap<string, Section>;
    readonly #segments: readonly Section[];

    constructor(readonly bytes: Buffer) {
        const half = (at: number): number => bytes.readUInt16LE(at);
        const word = (at: number): number => bytes.readUInt32LE(at);
        this.#segments = offsets(word(HEADER.phoff), half(HEADER.phnum), SEGMENT.bytes)
            .filter(at => word(at) === PT_LOAD)
            .map(at => ({
                address: word(at + SEGMENT.vaddr),
                offset: word(at + SEGMENT.offset),
                size: word(at + SEGMENT.filesz),
            }));
        const headers = offsets(word(HEADER.shoff), half(HEADER.shnum), SECTION.bytes);
        const sectionNames = word(headers[half(HEADER.shstrndx)]! + SECTION.offset);
        this.#sections = new Map(
            headers.map(at => [
                stringAt(bytes, sectionNames + word(at)),
                { address: word(at + SECTION.addr), offset: word(at + SECTION.offset), size: word(at + SECTION.size) },
            ]),
        );
        this.symbols = this.symbolsOf(".dynsym", ".dynstr");
    }

    /** `table` and `strings` name sections. */
    symbolsOf(table: string, strings: string): ElfSymbol[] {
        const { bytes } = this;
        const names = this.section(strings).offset;
        return this.entries(table, SYMBOL.bytes).map(at => ({
            name: stringAt(bytes, names + bytes.readUInt32LE(at)),
            address: bytes.readUInt32LE(at + SYMBOL.value),
            size: bytes.readUInt32LE(at + SYMBOL.size),
            type: bytes[at + SYMBOL.info]! & 15,
            isDefined: bytes.readUInt16LE(at + SYMBOL.shndx) !== 0,
        }));
    }

    /** The values of the dynamic section, by tag. */
    dynamic(): Map<number, number> {
        const word = (at: number): number => this.bytes.readUInt32LE(at);
        return new Map(this.entries(".dynamic", DYNAMIC_BYTES).map(at => [word(at), word(at + 4)]));
    }

    section(name: string): Section {
        const section = this.#sections.get(name);
        if (!section) throw new Error(`the ELF file has no section ${name}`);
        return section;
    }

    /** Where each entry of a section is in the file. */
    entries(name: string, bytes: number): number[] {
        const { offset, size } = this.section(name);
        return offsets(offset, size / bytes, bytes);
    }

    addressOf(name: string): number {
        const symbol = this.symbols.find(one => one.name === name && one.isDefined);
        if (!symbol) throw new Error(`the ELF file does not export ${name}`);
        return symbol.address;
    }

    /** Where in the file the byte is that gets loaded at `address`. */
    offsetOf(address: number): number {
        const segment = this.#segments.find(one => address >= one.address && address < one.address + one.size);
        if (!segment) throw new Error(`the address ${address.toString(16)} is not in the ELF file`);
        return segment.offset + address - segment.address;
    }
}
