/**
 * What the guest has written, on top of a disk that does not change. Sectors are kept in slabs, so that a sequential
 * 100 MB write needs 1,600 slabs and a single block needs one. Zeros take no space: who tries out a full disk fills it
 * with them.
 */
import { SLAB_BYTES, SlabStore, type Slot } from "./slab-store";

export const SECTOR_BYTES = 512;
const SLAB_SECTORS = SLAB_BYTES / SECTOR_BYTES;

const ZEROS = new Uint8Array(SLAB_BYTES);

export interface Slab {
    /** undefined: all zeros. */
    readonly slot: Slot | undefined;
    /** 1 for each sector that has been written. */
    readonly written: Uint8Array;
}

/** The overlay at one moment. */
export interface FrozenOverlay {
    /** Slab `n` begins at byte `n * SLAB_BYTES`. One that nobody has written to since the last freeze is the same object. */
    slabs: ReadonlyMap<number, Slab>;
    read(slab: Slab): Uint8Array;
    /** Call it once, after the last `read`. */
    release(): void;
}

export class Overlay {
    #slabs = new Map<number, Slab>();
    #frozen = new WeakSet<Slab>();
    /** How many freezes have not been released. */
    #freezes = 0;
    /** What only those still need. */
    #replaced: Slot[] = [];
    #sectors = 0;

    constructor(private readonly store = new SlabStore()) {}

    /** Bytes of the disk that differ from the image. */
    get writtenBytes(): number {
        return this.#sectors * SECTOR_BYTES;
    }

    /**
     * `start` and the length of `bytes` must be multiples of the sector size. Keeps a copy. Throws "vm.disk-outgrown" if
     * the browser has no memory for it.
     */
    write(start: number, bytes: Uint8Array): void {
        for (let done = 0; done < bytes.byteLength;) {
            const at = start + done;
            const index = Math.floor(at / SLAB_BYTES);
            const within = at - index * SLAB_BYTES;
            const count = Math.min(SLAB_BYTES - within, bytes.byteLength - done);
            const piece = bytes.subarray(done, done + count);
            const slab = this.#writable(index, piece.every(isZero));
            if (slab.slot) this.store.write(slab.slot, within, piece);
            for (let sector = within / SECTOR_BYTES; sector < (within + count) / SECTOR_BYTES; sector++) {
                if (slab.written[sector]) continue;
                slab.written[sector] = 1;
                this.#sectors++;
            }
            done += count;
        }
    }

    /**
     * Copies what has been written over `target`, which holds the disk's bytes from `start` on. Any offset and length.
     */
    apply(start: number, target: Uint8Array): void {
        this.#eachRun(start, target.byteLength, (slab, within, at, count) =>
            target.set(this.#read(slab).subarray(within, within + count), at),
        );
    }

    /** True if the whole range has been written, so that the disk below need not be read. */
    covers(start: number, length: number): boolean {
        let covered = 0;
        this.#eachRun(start, length, (_slab, _within, _at, count) => (covered += count));
        return covered === length;
    }

    /** True if nothing in the range has been written. */
    isClean(start: number, length: number): boolean {
        for (let index = Math.floor(start / SLAB_BYTES); index * SLAB_BYTES < start + length; index++)
            if (this.#slabs.has(index)) return false;
        return true;
    }

    /** Everything that has been written, as runs sorted by offset. */
    runs(): { offset: number; bytes: Uint8Array<ArrayBuffer> }[] {
        const runs: { offset: number; bytes: Uint8Array<ArrayBuffer> }[] = [];
        for (const [index, slab] of [...this.#slabs].sort(([one], [other]) => one - other)) {
            for (let sector = 0; sector < SLAB_SECTORS;) {
                const first = sector;
                while (sector < SLAB_SECTORS && slab.written[sector]) sector++;
                if (sector > first)
                    runs.push({
                        offset: index * SLAB_BYTES + first * SECTOR_BYTES,
                        bytes: this.#read(slab).slice(first * SECTOR_BYTES, sector * SECTOR_BYTES),
                    });
                else sector++;
            }
        }
        return runs;
    }

    /** What has been written so far. It does not change until it is released: later writes go to copies. */
    freeze(): FrozenOverlay {
        for (const slab of this.#slabs.values()) this.#frozen.add(slab);
        this.#freezes++;
        return {
            slabs: new Map(this.#slabs),
            read: slab => this.#read(slab),
            release: () => {
                if (--this.#freezes === 0) for (const slot of this.#replaced.splice(0)) this.store.free(slot);
            },
        };
    }

    #read({ slot }: Slab): Uint8Array {
        return slot ? this.store.read(slot) : ZEROS;
    }

    /** `forZeros`: nothing else is about to be written. */
    #writable(index: number, forZeros: boolean): Slab {
        const slab = this.#slabs.get(index);
        if (slab && !this.#frozen.has(slab) && (slab.slot || forZeros)) return slab;
        let slot = slab?.slot;
        if (!slot) slot = forZeros ? undefined : this.store.add(ZEROS);
        else if (this.#freezes > 0) {
            // if the copy fails, the slot is still in use and must not be freed
            const copy = this.store.add(this.store.read(slot));
            this.#replaced.push(slot);
            slot = copy;
        }
        const own = { slot, written: slab?.written.slice() ?? new Uint8Array(SLAB_SECTORS) };
        this.#slabs.set(index, own);
        return own;
    }

    /**
     * Calls `visit` for each run of written bytes in the range: offset in the slab, offset in the
     * range, bytes.
     */
    #eachRun(
        start: number,
        length: number,
        visit: (slab: Slab, within: number, at: number, count: number) => void,
    ): void {
        for (let done = 0; done < length;) {
            const at = start + done;
            const index = Math.floor(at / SLAB_BYTES);
            const slab = this.#slabs.get(index);
            const within = at - index * SLAB_BYTES;
            if (!slab) {
                done += SLAB_BYTES - within;
                continue;
            }
            const first = Math.floor(within / SECTOR_BYTES);
            const isWritten = slab.written[first]!;
            const end = slab.written.indexOf(1 - isWritten, first);
            const count = Math.min((end < 0 ? SLAB_BYTES : end * SECTOR_BYTES) - within, length - done);
            if (isWritten) visit(slab, within, done, count);
            done += count;
        }
    }
}

const isZero = (byte: number): boolean => byte === 0;
