/** Finds the region that starts at an instruction: a hash table with linear probing. A key is an address in a profile. */
import type { MemoryViews } from "../host";
import { ENTRY_CACHE, ENTRY_CACHE_BITS, ENTRY_TABLE, ENTRY_TABLE_BITS, HASH_FACTOR } from "../layout";
import { block, branchIf, cell, pin, repeatWhile, variable, when } from "../wasm/statements";
import type { Value } from "../wasm/value";

/** `found` gets the region's number in the table of functions, and must not fall through. */
export function lookUpEntry(key: Value, found: (region: Value) => void): void {
    const hash = pin(key.mul(HASH_FACTOR));
    const cached = pin(hash.shr(32 - ENTRY_CACHE_BITS).shl(3));
    block(absent => {
        const probe = (): void => {
            const slot = variable(hash.shr(32 - ENTRY_TABLE_BITS).shl(3));
            repeatWhile(cell(4, slot, ENTRY_TABLE).ne(key), () => {
                branchIf(cell(4, slot, ENTRY_TABLE).isZero(), absent);
                slot.set(slot.add(8));
            });
            cell(8, cached, ENTRY_CACHE).set(cell(8, slot, ENTRY_TABLE));
        };
        when(cell(4, cached, ENTRY_CACHE).ne(key), probe, "unlikely");
        found(cell(4, cached, ENTRY_CACHE + 4));
    });
}

/** The index of the word at which probing for a key starts. */
const homeOf = (key: number): number => ENTRY_TABLE / 4 + 2 * (Math.imul(key, HASH_FACTOR) >>> (32 - ENTRY_TABLE_BITS));

export class EntryTable {
    constructor(private readonly memory: MemoryViews) {}

    has(key: number): boolean {
        return this.memory.words[this.#find(key)] === key;
    }

    add(key: number, region: number): void {
        const { words } = this.memory;
        const slot = this.#find(key);
        words[slot] = key;
        words[slot + 1] = region;
    }

    delete(key: number): void {
        const { words } = this.memory;
        words[ENTRY_CACHE / 4 + 2 * (Math.imul(key, HASH_FACTOR) >>> (32 - ENTRY_CACHE_BITS))] = 0;
        let gap = this.#find(key);
        // a gap would end the probing for the keys after it, so move those into it that may stand there
        for (let slot = gap + 2; words[slot] !== 0; slot += 2) {
            if (homeOf(words[slot]!) > gap) continue;
            words.copyWithin(gap, slot, slot + 2);
            gap = slot;
        }
        words[gap] = 0;
    }

    #find(key: number): number {
        const { words } = this.memory;
        let slot = homeOf(key);
        while (words[slot] !== 0 && words[slot] !== key) slot += 2;
        return slot;
    }
}
