/**
 * Takes points of a running machine. It knows by their hashes the pages that need not be stored again: those of the
 * snapshot, of the disk as far as it has been read, and of earlier points. What is left of 512 MB after a lesson with a
 * build and a web server is 40 MB, or 11 MB compressed.
 */
import { breath } from "../../../shared/async/yield";
import { concatBytes, type Bytes } from "../../../shared/bytes/bytes";
import { SECTOR_BYTES, type FrozenOverlay, type Slab } from "../disk/overlay";
import { SLAB_BYTES } from "../disk/slab-store";
import { PAGE_BYTES, type Run } from "../saved-state";
import type { DiskPages } from "./disk-pages";
import { DISK_ENTRY, endOf, type PackUse, type PointDraft } from "./draft";
import { HASH_WORDS, PageHasher } from "./page-hasher";
import { KIND, kindOf, numberOf, sourceOf, ZERO, type Kind, type Source } from "./source";
import { isEqual, SourceIndex } from "./source-index";

const SLAB_BLOCKS = SLAB_BYTES / PAGE_BYTES;
const BLOCK_SECTORS = PAGE_BYTES / SECTOR_BYTES;

/** Slabs between two breaths: a millisecond's work. */
const SLABS_IN_A_ROW = 32;

/** Pages copied between two breaths: some milliseconds' work. */
const PAGES_IN_A_ROW = 2048;

/**
 * A chunk of the disk is loaded at a restore if the memory needs this share of it, or more. The pages of the others are
 * stored: that is a fraction of the bytes, and fewer requests.
 */
const WORTH_LOADING = 1 / 4;

/** Pages that packs may hold in vain before a point is stored without them: 8 MB. */
const TOLERATED_PAGES = 2048;

/** The guest's memory within the emulator's; in bytes, whole pages. */
export interface GuestMemory {
    memory: WebAssembly.Memory;
    at: number;
    bytes: number;
}

/** What earlier points have stored, and later ones may use. */
export interface Stored {
    readonly packs: PackUse[];
    /** A draft that others count on has not been written. */
    readonly isBroken: boolean;
}

/** 64 MB. No more is in memory at once for compressing and writing, however much a save adds. */
export const BATCH_PAGES = 16384;

/** Pages that are stored nowhere yet, at most `BATCH_PAGES`. */
export interface Batch {
    pages: number;
    /** Call it once. */
    take(): Promise<Bytes>;
}

export type TakenMemory = { sources: Uint32Array<ArrayBuffer>; batches: Batch[] };
export type TakenDisk = { entries: Uint32Array<ArrayBuffer>; batches: Batch[] };

type Block = readonly [slab: Slab, block: number];

export class PointMaker {
    readonly #guest: GuestMemory;
    readonly #guestHasher: PageHasher;
    readonly #hasher: PageHasher;
    readonly #zero: Uint32Array;
    /** The hashes of the memory that a point is put on. */
    readonly #base: Uint32Array;
    /** The memory's hashes, used again for each point. */
    readonly #now: Uint32Array;
    /** What is in the image: pages of the snapshot, blocks of the disk. */
    readonly #image = new SourceIndex();
    /** Blocks of the disk in a chunk. */
    readonly #chunkBlocks: number;
    /** How many pages of the memory each chunk of the disk has, by its number. */
    #perChunk = new Map<number, number>();
    #stored = nothingStored();
    /** Of the last `takeMemory`. */
    #sources: Uint32Array | undefined;

    /** Call it when the snapshot is in place and the guest has not run yet. `runs`: the pages that are not zero. */
    static async create(guest: GuestMemory, runs: readonly Run[], chunkBytes: number): Promise<PointMaker> {
        const hashers = [await PageHasher.create(guest.memory), await PageHasher.create()] as const;
        return new PointMaker(guest, runs, chunkBytes / PAGE_BYTES, ...hashers);
    }

