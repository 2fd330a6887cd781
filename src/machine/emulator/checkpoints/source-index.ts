import { HASH_WORDS } from "./page-hasher";
import type { Source } from "./source";

const ENTRY_WORDS = HASH_WORDS + 1;
/** A source of a page; never 0, which marks a free entry (`SAME` is no place to find a content at). */
const SOURCE = HASH_WORDS;

/**
 * Finds a page's content by its hash. A save asks for tens of thousands while the guest stands still, and a `Map` would
 * need a string for each.
 */
export class SourceIndex {
    #entries = new Uint32Array(1024 * ENTRY_WORDS);
    #size = 0;

    get size(): number {
        return this.#size;
    }

    /** The content whose hash is `hashes[at..]`; undefined if it is not known. */
    get(hashes: Uint32Array, at = 0): Source | undefined {
        return this.#entries[this.#find(hashes, at) + SOURCE] || undefined;
    }

    /** The first source of a content stays. */
    add(hashes: Uint32Array, at: number, source: Source): void {
        const entry = this.#find(hashes, at);
        if (this.#entries[entry + SOURCE]) return;
        this.#entries.set(hashes.subarray(at, at + HASH_WORDS), entry);
        this.#entries[entry + SOURCE] = source;
        this.#size++;
        if (2 * this.#size * ENTRY_WORDS > this.#entries.length) this.#grow();
    }

    /** Where the entry is, or would be. */
    #find(hashes: Uint32Array, at: number): number {
        const entries = this.#entries;
        const mask = entries.length / ENTRY_WORDS - 1;
        for (let place = hashes[at]! & mask; ; place = (place + 1) & mask) {
            const entry = place * ENTRY_WORDS;
            if (!entries[entry + SOURCE] || isEqual(entries, entry, hashes, at)) return entry;
        }
    }

    #grow(): void {
        const before = this.#entries;
        this.#entries = new Uint32Array(before.length * 2);
        for (let entry = 0; entry < before.length; entry += ENTRY_WORDS)
            if (before[entry + SOURCE])
                this.#entries.set(before.subarray(entry, entry + ENTRY_WORDS), this.#find(before, entry));
    }
}

/** Whether two hashes are the same. */
export function isEqual(one: Uint32Array, at: number, other: Uint32Array, from: number): boolean {
    for (let word = 0; word < HASH_WORDS; word++) if (one[at + word] !== other[from + word]) return false;
    return true;
}
