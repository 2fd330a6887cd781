import { expect, test, vi } from "vitest";
import { inParallel } from "../../../../../src/shared/async/parallel";
import { concatBytes, type Bytes } from "../../../../../src/shared/bytes/bytes";
import { isContentAddressed } from "../../../../../src/shared/domain/content-addressed";
import { chunkPath, ChunkTable } from "../../../../../src/machine/image/chunk-table";
import { deflate } from "../../../../../src/machine/image/deflate";
import { ImageLoader } from "../../../../../src/machine/image/loader";
import { MemoryPointFiles } from "./memory-files";
import { PointStore } from "../../../../../src/machine/emulator/checkpoints/checkpoint-store";
import { separateDisk } from "../../../../../src/machine/emulator/checkpoints/separate-disk";
import { ChunkStore } from "../../../../../src/machine/emulator/disk/chunk-store";
import { loadPrepared } from "../../../../../src/machine/emulator/worker/prebuilt-checkpoint";
import { withPacks } from "../../../../../src/machine/emulator/worker/prebuilt-parts";
import { BASE, CHUNK_BYTES, randomNumbers } from "../fake-image";
import { zstdCompressSync } from "../zstd-frame";
import { FakeGuest, IMAGE } from "./fake-guest";

const PATH = "prepared/cluster-kafka-0a1b.point";
const COLD = { onSnapshot: false, isEmpty: true };
const OWN = { ...COLD, id: "own" };
const CHUNKS = Array.from({ length: IMAGE.table.length }, (_, chunk) => chunk);

const newStore = (): PointStore => new PointStore(new MemoryPointFiles());
const isSame = (one: Uint8Array, other: Uint8Array): boolean => Buffer.compare(one, other) === 0;

/** A guest that has worked, and a site with its checkpoint on a base of its own. */
async function separated(seed = 1) {
    const store = newStore();
    const guest = await FakeGuest.start(store, undefined, COLD);
    const random = randomNumbers(seed);
    for (let round = 0; round < 3; round++) await guest.work(random);
    // memory that equals a chunk which the new base no longer has
    guest.memory.set(await guest.chunks.load(5));
    guest.disk.overlay.write(5 * CHUNK_BYTES, new Uint8Array(CHUNK_BYTES));
    const files = new Map<string, Uint8Array>();
    const table = Buffer.from(CHUNKS.map(chunk => IMAGE.table.hash(chunk) ?? "0".repeat(32)).join(""), "hex");
    const checkpoint = await separateDisk(
        await store.open((await guest.keep()).id),
        { table, chunkBytes: CHUNK_BYTES, loadChunk: chunk => guest.chunks.load(chunk) },
        {
            writeChunk: async (hash, bytes) => void files.set(chunkPath(hash), zstdCompressSync(bytes)),
            async writeTable(bytes) {
                files.set("table", bytes);
                return OWN.id;
            },
            writePack: async (name, bytes) => void files.set(`prepared/cluster-kafka-0a1b.parts/${name}`, bytes),
            compress: deflate,
        },
        4,
    );
    files.set(PATH, new Uint8Array(await checkpoint.arrayBuffer()));
    const loader = new ImageLoader(BASE, async url => {
        const file = files.get(url.slice(BASE.length));
        return file ? new Response(file as Bytes) : IMAGE.fetchFile(url);
    });
    const start = async (keeping = newStore()): Promise<FakeGuest> => {
        const started = await FakeGuest.start(keeping, undefined, OWN);
        const point = withPacks(await loadPrepared(loader, PATH), PATH, loader, { track: () => () => undefined });
        await started.points.restorePrepared(point);
        return started;
    };
    return { guest, files, loader, start, packs: [...files.keys()].filter(path => path.includes(".parts/")) };
}

test.each([1, 2, 3])("a VM has the same memory and disk, and loads no chunk to start (seed %i)", async seed => {
    const { guest, files, loader, start, packs } = await separated(seed);
    const started = await start();
    expect(isSame(started.memory, guest.memory)).toBe(true);
    expect(started.devices).toEqual(guest.devices);
    expect([started.chunks.fetchedChunks, started.disk.overlay.writtenBytes]).toEqual([0, 0]);
    expect(packs.filter(isContentAddressed).length).toBeGreaterThan(1);

    const table = new ChunkTable(files.get("table")!, CHUNK_BYTES);
    const chunks = new ChunkStore({ base: BASE, table, fetchFile: loader.fetchFile });
    const disk = IMAGE.content.slice();
    guest.disk.overlay.apply(0, disk);
    expect(isSame(concatBytes(await inParallel(4, CHUNKS, chunk => chunks.load(chunk))), disk)).toBe(true);
    expect(table.hash(5)).toBeUndefined();
});

test("a student's checkpoint takes the packs as they are, and needs only the base after an export", async () => {
    const [store, elsewhere] = [newStore(), newStore()];
    const started = await (await separated()).start(store);
    const write = vi.spyOn(store, "write");
    started.page(9).fill(77);
    const { id, image } = await started.keep();
    expect(image).toBe(OWN.id);
    expect(write.mock.calls.map(([{ contents }]) => concatBytes(contents).length)).toEqual([4096]);
    await elsewhere.import(await store.export(id));
    expect((await FakeGuest.start(elsewhere, id, OWN)).contents()).toBe(started.contents());
});

test("no VM starts with a pack that is altered or missing", async () => {
    const { files, packs, start } = await separated();
    files.get(packs[1]!)!.reverse();
    await expect(start()).rejects.toMatchObject({ code: "image.damaged" });
    files.delete(packs[1]!);
    await expect(start()).rejects.toMatchObject({ code: "image.unreachable" });
});
