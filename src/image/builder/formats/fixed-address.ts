/**
 * Turns a position-independent Go program for i386 into one that loads at a fixed address.
 *
 * i386 cannot address data relative to its instruction pointer, so such a program calls a thunk for it: at the start of
 * each function, and for each global. That is two jumps between pages, which cost v86 most. At a fixed address the
 * thunk's result is a constant, and the loader has no pointers to relocate at each start.
 */
import { DrydockError } from "../../../shared/errors";

/** Where linkers put i386 programs. */
const BASE = 0x0804_8000;

// Names and offsets are those of elf(5).
const [ET_EXEC, ET_DYN, EM_386] = [2, 3, 3];
const HEADER = { type: 16, machine: 18, entry: 24, phoff: 28, shoff: 32, phnum: 44, shnum: 48 };
const SEGMENT = { vaddr: 8, paddr: 12, memsz: 20, bytes: 32 };
const SECTION = { type: 4, flags: 8, addr: 12, offset: 16, size: 20, bytes: 40 };
const SYMBOL = { value: 4, info: 12, shndx: 14, bytes: 16 };
/** Of a relocation, and of an entry of the dynamic section. */
const PAIR_BYTES = 8;
const SHT = { symtab: 2, dynamic: 6, nobits: 8, rel: 9, dynsym: 11, relr: 19 };
const SHF = { alloc: 2, execinstr: 4 };
const [STT_TLS, SHN_LORESERVE] = [6, 0xff00];
const R_386 = { jumpSlot: 7, relative: 8, irelative: 42 };
const DT = { rel: 17, relsz: 18, relcount: 0x6fff_fffa, flags1: 0x6fff_fffb };
/** PLTGOT, HASH, STRTAB, SYMTAB, INIT, FINI, REL, JMPREL, the three arrays, GNU_HASH and the three of versions. */
const DT_ADDRESSES = [3, 4, 5, 6, 12, 13, 17, 23, 25, 26, 32, 0x6fff_fef5, 0x6fff_fff0, 0x6fff_fffc, 0x6fff_fffe];
const DF_1_PIE = 0x0800_0000;

/** Both have five bytes. */
const [CALL, MOVE_CONSTANT] = [0xe8, 0xb8];
const EAX = 0;

const unfit = (why: string): DrydockError =>
    new DrydockError(
        "image.fixed-address",
        `A program of the guest cannot be moved to a fixed address: ${why}.`,
        "Take it out of FIXED_ADDRESS in src/image/builder/stages/disk.ts.",
    );

const offsets = (from: number, count: number, bytes: number): number[] =>
    Array.from({ length: count }, (_, index) => from + index * bytes);

/** Changes `file` in place. Returns how many calls it replaced. Throws "image.fixed-address". */
export function fixAddress(file: Buffer): number {
    const count = relocate(file, BASE);
    file.writeUInt16LE(ET_EXEC, HEADER.type);
    return count;
}