    private constructor(
        guest: GuestMemory,
        runs: readonly Run[],
        chunkBlocks: number,
        guestHasher: PageHasher,
        hasher: PageHasher,
    ) {
        this.#guest = guest;
        this.#chunkBlocks = chunkBlocks;
        this.#guestHasher = guestHasher;
        this.#hasher = hasher;
        this.#zero = hasher.hashBytes(new Uint8Array(PAGE_BYTES));
        this.#base = new Uint32Array((guest.bytes / PAGE_BYTES) * HASH_WORDS);
        for (let at = 0; at < this.#base.length; at += HASH_WORDS) this.#base.set(this.#zero, at);
        for (const { page, pages } of runs) {
            const hashes = this.#base.subarray(page * HASH_WORDS, (page + pages) * HASH_WORDS);
            guestHasher.hashPages(guest.at + page * PAGE_BYTES, pages, hashes);
            note(this.#image, hashes, KIND.snapshot, page);
        }
        this.#now = new Uint32Array(this.#base.length);
    }

    /** What the draft that is being taken may use. Its packs are known when the drafts before it have been written. */
    get stored(): Stored {
        return this.#stored;
    }

    /** A chunk of the image's disk has been read; `block` is the number of its first block. */
    noteDisk(block: number, bytes: Uint8Array): void {
        note(this.#image, this.#hasher.hashBytes(bytes), KIND.disk, block);
    }

    /** Copies of pages of the image's disk. Returns those that are as they were written, by number. */
    noteDiskPages({ numbers, hashes, pages }: DiskPages): Map<number, Uint8Array> {
        const whole = new Map<number, Uint8Array>();
        const found = this.#hasher.hashBytes(pages);
        numbers.forEach((number, at) => {
            if (!isEqual(found, at * HASH_WORDS, hashes, at * HASH_WORDS)) return;
            this.#image.add(hashes, at * HASH_WORDS, sourceOf(KIND.disk, number));
            whole.set(number, pages.subarray(at * PAGE_BYTES, (at + 1) * PAGE_BYTES));
        });
        return whole;
    }

    /**
     * Copies pages of the image's disk, as far as the memory still has them as it had when `sources` were taken. The next
     * `takeMemory` ends it.
     */
    async copyDiskPages(sources: Uint32Array, wanted: ReadonlySet<number>): Promise<DiskPages> {
        const { memory, at, bytes } = this.#guest;
        const left = new Set(wanted);
        const numbers: number[] = [];
        const hashes: Uint32Array[] = [];
        const pages: Uint8Array[] = [];
        const hash = new Uint32Array(HASH_WORDS);
        for (const [page, source] of sources.entries()) {
            if (this.#sources !== sources) break;
            if (kindOf(source) !== KIND.disk || !left.delete(numberOf(source))) continue;
            this.#guestHasher.hashPages(at + page * PAGE_BYTES, 1, hash);
            if (!isEqual(hash, 0, this.#now, page * HASH_WORDS)) continue; // the guest has used it for something else
            const guest = new Uint8Array(memory.buffer, at, bytes);
            numbers.push(numberOf(source));
            hashes.push(hash.slice());
            pages.push(guest.slice(page * PAGE_BYTES, (page + 1) * PAGE_BYTES));
            if (pages.length % PAGES_IN_A_ROW === 0) await breath();
        }
        return { numbers: Uint32Array.from(numbers), hashes: concatNumbers(hashes), pages: concatBytes(pages) };
    }

    /** The machine starts from a point with these stored pages. */
    noteStored(first: number, pages: Uint8Array): void {
        note(this.#stored.index, this.#hasher.hashBytes(pages), KIND.stored, first);
    }

    /** All packs of the point that the machine starts from. */
    notePacks(packs: readonly PackUse[]): void {
        this.#stored.packs = [...packs];
        this.#stored.next = endOf(packs);
    }

    /** The guest must stand still. */
    takeMemory(): TakenMemory {
        const { memory, at, bytes } = this.#guest;
        const now = this.#now;
        const pages = bytes / PAGE_BYTES;
        this.#guestHasher.hashPages(at, pages, now);
        this.#countChunks();
        const sources = (this.#sources = new Uint32Array(pages));
        const fresh: number[] = [];
        for (let page = 0, word = 0; page < pages; page++, word += HASH_WORDS) {
            if (isEqual(now, word, this.#base, word)) continue;
            const known = this.#find(now, word);
            if (known === undefined) fresh.push(page);
            sources[page] = known ?? this.#store(now, word);
        }
        const guest = new Uint8Array(memory.buffer, at, bytes);
        const batches = inBatches(fresh).map((numbers): Batch => {
            const contents = new Uint8Array(numbers.length * PAGE_BYTES);
            numbers.forEach((page, to) =>
                contents.set(guest.subarray(page * PAGE_BYTES, (page + 1) * PAGE_BYTES), to * PAGE_BYTES),
            );
            return { pages: numbers.length, take: () => Promise.resolve(contents) };
        });
        return { sources, batches };
    }

    /**
     * `overlay`: as it was when the memory was taken; the batches read it. The guest may run on. Call it once after
     * each `takeMemory`: the pages of both are numbered in this order.
     */
    async takeDisk(overlay: FrozenOverlay): Promise<TakenDisk> {
        const entries: Uint32Array[] = [];
        const fresh: Block[] = [];
        let sinceBreath = 0;
        for (const [index, slab] of overlay.slabs) {
            let known = this.#stored.slabs.get(slab);
            if (!known) {
                known = this.#takeSlab(index, slab, overlay.read(slab), fresh);
                this.#stored.slabs.set(slab, known);
                if (++sinceBreath % SLABS_IN_A_ROW === 0) await breath();
            }
            entries.push(known);
        }
        const batches = inBatches(fresh).map(blocks => ({
            pages: blocks.length,
            take: () => readBlocks(overlay, blocks),
        }));
        return { entries: concatNumbers(entries), batches };
    }

    /** The draft's new pages are stored in `pack`; `stored` is what it was taken with. */
    noteWritten({ state: { memory, disk }, packs }: PointDraft, pack: PackUse | undefined, stored: Stored): void {
        (stored as StoredPages).packs = pack ? [...packs, pack] : packs;
        const needed = new Set<Source>();
        const note = (source: Source) => kindOf(source) === KIND.stored && needed.add(source);
        memory.forEach(note);
        for (let at = 2; at < disk.length; at += DISK_ENTRY) note(disk[at]!);
        const held = stored.packs.reduce((sum, { pages }) => sum + pages, 0);
        if (held > 2 * needed.size + TOLERATED_PAGES) this.forgetStored();
    }

    /** The next point stores all that is not in the image. */
    forgetStored(): void {
        this.#stored = nothingStored();
    }

    /** A draft that was taken with this has not been written. Neither can the later ones be that were. */
    breakStored(stored: Stored): void {
        (stored as StoredPages).isBroken = true;
        if (this.#stored === stored) this.forgetStored();
    }

    #takeSlab(index: number, slab: Slab, bytes: Uint8Array, fresh: Block[]): Uint32Array {
        const hashes = this.#hasher.hashBytes(bytes);
        const entries: number[] = [];
        for (let block = 0, word = 0; block < SLAB_BLOCKS; block++, word += HASH_WORDS) {
            const sectors = slab.written.subarray(block * BLOCK_SECTORS, (block + 1) * BLOCK_SECTORS);
            const mask = sectors.reduce((bits, isWritten, sector) => bits | (isWritten << sector), 0);
            if (mask === 0) continue;
            const known = this.#find(hashes, word);
            if (known === undefined) fresh.push([slab, block]);
            entries.push(index * SLAB_BLOCKS + block, mask, known ?? this.#store(hashes, word));
        }
        return Uint32Array.from(entries);
    }

    #countChunks(): void {
        this.#perChunk.clear();
        const now = this.#now;
        for (let word = 0; word < now.length; word += HASH_WORDS) {
            if (isEqual(now, word, this.#base, word) || isEqual(now, word, this.#zero, 0)) continue;
            const source = this.#image.get(now, word);
            if (source === undefined || kindOf(source) !== KIND.disk) continue;
            const chunk = this.#chunkOf(source);
            this.#perChunk.set(chunk, (this.#perChunk.get(chunk) ?? 0) + 1);
        }
    }

    #chunkOf(source: Source): number {
        return Math.floor(numberOf(source) / this.#chunkBlocks);
    }

    #isWorthLoading(source: Source): boolean {
        return (this.#perChunk.get(this.#chunkOf(source)) ?? 0) >= WORTH_LOADING * this.#chunkBlocks;
    }

    /** undefined: it has to be stored. */
    #find(hashes: Uint32Array, at: number): Source | undefined {
        if (isEqual(hashes, at, this.#zero, 0)) return ZERO;
        const inImage = this.#image.get(hashes, at);
        if (inImage !== undefined && (kindOf(inImage) !== KIND.disk || this.#isWorthLoading(inImage))) return inImage;
        return this.#stored.index.get(hashes, at);
    }

    #store(hashes: Uint32Array, at: number): Source {
        const source = sourceOf(KIND.stored, this.#stored.next++);
        this.#stored.index.add(hashes, at, source);
        return source;
    }
}

interface StoredPages extends Stored {
    index: SourceIndex;
    packs: PackUse[];
    isBroken: boolean;
    /** The number of the next page that is stored. */
    next: number;
    /** The entries of slabs that have not changed since. */
    slabs: WeakMap<Slab, Uint32Array>;
}

const nothingStored = (): StoredPages => ({
    index: new SourceIndex(),
    packs: [],
    isBroken: false,
    next: 0,
    slabs: new WeakMap(),
});

const inBatches = <T>(pages: readonly T[]): T[][] =>
    Array.from({ length: Math.ceil(pages.length / BATCH_PAGES) }, (_, at) =>
        pages.slice(at * BATCH_PAGES, (at + 1) * BATCH_PAGES),
    );

async function readBlocks(overlay: FrozenOverlay, blocks: readonly Block[]): Promise<Bytes> {
    const contents = new Uint8Array(blocks.length * PAGE_BYTES);
    for (const [at, [slab, block]] of blocks.entries()) {
        contents.set(overlay.read(slab).subarray(block * PAGE_BYTES, (block + 1) * PAGE_BYTES), at * PAGE_BYTES);
        if ((at + 1) % PAGES_IN_A_ROW === 0) await breath();
    }
    return contents;
}

/** The hashes are those of the pages or blocks from number `first` on. */
function note(index: SourceIndex, hashes: Uint32Array, kind: Kind, first: number): void {
    for (let word = 0, number = first; word < hashes.length; word += HASH_WORDS, number++)
        index.add(hashes, word, sourceOf(kind, number));
}

function concatNumbers(parts: readonly Uint32Array[]): Uint32Array<ArrayBuffer> {
    const whole = new Uint32Array(parts.reduce((sum, { length }) => sum + length, 0));
    let at = 0;
    for (const part of parts) {
        whole.set(part, at);
        at += part.length;
    }
    return whole;
}
