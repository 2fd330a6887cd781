/** A PC without devices for our CPU. Its program sets some registers, waits, and then writes them to memory. */
import type { V86Cpu } from "../../../src/machine/v86/v86";

const RAM = { start: 1 << 20, bytes: 1 << 20 };

/** Physical and virtual addresses. */
export const AT = { pageTables: 0x1000, program: 0x4000, proceed: 0x5000, results: 0x5008 };

const PROGRAM = [
    "b011 e620 b030 e621 b004 e621 b001 e621", // initialise the master PIC
    "b0fa e621", // and set its mask
    "48bb efcdab8967452301", // mov rbx, 0x0123456789abcdef
    "66480f6edb", // movq xmm3, rbx
    "dbe3 d9eb", // fninit; fldpi
    "4839db f9", // cmp rbx, rbx; stc
    "8b0c2500500000 e3f7", // wait: mov ecx, [proceed]; jrcxz wait
    "66480f7ed8 4811d8", // movq rax, xmm3; adc rax, rbx
    "4889042508500000", // mov [results], rax
    "dd1c2510500000", // fstp qword [results + 8]
    "e421 88042518500000", // in al, 0x21; mov [results + 16], al
    "f4", // hlt
];

/** `memoryBytes`: enough for the CPU's tables. */
export function barePc(memoryBytes: number): { pc: V86Cpu; ram: Buffer } {
    const memory = new WebAssembly.Memory({ initial: Math.ceil(memoryBytes / 65_536) });
    const ram = Buffer.from(memory.buffer, RAM.start, RAM.bytes);
    // one large page maps each address to itself
    [0x2003, 0x3003, 0x83].forEach((entry, level) => ram.writeUInt32LE(entry, AT.pageTables + level * 0x1000));
    ram.write(PROGRAM.join("").replaceAll(" ", ""), AT.program, "hex");
    const pc = {
        wasm_memory: memory,
        mem8: ram,
        devices: { uart0: {} },
        io: { ports: [] },
        get_state: () => [],
        set_state: () => undefined,
    };
    return { pc: pc as unknown as V86Cpu, ram };
}
