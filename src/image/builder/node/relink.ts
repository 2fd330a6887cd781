/**
 * Changes libnode to run as if it were linked into its program, as in Node's own builds.
 *
 * As a shared library it looks up 65,000 of its own symbols at each start, calls itself through the PLT, and begins most
 * functions with a call that only finds the GOT. Each of those calls leaves its page, which is what costs v86 most.
 */
import { Decoder, DecoderOptions, Instruction } from "iced-x86";
import { DrydockError } from "../../../shared/errors";
import { ElfFile, type Section } from "../formats/elf-file";

/** node.c replaces this function, so it is still looked up. */
const REPLACED = "_ZN4node15SnapshotBuilder23GetEmbeddedSnapshotDataEv";

// Names and numbers are those of elf(5).
const R_386 = { absolute: 1, globDat: 6, jumpSlot: 7, relative: 8 };
const [STT_OBJECT, STT_FUNC] = [1, 2];
const [DT_PLTGOT, DT_FLAGS, DF_BIND_NOW] = [3, 30, 8];
/** Of a relocation. */
const PAIR_BYTES = 8;

const [CALL, JUMP, CALL_BYTES] = [0xe8, 0xe9, 5];
const EAX = 0;
const NOP_OF_FIVE_BYTES = [0x0f, 0x1f, 0x44, 0x00, 0x00];

export interface Relinked {
    symbols: number;
    calls: number;
    thunks: number;
}

const contains = ({ address, size }: Section, at: number): boolean => at >= address && at < address + size;

const unfit = (why: string): DrydockError =>
    new DrydockError(
        "image.relink",
        `Debian's libnode cannot be relinked: ${why}.`,
        "Compare it with what src/image/builder/node/relink.ts expects.",
    );

/**
 * Changes `library` in place, and counts the changes. `variable` is the address at which the program stores where the
 * library's GOT is. Throws "image.relink".
 */
export function relink(library: Buffer, variable: number): Relinked {
    const elf = new ElfFile(library);
    const dynamic = elf.dynamic();
    if (!((dynamic.get(DT_FLAGS) ?? 0) & DF_BIND_NOW)) throw unfit("lazy binding takes no relative relocations");
    const got = dynamic.get(DT_PLTGOT) ?? 0;
    const counts = {
        symbols: bindOwnSymbols(elf),
        calls: callDirectly(elf, got),
        thunks: loadGotFrom(elf, got, variable),
    };
    for (const [name, count] of Object.entries(counts)) if (count === 0) throw unfit(`it has no ${name} to change`);
    return counts;
}

/** What the linker's -Bsymbolic does. */
function bindOwnSymbols(elf: ElfFile): number {
    const { bytes } = elf;
    let count = 0;
    for (const at of [".rel.dyn", ".rel.plt"].flatMap(name => elf.entries(name, PAIR_BYTES))) {
        const type = bytes[at + 4]!;
        if (![R_386.absolute, R_386.globDat, R_386.jumpSlot].includes(type)) continue;
        const symbol = elf.symbols[bytes.readUInt32LE(at + 4) >>> 8]!;
        if (!symbol.isDefined || ![STT_FUNC, STT_OBJECT].includes(symbol.type) || symbol.name === REPLACED) continue;
        const place = elf.offsetOf(bytes.readUInt32LE(at));
        const addend = type === R_386.absolute ? bytes.readUInt32LE(place) : 0;
        bytes.writeUInt32LE((symbol.address + addend) >>> 0, place);
        bytes.writeUInt32LE(R_386.relative, at + 4);
        count++;
    }
    return count;
}

/** Bytes in the middle of an instruction can look like a call, so this decodes each function from its start. */
function callDirectly(elf: ElfFile, got: number): number {
    const { bytes } = elf;
    const [text, plt] = [elf.section(".text"), elf.section(".plt")];
    const code = bytes.subarray(text.offset, text.offset + text.size);

    /** An entry of the PLT is `jmp *slot(%ebx)`. Only the slots that were bound point into the text. */
    function bypassPlt(call: number): number {
        const next = text.address + call + CALL_BYTES;
        const entry = next + code.readInt32LE(call + 1);
        if (entry < plt.address || entry >= text.address) return 0;
        const jump = elf.offsetOf(entry);
        if (bytes.readUInt16BE(jump) !== 0xffa3) return 0;
        const target = bytes.readUInt32LE(elf.offsetOf(got + bytes.readInt32LE(jump + 2)));
        if (!contains(text, target)) return 0;
        code.writeInt32LE(target - next, call + 1);
        return 1;
    }

    // The decoder works on its own copy of the code.
    const [decoder, instruction] = [new Decoder(32, code, DecoderOptions.None), new Instruction()];
    let count = 0;
    for (const { type, address, size } of elf.symbols) {
        if (type !== STT_FUNC || !contains(text, address)) continue;
        let at = (decoder.position = address - text.address);
        for (const end = at + size; at < end; at += instruction.length) {
            decoder.decodeOut(instruction);
            if (instruction.isInvalid || at + instruction.length > end) break;
            if (code[at] === CALL || code[at] === JUMP) count += bypassPlt(at);
        }
    }
    decoder.free();
    instruction.free();
    return count;
}

/** `call __x86.get_pc_thunk.REG; add $distance, %REG` becomes `mov variable, %REG; nop`. */
function loadGotFrom(elf: ElfFile, got: number, variable: number): number {
    const text = elf.section(".text");
    const code = elf.bytes.subarray(text.offset, text.offset + text.size);
    let count = 0;
    for (let at = code.indexOf(CALL); at >= 0 && at + 2 * CALL_BYTES < code.length; at = code.indexOf(CALL, at + 1)) {
        const next = at + CALL_BYTES;
        const target = next + code.readInt32LE(at + 1);
        if (target < 0 || target + 4 > code.length) continue;
        const thunk = code.readUInt32BE(target);
        if ((thunk & 0xffc7_ffff) >>> 0 !== 0x8b04_24c3) continue; // mov (%esp), %REG; ret
        const register = (thunk >> 19) & 7;
        // Both the add and the mov have a shorter form for eax.
        const add = register === EAX ? [0x05] : [0x81, 0xc0 | register];
        const move = register === EAX ? [0xa1] : [0x8b, 0x05 | (register << 3)];
        if (add.some((byte, index) => code[next + index] !== byte)) continue;
        if (text.address + next + code.readInt32LE(next + add.length) !== got) continue;
        code.set(move, at);
        code.set(NOP_OF_FIVE_BYTES, code.writeUInt32LE(variable, at + move.length));
        count++;
    }
    return count;
}
