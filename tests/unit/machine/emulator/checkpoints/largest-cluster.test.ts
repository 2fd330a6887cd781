import { expect, test } from "vitest";
import type { Bytes } from "../../../../../src/shared/bytes/bytes";
import { ChunkTable } from "../../../../../src/machine/image/chunk-table";
import { deflate } from "../../../../../src/machine/image/deflate";
import { MemoryPointFiles } from "./memory-files";
import { PointStore } from "../../../../../src/machine/emulator/checkpoints/checkpoint-store";
import { separateDisk } from "../../../../../src/machine/emulator/checkpoints/separate-disk";
import { KIND, sourceOf } from "../../../../../src/machine/emulator/checkpoints/source";
import { readStoredPages } from "../../../../../src/machine/emulator/checkpoints/stored-pages";
import { loadPrepared } from "../../../../../src/machine/emulator/worker/prebuilt-checkpoint";
import { BASE } from "../fake-image";

const [PAGE, CHUNK, MEMORY, DISK] = [4096, 2 ** 18, 1536 * 2 ** 20, 2 ** 32];
/** Distinct pages in each of memory and disk. Spark has about 180,000, which takes a minute. */
const PAGES = Number(process.env.DRYDOCK_CLUSTER_PAGES ?? 256);

const numbersIn = ({ buffer, byteOffset, length }: Bytes): number[] =>
    Array.from({ length: length / PAGE }, (_, page) => new Uint32Array(buffer, byteOffset + page * PAGE, 1)[0]!);

test("compaction reaches the ends of Spark's memory and disk", { timeout: 600_000 }, async () => {
    const contents = new Uint32Array((2 * PAGES * PAGE) / 4);
    for (let page = 0; page < 2 * PAGES; page++) contents[(page * PAGE) / 4] = page + 1;
    const [memory, disk] = [new Uint32Array(MEMORY / PAGE), new Uint32Array(3 * PAGES)];
    for (let page = 0; page < PAGES; page++) {
        memory[memory.length - PAGES + page] = sourceOf(KIND.stored, page);
        disk.set([DISK / PAGE - PAGES + page, 0xff, sourceOf(KIND.stored, PAGES + page)], 3 * page);
    }
    const store = new PointStore(new MemoryPointFiles());
    const written = await store.write({
        label: { lesson: "a/b", step: "", reason: "latest" },
        page: "",
        image: "bare",
        memory: 1536,
        onSnapshot: false,
        state: { devices: new Uint8Array(1), memory, disk },
        packs: [],
        contents: [new Uint8Array(contents.buffer)],
    });

    const [chunks, packs] = [new Map<string | undefined, number[]>(), new Map<string, Bytes>()];
    let table = new Uint8Array((DISK / CHUNK) * 16);
    const checkpoint = await separateDisk(
        await store.open(written!.point.id),
        { table, chunkBytes: CHUNK, loadChunk: async () => new Uint8Array(CHUNK) },
        {
            writeChunk: async (hash, bytes) => void chunks.set(hash, numbersIn(bytes)),
            async writeTable(bytes) {
                table = bytes;
                return "own";
            },
            writePack: async (name, bytes) => void packs.set(name, bytes),
            compress: deflate,
        },
    );

    const point = await loadPrepared({ base: BASE, fetchFile: async () => new Response(checkpoint) }, "a.point");
    const found: number[] = [];
    const read = async (name: string) => packs.get(point.listedPacks![name]!.path);
    await readStoredPages({ ...point, read }, (_first, pages) => found.push(...numbersIn(pages)));
    const own = new ChunkTable(table, CHUNK);
    for (let chunk = 0; chunk < own.length; chunk++) found.push(...(chunks.get(own.hash(chunk)) ?? []).filter(Boolean));
    expect(found).toEqual(Array.from({ length: 2 * PAGES }, (_, page) => page + 1));
    expect(point.state.memory.at(-1)).toBe(memory.at(-1));
    expect(own.hash(own.length - 1)).toBeDefined();
});