/** As `fixAddress`, but a library stays a library. It then works only if the loader puts it at `base`. */
export function relocate(file: Buffer, base: number): number {
    const half = (at: number): number => file.readUInt16LE(at);
    const word = (at: number): number => file.readUInt32LE(at);
    const add = (at: number, amount: number): number => file.writeUInt32LE((word(at) + amount) >>> 0, at);
    if (file.toString("latin1", 0, 4) !== "\x7fELF" || half(HEADER.machine) !== EM_386 || half(HEADER.type) !== ET_DYN)
        throw unfit("it is no position-independent program for i386");

    const sections = offsets(word(HEADER.shoff), half(HEADER.shnum), SECTION.bytes).map(at => ({
        at,
        type: word(at + SECTION.type),
        flags: word(at + SECTION.flags),
        address: word(at + SECTION.addr),
        offset: word(at + SECTION.offset),
        size: word(at + SECTION.size),
    }));
    if (sections.some(({ type }) => type === SHT.relr)) throw unfit("its relocations are packed");
    const loaded = sections.filter(({ flags }) => flags & SHF.alloc);
    const entries = (type: number, bytes: number): number[] =>
        sections.filter(one => one.type === type).flatMap(({ offset, size }) => offsets(offset, size / bytes, bytes));

    for (const at of entries(SHT.rel, PAIR_BYTES)) {
        const address = word(at);
        add(at, base);
        if (!Object.values(R_386).includes(file[at + 4]!)) continue;
        const home = loaded.findLast(one => one.type !== SHT.nobits && one.address <= address)!;
        add(home.offset + address - home.address, base);
        if (file[at + 4] === R_386.relative) file.fill(0, at, at + PAIR_BYTES); // R_386_NONE
    }
    // The relative ones, which are now applied, come first: the loader can skip them.
    const dynamic = entries(SHT.dynamic, PAIR_BYTES);
    const applied = dynamic.filter(at => word(at) === DT.relcount).map(at => word(at + 4))[0] ?? 0;
    for (const at of dynamic) {
        const [tag, value] = [word(at), at + 4];
        if (DT_ADDRESSES.includes(tag)) add(value, base);
        if (tag === DT.rel) add(value, applied * PAIR_BYTES);
        if (tag === DT.relsz) add(value, -applied * PAIR_BYTES);
        if (tag === DT.relcount) add(value, -applied);
        if (tag === DT.flags1) add(value, -(word(value) & DF_1_PIE));
    }
    for (const at of [SHT.dynsym, SHT.symtab].flatMap(type => entries(type, SYMBOL.bytes))) {
        const isAddress = half(at + SYMBOL.shndx) < SHN_LORESERVE && (file[at + SYMBOL.info]! & 15) !== STT_TLS;
        if (isAddress && word(at + SYMBOL.value) !== 0) add(at + SYMBOL.value, base);
    }
    for (const at of offsets(word(HEADER.phoff), half(HEADER.phnum), SEGMENT.bytes))
        if (word(at + SEGMENT.memsz) > 0) for (const field of [SEGMENT.vaddr, SEGMENT.paddr]) add(at + field, base);
    for (const { at } of loaded) add(at + SECTION.addr, base);
    add(HEADER.entry, base);

    return loaded
        .filter(({ flags }) => flags & SHF.execinstr)
        .reduce(
            (sum, one) => sum + replaceThunks(file.subarray(one.offset, one.offset + one.size), base + one.address),
            0,
        );
}

/** Nothing is decoded: a call counts if it leads exactly to a thunk, and the next instruction uses the thunk's register. */
function replaceThunks(code: Buffer, address: number): number {
    let count = 0;
    for (let at = code.indexOf(CALL); at >= 0 && at + 7 <= code.length; at = code.indexOf(CALL, at + 1)) {
        const next = at + 5;
        const target = next + code.readInt32LE(at + 1);
        if (target < 0 || target + 4 > code.length) continue;
        const thunk = code.readUInt32BE(target);
        if ((thunk & 0xffc7_ffff) >>> 0 !== 0x8b04_24c3) continue; // mov (%esp), %REG; ret
        const register = (thunk >> 19) & 7;
        // `offset(%REG)` after an opcode of up to three bytes, or `mov $offset, %REG` for the current goroutine
        const isUsed = code.subarray(next + 1, next + 4).some(byte => (byte & 0xc7) === (0x80 | register));
        // gcc follows it with `add $distance, %REG`, which has a shorter form for eax
        const isAdded = code.readUInt16BE(next) === (0x81c0 | register) || (register === EAX && code[next] === 0x05);
        if (!isUsed && !isAdded && code.readUInt16BE(next) !== (0xc7c0 | register)) continue;
        code[at] = MOVE_CONSTANT | register;
        code.writeUInt32LE(address + next, at + 1);
        at = next - 1;
        count++;
    }
    return count;
}
