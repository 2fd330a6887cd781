/** The points of the machine in this thread: starts it from one, and takes new ones. */
import pLimit from "p-limit";
import type { ChunkStore } from "../disk/chunk-store";
import type { GuestDisk } from "../disk/guest-disk";
import type { FrozenOverlay } from "../disk/overlay";
import { noPointStorage, pointOfOtherImage } from "../../errors";
import type { ImageFile } from "../../image/image";
import { PAGE_BYTES, type Run } from "../saved-state";
import { endOf, type PointDraft } from "../checkpoints/draft";
import type { NamedFile } from "../checkpoints/exported";
import { placePoint } from "../checkpoints/place-checkpoint";
import { BATCH_PAGES, PointMaker, type Batch, type Stored } from "../checkpoints/checkpoint-maker";
import type { OpenPoint } from "../checkpoints/open-checkpoint";
import type { PointStore, Written } from "../checkpoints/checkpoint-store";
import type { KeptPoint, PointLabel } from "../../checkpoints";
import { readStoredPages } from "../checkpoints/stored-pages";
import { refuseOtherDisk } from "../legacy/version-1-base";
import { TOUCHED_AT_START, type Emulator } from "./emulator";
import { settled, valueOf } from "./settled";

/** Where points are kept. In the browser, `write` works in a thread of its own. */
export type PointKeeping = Pick<PointStore, "open" | "write" | "writePack" | "writeDiskPages">;

/** For a machine that has no place for points. */
export const nowhere: PointKeeping = {
    open: () => Promise.reject(noPointStorage()),
    write: () => Promise.reject(noPointStorage()),
    writePack: () => Promise.reject(noPointStorage()),
    writeDiskPages: () => Promise.reject(noPointStorage()),
};

/** What a point needs to know of its machine. */
export type PointBasis = Pick<PointDraft, "image" | "memory" | "onSnapshot">;

export interface PreparedPoint extends OpenPoint {
    /** If it is on a base of its own. `withPacks` makes them readable. */
    listedPacks?: Record<string, ImageFile>;
}

/** A draft before it is known what the ones before it have stored. */
type TakenPoint = Omit<PointDraft, "packs" | "contents"> & { stored: Stored; batches: Batch[] };

/** Runs the work while the guest stands still and none of its disk reads is under way. */
export type StandStill = <T>(work: () => Promise<T>) => Promise<T>;

export interface MachineParts {
    emulator: Pick<Emulator, "guestMemory" | "macAddress" | "saveDevices" | "advance">;
    disk: Pick<GuestDisk, "overlay">;
    chunks: Pick<ChunkStore, "table" | "load" | "onLoaded">;
}

export class MachinePoints {
    readonly #keeping: PointKeeping;
    readonly #emulator: MachineParts["emulator"];
    readonly #disk: MachineParts["disk"];
    readonly #chunks: MachineParts["chunks"];
    readonly #basis: PointBasis;
    readonly #maker: PointMaker;
    readonly #taking = pLimit(1);
    readonly #writing = pLimit(1);
    /** The packs of the prebuilt checkpoint, until the first write. */
    #prebuilt: NamedFile[] = [];

    /** Call it before the guest runs. `runs`: the pages of its memory that are not zero. */
    static async create(
        keeping: PointKeeping,
        parts: MachineParts,
        basis: PointBasis,
        runs: readonly Run[],
    ): Promise<MachinePoints> {
        const maker = await PointMaker.create(parts.emulator.guestMemory, runs, parts.chunks.table.chunkBytes);
        return new MachinePoints(keeping, parts, basis, maker);
    }

    private constructor(
        keeping: PointKeeping,
        { emulator, disk, chunks }: MachineParts,
        basis: PointBasis,
        maker: PointMaker,
    ) {
        this.#keeping = keeping;
        this.#emulator = emulator;
        this.#disk = disk;
        this.#chunks = chunks;
        this.#basis = basis;
        this.#maker = maker;
        const { chunkBytes } = chunks.table;
        chunks.onLoaded = (chunk, bytes) => maker.noteDisk((chunk * chunkBytes) / PAGE_BYTES, bytes);
    }

