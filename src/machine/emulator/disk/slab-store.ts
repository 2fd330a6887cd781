/** Holds what the guest has written: the slabs used last in memory, and the others in a scratch file. */
import { diskOutgrown } from "../../errors";

export const SLAB_BYTES = 64 * 1024;

/** 64 MB, which most lessons never exceed. */
const CACHED_SLABS = 1024;
/** The file grows by 32 MB at a time. */
const GROWTH_SLABS = 512;
/** Bytes of the quota that the file leaves free, so that the student's files and progress can still be saved. */
const HEADROOM = 64 << 20;
/** 512 MB. While the file cannot grow, memory takes so many before the guest has to wait. */
const MOST_CACHED_SLABS = 8192;
const RETRY_MILLISECONDS = 3000;

/** The part of FileSystemSyncAccessHandle that is used. Each method throws if the storage is full. */
export interface ScratchFile {
    read(bytes: Uint8Array, options: { at: number }): number;
    write(bytes: Uint8Array, options: { at: number }): number;
    truncate(bytes: number): void;
}

export interface Scratch {
    /** Called once, when memory begins to fill. If it rejects, everything stays in memory. */
    open(): Promise<ScratchFile>;
    /** The storage is full, and so is the memory set aside for that. Called with undefined when there is room again. */
    onFull(cause: unknown): void;
}

/** Stands for one slab's content. */
export interface Slot {
    /** Its place in the file, in slabs. */
    position: number | undefined;
    isDirty: boolean;
}

export class SlabStore {
    /** The least recently used first. */
    readonly #cached = new Map<Slot, Uint8Array>();
    readonly #freePositions: number[] = [];
    #hasOpened = false;
    #file: ScratchFile | undefined;
    #fileSlabs = 0;
    /** Why the last write to the file failed. No other is tried before `#retry`. */
    #failure: unknown;
    #isFull = false;

    constructor(
        private readonly scratch?: Scratch,
        private readonly limits = { cached: CACHED_SLABS, mostCached: MOST_CACHED_SLABS },
    ) {}

    /** Keeps a copy. This and the others throw "vm.disk-outgrown" if there is no memory for a slab. */
    add(content: Uint8Array): Slot {
        const slot: Slot = { position: undefined, isDirty: true };
        const bytes = newSlab();
        bytes.set(content);
        this.#cache(slot, bytes);
        return slot;
    }

    /** Do not change the bytes. They are current until the slot is modified. */
    read(slot: Slot): Uint8Array {
        const cached = this.#cached.get(slot);
        if (cached) {
            this.#cached.delete(slot);
            this.#cached.set(slot, cached);
            return cached;
        }
        const bytes = newSlab();
        if (this.#file!.read(bytes, { at: slot.position! * SLAB_BYTES }) < SLAB_BYTES)
            throw new Error("the disk's scratch file has been cut short");
        this.#cache(slot, bytes);
        return bytes;
    }

    write(slot: Slot, offset: number, bytes: Uint8Array): void {
        this.read(slot).set(bytes, offset);
        slot.isDirty = true;
    }

    free(slot: Slot): void {
        this.#cached.delete(slot);
        if (slot.position !== undefined) this.#freePositions.push(slot.position);
    }

    /** `bytes` must be the whole content already: later reads trust the cache. */
    #cache(slot: Slot, bytes: Uint8Array): void {
        if (!this.#hasOpened && this.#cached.size >= this.limits.cached / 2) void this.#open();
        this.#evict();
        this.#cached.set(slot, bytes);
    }

    async #open(): Promise<void> {
        this.#hasOpened = true;
        this.#file = await this.scratch?.open().catch((thrown: unknown) => {
            console.warn("The VM's disk stays in memory.", thrown);
            return undefined;
        });
    }

    #evict(): void {
        const file = this.#file;
        if (!file || this.#cached.size < this.limits.cached) return;
        try {
            for (const [slot, bytes] of this.#failure === undefined ? this.#cached : []) {
                if (slot.isDirty) this.#writeBack(file, slot, bytes);
                this.#cached.delete(slot);
                if (this.#cached.size < this.limits.cached) break;
            }
        } catch (thrown) {
            this.#failure = thrown;
            setTimeout(() => this.#retry(), RETRY_MILLISECONDS);
        }
        const isFull = this.#failure !== undefined && this.#cached.size >= this.limits.mostCached;
        if (isFull !== this.#isFull) this.scratch!.onFull(isFull ? this.#failure : undefined);
        this.#isFull = isFull;
    }

    #retry(): void {
        this.#failure = undefined;
        this.#evict();
    }

    #writeBack(file: ScratchFile, slot: Slot, bytes: Uint8Array): void {
        if (slot.position === undefined && this.#freePositions.length === 0) {
            const slabs = this.#fileSlabs + GROWTH_SLABS;
            file.truncate(slabs * SLAB_BYTES + HEADROOM);
            file.truncate(slabs * SLAB_BYTES);
            for (let position = slabs - 1; position >= this.#fileSlabs; position--) this.#freePositions.push(position);
            this.#fileSlabs = slabs;
        }
        slot.position ??= this.#freePositions.pop()!;
        if (file.write(bytes, { at: slot.position * SLAB_BYTES }) < SLAB_BYTES)
            throw new Error("a write was cut short");
        slot.isDirty = false;
    }
}

function newSlab(): Uint8Array {
    try {
        return new Uint8Array(SLAB_BYTES);
    } catch (thrown) {
        throw diskOutgrown(thrown);
    }
}
