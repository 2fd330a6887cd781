/**
 * Prelinks libjvm, so that all JVMs share its code.
 *
 * On i386, its busiest parts are not position-independent. The loader patches 600 pages of them, so each process has
 * its own copy, which v86 must interpret and compile anew.
 */
import { DrydockError } from "../../../shared/errors";
import { ElfFile } from "../formats/elf-file";
import { relocate } from "../formats/fixed-address";
import { inlineThreadLookup } from "./thread-lookup";

/**
 * The loader takes it as a hint, which Linux follows if the range is free. It ends just below our class archives,
 * far above programs and their heaps. Other mappings are placed from the top down.
 */
export const JVM_ADDRESS = 0x0f00_0000;

// Names and numbers are those of elf(5).
const R_386 = { absolute: 1, pc32: 2, relative: 8 };
const [DT_PLTGOT, DT_FLAGS, DF_BIND_NOW] = [3, 30, 8];
/** Of a relocation. */
const PAIR_BYTES = 8;
const PLT_ENTRY_BYTES = 16;
/** `jmp *offset(%ebx)` and `jmp *address` */
const [JUMP_BY_GOT, JUMP_BY_ADDRESS] = [0xffa3, 0xff25];

/** Changes `library` in place. Throws "image.prelink". */
export function prelink(library: Buffer): void {
    const elf = new ElfFile(library);
    const dynamic = elf.dynamic();
    if (!((dynamic.get(DT_FLAGS) ?? 0) & DF_BIND_NOW))
        throw new DrydockError(
            "image.prelink",
            "Debian's libjvm cannot be prelinked: lazy binding needs the GOT in a register.",
            "Compare it with what src/image/builder/java/prelink.ts expects.",
        );
    const got = dynamic.get(DT_PLTGOT) ?? 0;
    bindText(elf, makePltAbsolute(elf, got));
    inlineThreadLookup(elf, JVM_ADDRESS + got);
    relocate(library, JVM_ADDRESS);
}

/** Afterwards, code without the GOT in %ebx can call through the PLT too. Returns its entries by symbol number. */
function makePltAbsolute(elf: ElfFile, got: number): Map<number, number> {
    const { bytes } = elf;
    const plt = elf.section(".plt");
    const symbolOfSlot = new Map(
        elf.entries(".rel.plt", PAIR_BYTES).map(at => [bytes.readUInt32LE(at), bytes.readUInt32LE(at + 4) >>> 8]),
    );
    const entries = new Map<number, number>();
    for (const at of elf.entries(".plt", PLT_ENTRY_BYTES)) {
        if (bytes.readUInt16BE(at) !== JUMP_BY_GOT) continue;
        const slot = got + bytes.readInt32LE(at + 2);
        bytes.writeUInt16BE(JUMP_BY_ADDRESS, at);
        bytes.writeUInt32LE(JVM_ADDRESS + slot, at + 2);
        entries.set(symbolOfSlot.get(slot)!, plt.address + at - plt.offset);
    }
    return entries;
}

/** Resolves the symbols that the code refers to directly. The loader still patches the few without a PLT entry. */
function bindText(elf: ElfFile, pltEntries: ReadonlyMap<number, number>): void {
    const { bytes } = elf;
    const text = elf.section(".text");
    for (const at of elf.entries(".rel.dyn", PAIR_BYTES)) {
        const [address, type, number] = [bytes.readUInt32LE(at), bytes[at + 4], bytes.readUInt32LE(at + 4) >>> 8];
        if (address < text.address || address >= text.address + text.size) continue;
        const place = elf.offsetOf(address);
        const [addend, symbol, entry] = [bytes.readInt32LE(place), elf.symbols[number]!, pltEntries.get(number)];
        if (type === R_386.pc32 && entry !== undefined) {
            bytes.writeInt32LE(entry + addend - address, place);
            bytes.fill(0, at, at + PAIR_BYTES); // R_386_NONE
        } else if (type === R_386.absolute && symbol.isDefined) {
            bytes.writeUInt32LE(symbol.address + addend, place);
            bytes.writeUInt32LE(R_386.relative, at + 4);
        }
    }
}