    /**
     * The machine must stand as `basis` says, and not have run yet. Rejects with "point.other-image" if a version 1
     * checkpoint turns out to be of another build (version-1-base.ts); the machine must not run then.
     */
    async restore(point: OpenPoint): Promise<void> {
        const { record, state, readDiskPages } = point;
        const namesImage = record.image !== this.#basis.image;
        const checksMac = namesImage && record.onSnapshot;
        const { macAddress } = this.#emulator;
        this.#maker.notePacks(record.packs);
        const { memory, at, bytes } = this.#emulator.guestMemory;
        const copied = new Map<number, Uint8Array>();
        // copies under an image id may be of any build with that id
        if (!checksMac)
            await readDiskPages?.(pages => {
                for (const [number, page] of this.#maker.noteDiskPages(pages)) copied.set(number, page);
            });
        if (namesImage) await refuseOtherDisk(record, copied, this.#chunks);
        const guest = new Uint8Array(memory.buffer, at, bytes);
        if (!this.#basis.onSnapshot) guest.fill(0, 0, TOUCHED_AT_START);
        const changed = await placePoint(
            state,
            {
                loadChunk: chunk => this.#chunks.load(chunk),
                chunkBytes: this.#chunks.table.chunkBytes,
                readPages: place =>
                    readStoredPages(point, (first, pages) => {
                        this.#maker.noteStored(first, pages);
                        place(first, pages);
                    }),
                copied: number => copied.get(number),
            },
            {
                memory: guest,
                writeDisk: (start, block) => this.#disk.overlay.write(start, block),
            },
        );
        await this.#emulator.advance(state.devices, changed);
        if (checksMac && this.#emulator.macAddress !== macAddress)
            throw pointOfOtherImage(record.image, new Error("its snapshot is of another boot"));
    }

    /** As `restore`, from a point that is not kept where the next ones will be: the first of those stores its packs. */
    async restorePrepared(point: PreparedPoint): Promise<void> {
        await this.restore(point);
        if (this.#keeping === nowhere) return;
        for (const { name } of point.record.packs) this.#prebuilt.push([name, (await point.read(name))!]);
    }

    /**
     * `page` is called when the guest stands still. The next point may be taken while this one is being written. Rejects as
     * `Machine.keep` does.
     */
    async keep(label: PointLabel, standStill: StandStill, page: () => Promise<string>): Promise<KeptPoint> {
        for (;;) {
            let overlay: FrozenOverlay | undefined;
            const freeze = (): FrozenOverlay => (overlay = this.#disk.overlay.freeze());
            const point = await this.#taking(async () => {
                try {
                    return await this.#take(label, standStill, page, freeze);
                } catch (thrown) {
                    this.#maker.forgetStored(); // it may count on this one's pages
                    throw thrown;
                }
            })
                .then(taken => this.#writing(() => this.#write(taken)))
                .finally(() => overlay?.release());
            // without one, points that it counted on have been removed meanwhile: the next draft has everything
            if (point) return point;
        }
    }

    async #write({ stored, batches, ...taken }: TakenPoint): Promise<KeptPoint | undefined> {
        if (stored.isBroken) return undefined;
        const prebuilt = this.#prebuilt.splice(0).filter(([name]) => stored.packs.some(pack => pack.name === name));
        const draft: PointDraft = { ...taken, packs: [...stored.packs], prebuilt, contents: [] };
        const isLarge = batches.reduce((sum, { pages }) => sum + pages, 0) > BATCH_PAGES;
        let written: Written | undefined;
        try {
            for (let batch = batches.shift(); batch; batch = batches.shift()) {
                const contents = await batch.take();
                if (!isLarge) draft.contents.push(contents);
                else
                    draft.packs.push({
                        name: await this.#keeping.writePack(contents),
                        first: endOf(draft.packs),
                        pages: batch.pages,
                    });
            }
            written = await this.#keeping.write(draft);
        } finally {
            if (!written) this.#maker.breakStored(stored);
        }
        if (!written) return undefined;
        this.#maker.noteWritten(draft, written.pack, stored);
        await this.#copyDiskPages(draft, written.uncopied);
        return written.point;
    }

    /** The point is safe without them, so nobody waits until they are written, or hears if they are not. */
    async #copyDiskPages({ image, state }: PointDraft, uncopied: ReadonlySet<number>): Promise<void> {
        if (uncopied.size === 0) return;
        const pages = await this.#maker.copyDiskPages(state.memory, uncopied);
        this.#keeping
            .writeDiskPages(image, pages)
            .catch((thrown: unknown) => console.warn("The next start of this machine will load more.", thrown));
    }

    async #take(
        label: PointLabel,
        standStill: StandStill,
        page: () => Promise<string>,
        freeze: () => FrozenOverlay,
    ): Promise<TakenPoint> {
        const taken = await standStill(async () => ({
            devices: await this.#emulator.saveDevices(),
            memory: this.#maker.takeMemory(),
            overlay: freeze(),
            page: settled(page()),
        }));
        const disk = await this.#maker.takeDisk(taken.overlay);
        return {
            label,
            page: valueOf(await taken.page),
            ...this.#basis,
            state: { devices: taken.devices, memory: taken.memory.sources, disk: disk.entries },
            stored: this.#maker.stored,
            batches: [...taken.memory.batches, ...disk.batches],
        };
    }
}
