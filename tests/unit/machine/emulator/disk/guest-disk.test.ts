import { describe, expect, test, vi } from "vitest";
import { STAGING_BYTES } from "../../../../../src/machine/machine";
import { ChunkStore } from "../../../../../src/machine/emulator/disk/chunk-store";
import { GuestDisk } from "../../../../../src/machine/emulator/disk/guest-disk";
import { LeftOut } from "../../../../../src/machine/image/left-out";
import { deflate } from "../../../../../src/machine/image/deflate";
import { BASE, CHUNK_BYTES, fakeImage, randomNumbers, type FakeImage, type Fault } from "../fake-image";

function open(image: FakeImage, memoryLimit?: number) {
    const store = new ChunkStore({
        base: BASE,
        table: image.table,
        fetchFile: image.fetchFile,
        memoryLimit,
        firstPause: 1,
        lastPause: 2,
        patience: 20,
    });
    const failures: unknown[] = [];
    const disk = new GuestDisk(store, thrown => failures.push(thrown));
    const read = (start: number, length: number) =>
        new Promise<Uint8Array>(resolve => disk.get(start, length, bytes => resolve(bytes.slice())));
    const write = (start: number, bytes: Uint8Array) => new Promise<void>(resolve => disk.set(start, bytes, resolve));
    return { disk, store, failures, read, write };
}

describe("guest disk", () => {
    test("what is staged is read behind the image, and is no part of what the guest has written", async () => {
        const { disk } = open(fakeImage(5));
        const end = 5 * CHUNK_BYTES;
        const read = (start: number) => new Promise<Uint8Array>(resolve => disk.get(start, 1024, resolve));
        disk.set(end - 512, new Uint8Array(512).fill(1), () => undefined);
        disk.set(end, new Uint8Array(512).fill(2), () => undefined);
        disk.staged = new Uint8Array(512).fill(3);
        expect([...(await read(end - 512))]).toEqual([...Array(512).fill(1), ...Array(512).fill(3)]);
        expect([...(await read(end))]).toEqual([...Array(512).fill(3), ...Array(512).fill(0)]);
        expect(disk.overlay.writtenBytes).toBe(512);
    });

    test("has the image's size with room for staging, and tells v86 when it is loaded", async () => {
        const { disk } = open(fakeImage(5));
        expect(disk.byteLength).toBe(5 * CHUNK_BYTES + STAGING_BYTES);
        await new Promise<void>(resolve => {
            disk.onload = () => resolve();
            disk.load();
        });
    });

    test("reads across chunks at odd offsets", async () => {
        const image = fakeImage(4, { zeroChunks: [2] });
        const { read } = open(image);
        const bytes = await read(CHUNK_BYTES - 3, 2 * CHUNK_BYTES + 7);
        expect(
            Buffer.from(bytes).equals(Buffer.from(image.content.subarray(CHUNK_BYTES - 3, 3 * CHUNK_BYTES + 4))),
        ).toBe(true);
    });

    test("a transfer outside the disk moves nothing, and does not end the VM", async () => {
        const { disk, failures, read, write } = open(fakeImage(4));
        for (const start of [-512, disk.byteLength - 512, 2 ** 40]) {
            expect(await read(start, 1024)).toHaveLength(0);
            await write(start, new Uint8Array(1024).fill(1));
        }
        expect(await read(0, -512)).toHaveLength(0);
        expect([disk.overlay.writtenBytes, failures]).toEqual([0, []]);
    });

    test("a driver that never waits for its reads gets only a few buffers", async () => {
        const { read } = open(fakeImage(4));
        const results = await Promise.all(Array.from({ length: 1000 }, () => read(0, 512)));
        expect(results.filter(bytes => bytes.length > 0)).toHaveLength(32);
    });

    test("answers at once, without a request, what it has", async () => {
        const image = fakeImage(4, { zeroChunks: [3] });
        const { disk, read } = open(image);
        await read(0, 10);
        const requests = image.requests.length;
        const done = vi.fn();
        disk.get(100, 512, done);
        disk.get(3 * CHUNK_BYTES + 5, 100, done);
        expect(done).toHaveBeenCalledTimes(2);
        expect(image.requests.length).toBe(requests);
        expect(disk.get_from_cache(0, 512)).toEqual(image.content.subarray(0, 512));
        expect(disk.get_from_cache(CHUNK_BYTES * 2, 512)).toBeUndefined();
    });

    test("shares one fetch between readers of a chunk", async () => {
        const image = fakeImage(8);
        const { read } = open(image);
        await Promise.all([
            read(5 * CHUNK_BYTES, 512),
            read(5 * CHUNK_BYTES + 512, 512),
            read(5 * CHUNK_BYTES + 7000, 100),
        ]);
        expect(image.requests.filter(({ path }) => path === image.pathOf(5))).toHaveLength(1);
    });

    test("does not read what is covered by writes", async () => {
        const image = fakeImage(4);
        const { read, write } = open(image);
        await write(CHUNK_BYTES, new Uint8Array(CHUNK_BYTES).fill(3));
        expect(await read(CHUNK_BYTES + 1, 4000)).toEqual(new Uint8Array(4000).fill(3));
        expect(image.requests).toHaveLength(0);
    });

    test("keeps a copy of a write whose array v86 reuses", async () => {
        const { disk, read } = open(fakeImage(2));
        const bytes = new Uint8Array(512).fill(1);
        disk.set(0, bytes, () => undefined);
        bytes.fill(2);
        expect(await read(0, 512)).toEqual(new Uint8Array(512).fill(1));
        const odd = new Uint8Array(10).fill(4);
        disk.set(1001, odd, () => undefined);
        odd.fill(5);
        expect(await read(1001, 10)).toEqual(new Uint8Array(10).fill(4));
    });

    test.each([1, 2, 3, 4])("is a plain buffer to whoever reads and writes at random (seed %i)", async seed => {
        const random = randomNumbers(seed);
        const image = fakeImage(24, { zeroChunks: [3, 4, 11], seed });
        // room for only four chunks, so that they are dropped and loaded again
        const { disk, read, write, failures } = open(image, 4 * CHUNK_BYTES);
        const plain = image.content.slice();
        const running: Promise<unknown>[] = [];
        for (let round = 0; round < 400; round++) {
            const aligned = random() < 0.6;
            const unit = aligned ? 512 : 1;
            const length = Math.max(unit, Math.floor((random() * 3 * CHUNK_BYTES) / unit) * unit);
            const start = Math.floor((random() * (plain.length - length)) / unit) * unit;
            if (random() < 0.5) {
                const bytes = Uint8Array.from({ length }, () => random() * 256);
                running.push(write(start, bytes));
                plain.set(bytes, start);
            } else {
                const expected = Buffer.from(plain.slice(start, start + length));
                // a guest does not write to what it is reading, so wait for each read
                expect(
                    Buffer.from(await read(start, length)).equals(expected),
                    `round ${round}: ${start}+${length}`,
                ).toBe(true);
            }
        }
        await Promise.all(running);
        await disk.settled();
        expect(failures).toEqual([]);
        expect(Buffer.from(await read(0, plain.length)).equals(Buffer.from(plain))).toBe(true);
    });

    test("reports a failure and leaves the reader unanswered", async () => {
        const image = fakeImage(4);
        image.fail(image.pathOf(1), [{ status: 404 }], true);
        const { disk, failures } = open(image);
        const done = vi.fn();
        disk.get(CHUNK_BYTES, 512, done);
        await disk.settled();
        expect(done).not.toHaveBeenCalled();
        expect(failures).toEqual([expect.objectContaining({ code: "image.chunk-missing" })]);
    });

    test("keeps quiet about a read that the guest has given up", async () => {
        const image = fakeImage(4);
        image.fail(image.pathOf(1), [{ status: 404 }], true);
        const { disk, failures } = open(image);
        const given = new AbortController();
        disk.get(CHUNK_BYTES, 512, () => undefined, { signal: given.signal });
        given.abort();
        await disk.settled();
        expect(failures).toEqual([]);
    });

    test("reads ahead of a guest that reads in a row", async () => {
        const image = fakeImage(10);
        const { read, store } = open(image);
        await read(CHUNK_BYTES, 512);
        await read(2 * CHUNK_BYTES, 512);
        expect(store.has(3)).toBe(false);
        await read(3 * CHUNK_BYTES, 512);
        await vi.waitFor(() => expect(store.peek(5)).toBeDefined());
        expect(image.requests.find(({ path }) => path === image.pathOf(4))?.priority).toBe("low");
        expect(store.has(8)).toBe(false);
    });
});

