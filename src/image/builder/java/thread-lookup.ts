/**
 * On i386, the code that a JVM generates calls a C++ function to find its thread: at each return, allocation and call
 * into the VM. Each call leaves its page twice, which is what costs v86 most. One `mov` does the same.
 */
import type { ElfFile } from "../formats/elf-file";

/** Thread::current(), which reads a thread-local variable. */
const CURRENT = "_ZN6Thread7currentEv";
/** MacroAssembler::get_thread(Register), which emits the call. */
const GET_THREAD = "_ZN14MacroAssembler10get_threadE8Register";
/** Assembler::prefix(Prefix), which emits any one byte. */
const EMIT_BYTE = "_ZN9Assembler6prefixENS_6PrefixE";

/** `mov %gs:0, %eax; add slot(%ebx), %eax`, up to the slot's offset. The slot in the GOT has the variable's offset. */
const READS_VARIABLE = Buffer.from("65a1000000000383", "hex");
/** Of `mov %gs:offset, %REG`. */
const EMITTED_BYTES = 7;

function littleEndian(value: number): number[] {
    const bytes = Buffer.alloc(4);
    bytes.writeInt32LE(value);
    return [...bytes];
}

/** `got`: its address at run time. A library of another shape is left as it is, which only costs time. */
export function inlineThreadLookup(elf: ElfFile, got: number): void {
    const symbols = elf.symbolsOf(".symtab", ".strtab");
    const [current, getThread, emitByte] = [CURRENT, GET_THREAD, EMIT_BYTE].map(name =>
        symbols.find(symbol => symbol.name === name),
    );
    if (!current || !getThread || !emitByte) return;
    const body = elf.bytes.subarray(elf.offsetOf(current.address)).subarray(0, current.size);
    const read = body.indexOf(READS_VARIABLE);
    if (read < 0) return;
    const slot = got + body.readInt32LE(read + READS_VARIABLE.length);

    // The new get_thread puts a spare byte and the instruction on the stack, and emits it from there.
    const code = [
        ...[0xff, 0x35, ...littleEndian(slot)], // push slot
        ...[0x8b, 0x44, 0x24, 12], // mov 12(%esp), %eax: the register's number
        ...[0xc1, 0xe0, 27], // shl $27, %eax
        ...[0x0d, 0x00, 0x65, 0x8b, 0x05], // or $0x058b6500, %eax
        0x50, // push %eax
    ];
    for (let byte = 1; byte <= EMITTED_BYTES; byte++) {
        code.push(0xff, 0x74, 0x24, byte); // push byte(%esp)
        code.push(0xff, 0x74, 0x24, 16); // push 16(%esp): this
        code.push(0xe8, ...littleEndian(emitByte.address - (getThread.address + code.length + 5))); // call
        code.push(0x83, 0xc4, 8); // add $8, %esp
    }
    code.push(0x83, 0xc4, 8, 0xc3); // add $8, %esp; ret
    const end = getThread.address + code.length;
    const isRelocated = elf.entries(".rel.dyn", 8).some(at => {
        const address = elf.bytes.readUInt32LE(at);
        return address >= getThread.address && address < end;
    });
    if (code.length > getThread.size || isRelocated) return;
    elf.bytes.set(code, elf.offsetOf(getThread.address));
}
