/** A guest of 1 MB without a CPU: what points are taken of and put on. */
import { createHash } from "node:crypto";
import { toHex, type Bytes } from "../../../../../src/shared/bytes/bytes";
import { ChunkStore } from "../../../../../src/machine/emulator/disk/chunk-store";
import { Overlay } from "../../../../../src/machine/emulator/disk/overlay";
import type { Run } from "../../../../../src/machine/emulator/saved-state";
import type { KeptPoint, PointLabel } from "../../../../../src/machine/checkpoints";
import { MachinePoints, type PointKeeping } from "../../../../../src/machine/emulator/worker/machine-checkpoints";
import { BASE, CHUNK_BYTES, fakeImage, randomNumbers } from "../fake-image";

const PAGE = 4096;
export const PAGES = 256;
const GUEST_AT = 65_536;
const SNAPSHOT: Run = { page: 20, pages: 100 };
const CHUNKS = 16;
export const IMAGE = fakeImage(CHUNKS, { zeroChunks: [3] });
const noise = randomNumbers(7);
const SNAPSHOT_CONTENT = new Uint8Array(SNAPSHOT.pages * PAGE).map(() => noise() * 256);

export interface FakeBase {
    id?: string;
    /** The MAC address in its snapshot. */
    mac?: readonly number[];
    onSnapshot?: boolean;
    /** Its memory starts as zeros. */
    isEmpty?: boolean;
}

export class FakeGuest {
    readonly #memory = new WebAssembly.Memory({ initial: 1 + (PAGES * PAGE) / 65_536 });
    readonly chunks = new ChunkStore({ base: BASE, table: IMAGE.table, fetchFile: IMAGE.fetchFile });
    readonly disk = { overlay: new Overlay() };
    /** Three bytes of state, then the MAC address. */
    devices: Bytes = Uint8Array.of(1, 2, 3);
    changedPages: readonly number[] = [];
    points!: MachinePoints;
    #copying: Promise<void> | undefined;

    /** Started from the snapshot, or from a point. */
    static async start(keeping: PointKeeping, point?: string, base: FakeBase = {}): Promise<FakeGuest> {
        const { id = "image", mac = [], onSnapshot = true, isEmpty = false } = base;
        const guest = new FakeGuest();
        guest.devices = Uint8Array.of(...guest.devices, ...mac);
        if (!isEmpty) guest.memory.set(SNAPSHOT_CONTENT, SNAPSHOT.page * PAGE);
        const emulator = {
            guestMemory: { memory: guest.#memory, at: GUEST_AT, bytes: PAGES * PAGE },
            get macAddress() {
                return toHex(guest.devices.subarray(3));
            },
            saveDevices: async () => guest.devices.slice(),
            advance: async (devices: Bytes, changed: readonly number[]) => {
                guest.devices = devices;
                guest.changedPages = changed;
            },
        };
        const basis = { image: id, memory: 1, onSnapshot };
        const watched: PointKeeping = {
            open: id => keeping.open(id),
            write: draft => keeping.write(draft),
            writePack: pack => keeping.writePack(pack),
            writeDiskPages: (image, pages) => (guest.#copying = keeping.writeDiskPages(image, pages)),
        };
        guest.points = await MachinePoints.create(watched, { ...guest, emulator }, basis, isEmpty ? [] : [SNAPSHOT]);
        if (point !== undefined) await guest.points.restore(await keeping.open(point));
        return guest;
    }

    get memory(): Bytes {
        return new Uint8Array(this.#memory.buffer, GUEST_AT, PAGES * PAGE);
    }

    page(number: number): Bytes {
        return this.memory.subarray(number * PAGE, (number + 1) * PAGE);
    }

    /** Some work: new pages, pages from the disk and from elsewhere, cleared ones, and writes to the disk. */
    async work(random: () => number): Promise<void> {
        const any = (count: number) => Math.floor(random() * count);
        this.devices = Uint8Array.from([any(256), any(256), any(256), ...this.devices.subarray(3)]);
        for (let step = 0; step < 12; step++) {
            const page = this.page(any(PAGES));
            const kind = any(5);
            if (kind === 0) page.fill(0);
            else if (kind === 1) page.set(this.page(any(PAGES)));
            else if (kind === 2) {
                const chunk = any(CHUNKS);
                page.set((await this.chunks.load(chunk)).subarray(0, PAGE));
            } else page.forEach((_, at) => (page[at] = at % 64 === 0 ? any(256) : at));
            const at = any((CHUNKS * CHUNK_BYTES) / 512) * 512;
            if (kind === 3) this.disk.overlay.write(at, page.slice(0, 512));
            if (kind === 4) this.disk.overlay.write(at - (at % PAGE), page.slice());
        }
    }

    /** Resolves when the copies of the disk's pages are written, too. */
    async keep(label: Partial<PointLabel> = {}, page = ""): Promise<KeptPoint> {
        const point = await this.points.keep(
            { lesson: "a/b", step: "one", reason: "latest", ...label },
            work => work(),
            async () => page,
        );
        await this.#copying?.catch(() => undefined); // told by nobody, as in the machine
        return point;
    }

    /** The hash of all that a point must bring back. */
    contents(): string {
        const hash = createHash("sha256").update(this.memory).update(this.devices);
        for (const { offset, bytes } of this.disk.overlay.runs()) hash.update(`${offset}:`).update(bytes);
        return hash.digest("hex");
    }
}
