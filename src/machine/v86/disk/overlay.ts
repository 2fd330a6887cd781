/**
 * What the guest has written, on top of a disk that does not change. Sectors are kept in slabs, so that a sequential
 * 100 MB write needs 1,600 slabs and a single block needs one. Zeros take no memory: who tries out a full disk fills it
 * with them.
 */
import { diskOutgrown } from "../../errors";

export const SECTOR_BYTES = 512;
const SLAB_SECTORS = 128;
export const SLAB_BYTES = SLAB_SECTORS * SECTOR_BYTES;

const ZEROS = new Uint8Array(SLAB_BYTES);

export interface Slab {
    readonly bytes: Uint8Array;
    /** 1 for each sector that has been written. */
    readonly written: Uint8Array;
}

export class Overlay {
    #slabs = new Map<number, Slab>();
    #frozen = new WeakSet<Slab>();
    #sectors = 0;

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
            if (slab.bytes !== ZEROS) slab.bytes.set(piece, within);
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
        this.#eachSector(start, target.byteLength, (slab, within, at, count) =>
            target.set(slab.bytes.subarray(within, within + count), at),
        );
    }

    /** True if the whole range has been written, so that the disk below need not be read. */
    covers(start: number, length: number): boolean {
        let covered = 0;
        this.#eachSector(start, length, (_slab, _within, _at, count) => (covered += count));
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
                        bytes: slab.bytes.slice(first * SECTOR_BYTES, sector * SECTOR_BYTES) as Uint8Array<ArrayBuffer>,
                    });
                else sector++;
            }
        }
        return runs;
    }

    /**
     * What has been written so far, by slab: slab `n` begins at byte `n * SLAB_BYTES`. It does not change any more;
     * later writes go to copies. A slab that nobody has written to since the last call is the same object.
     */
    freeze(): ReadonlyMap<number, Slab> {
        for (const slab of this.#slabs.values()) this.#frozen.add(slab);
        return new Map(this.#slabs);
    }

    /** `forZeros`: nothing else is about to be written. */
    #writable(index: number, forZeros: boolean): Slab {
        const slab = this.#slabs.get(index);
        const { bytes, written } = slab ?? { bytes: ZEROS, written: new Uint8Array(SLAB_SECTORS) };
        const staysZero = forZeros && bytes === ZEROS;
        if (slab && !this.#frozen.has(slab) && (bytes !== ZEROS || staysZero)) return slab;
        const own = {
            bytes: staysZero ? ZEROS : copyOf(bytes),
            written: written.slice(),
        };
        this.#slabs.set(index, own);
        return own;
    }

    /**
     * Calls `visit` for each written sector, or part of a sector, in the range: offset in the slab, offset in the
     * range, bytes.
     */
    #eachSector(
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
            const count = Math.min(SECTOR_BYTES - (within % SECTOR_BYTES), length - done);
            if (slab.written[Math.floor(within / SECTOR_BYTES)]) visit(slab, within, done, count);
            done += count;
        }
    }
}

const isZero = (byte: number): boolean => byte === 0;

function copyOf(bytes: Uint8Array): Uint8Array {
    try {
        return bytes.slice();
    } catch (thrown) {
        throw diskOutgrown(thrown);
    }
}
