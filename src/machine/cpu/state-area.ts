/**
 * Divides STATE_AREA among the files that keep something there. Linked code holds these addresses, and the linker's thread
 * imports the files in another order than the guest's, so one allocator for all would give each thread its own layout.
 */
import { STATE_AREA } from "./layout";
import { cell, type Cell } from "./wasm/statements";

/** Bytes, in multiples of 16. The registers get the rest. */
const PARTS = {
    flags: 32,
    tlb: 16,
    access: 16,
    faults: 16,
    debug: 16,
    counters: 16,
    decoder: 64,
    dispatcher: 96,
    sse: 64,
    extended: 16,
    x87: 16,
    carryless: 256,
    registers: Infinity,
};

export interface StatePart {
    /** Aligned to its size, up to 16 bytes. */
    allocate(bytes: number): number;
    /** A cell that snapshots leave out. */
    scratch(size: number): Cell;
}

/** Only one file may use a part. */
export function statePart(name: keyof typeof PARTS): StatePart {
    const before = Object.values(PARTS).slice(0, Object.keys(PARTS).indexOf(name));
    let next = before.reduce((sum, bytes) => sum + bytes, STATE_AREA.start);
    const end = Math.min(next + PARTS[name], STATE_AREA.end);
    function allocate(bytes: number): number {
        const alignment = Math.min(bytes, 16);
        const address = Math.ceil(next / alignment) * alignment;
        next = address + bytes;
        if (next > end) throw new RangeError(`the part "${name}" of the CPU's state area is full`);
        return address;
    }
    return { allocate, scratch: size => cell(size, allocate(size)) };
}