describe("a chunk that a site leaves out", () => {
    async function read(fault?: Fault) {
        const image = fakeImage(3);
        if (fault) image.fail(image.pathOf(1), [fault], true);
        const leftOut = new LeftOut({ ranges: [[1, 1]] }, CHUNK_BYTES, () => deflate(new Uint8Array()));
        // with the page's endless patience
        const store = new ChunkStore({ ...image, base: BASE, isOptional: chunk => leftOut.has(chunk) });
        const bytes = await new Promise<Uint8Array>((resolve, reject) =>
            new GuestDisk(store, reject, leftOut).get(CHUNK_BYTES, 512, resolve),
        );
        return {
            text: Buffer.from(bytes).toString(),
            real: image.content.subarray(CHUNK_BYTES, CHUNK_BYTES + 512),
            store,
        };
    }

    test("is read like any other if the site has it after all", async () => {
        const { text, real } = await read();
        expect(text).toBe(Buffer.from(real).toString());
    });

    test.each<Fault>([{ status: 404 }, { throws: "offline" }, { bytes: new TextEncoder().encode("<!doctype html>") }])(
        "neither stops nor stalls the guest: %j",
        async fault => {
            const { text, store } = await read(fault);
            expect(text).toMatch(/^This site leaves this file out/);
            // a checkpoint takes pages from the store
            expect(store.peek(1)).toBeUndefined();
        },
    );
});
