/** The disk's overlay with room for four slabs in memory, and a scratch file for the others. */
import { expect, onTestFinished, test, vi } from "vitest";
import { Overlay } from "../../../../../src/machine/emulator/disk/overlay";
import { SLAB_BYTES, SlabStore, type ScratchFile } from "../../../../../src/machine/emulator/disk/slab-store";
import { randomNumbers } from "../fake-image";

const MB = 1 << 20;

class FakeFile implements ScratchFile {
    readonly #slabs = new Map<number, Uint8Array>();
    size = 0;
    quota = Infinity;

    get slabs() {
        return this.#slabs.size;
    }

    read(bytes: Uint8Array, { at }: { at: number }) {
        bytes.set(this.#slabs.get(at)!);
        return bytes.length;
    }

    write(bytes: Uint8Array, { at }: { at: number }) {
        expect(at + bytes.length).toBeLessThanOrEqual(this.size);
        this.#slabs.set(at, bytes.slice());
        return bytes.length;
    }

    truncate(bytes: number) {
        if (bytes > this.quota) throw new DOMException("full", "QuotaExceededError");
        this.size = bytes;
    }
}

async function diskOn(open: () => Promise<ScratchFile>) {
    const onFull = vi.fn();
    const overlay = new Overlay(new SlabStore({ open, onFull }, { cached: 4, mostCached: 16 }));
    const fill = (slab: number, value: number) =>
        overlay.write(slab * SLAB_BYTES, new Uint8Array(SLAB_BYTES).fill(value));
    const valueOf = (slab: number) => {
        const byte = new Uint8Array(1);
        overlay.apply(slab * SLAB_BYTES + 1000, byte);
        return byte[0];
    };
    for (const slab of [0, 1, 2]) fill(slab, 1);
    for (let turn = 0; turn < 5; turn++) await Promise.resolve(); // the file opens
    return { overlay, onFull, fill, valueOf };
}

const upTo = (count: number) => Array.from({ length: count }, (_, at) => at);

test("what memory has no room for comes back from the file, as it was last written", async () => {
    const file = new FakeFile();
    const { overlay } = await diskOn(() => Promise.resolve(file));
    const random = randomNumbers(3);
    const plain = new Uint8Array(40 * SLAB_BYTES).fill(1, 0, 3 * SLAB_BYTES);
    for (let round = 0; round < 400; round++) {
        const start = Math.floor(random() * 38 * 128) * 512;
        const bytes = new Uint8Array(512 * Math.ceil(random() * 200)).fill(round % 7);
        overlay.write(start, bytes);
        plain.set(bytes, start);
    }
    const read = new Uint8Array(plain.length);
    overlay.apply(0, read);
    expect(Buffer.compare(read, plain)).toBe(0);
    expect(file.slabs).toBeGreaterThan(30);
    expect(file.slabs).toBeLessThanOrEqual(40);
});

test("a checkpoint reads the disk as it was frozen, and its copies are used again after it", async () => {
    const file = new FakeFile();
    const { overlay, fill, valueOf } = await diskOn(() => Promise.resolve(file));
    for (const slab of upTo(20)) fill(slab, 1);
    for (let round = 2; round < 10; round++) {
        const frozen = overlay.freeze();
        for (const slab of upTo(20)) fill(slab, round);
        expect([...frozen.slabs.values()].map(slab => frozen.read(slab)[0])).toEqual(upTo(20).fill(round - 1));
        expect(upTo(20).map(valueOf)).toEqual(upTo(20).fill(round));
        frozen.release();
    }
    expect(file.slabs).toBeLessThanOrEqual(40);
});

test.each([
    [
        "throws",
        (): number => {
            throw new DOMException("unreadable", "UnknownError");
        },
    ],
    ["is cut short", (): number => 0],
])("after a read of the file that %s, the next one has what was written", async (_how, failure) => {
    const file = new FakeFile();
    const { fill, valueOf } = await diskOn(() => Promise.resolve(file));
    for (const slab of upTo(20)) fill(slab, 7);
    vi.spyOn(file, "read").mockImplementationOnce(failure);
    expect(() => valueOf(0)).toThrow();
    expect(upTo(20).map(valueOf)).toEqual(upTo(20).fill(7));
});

test("a slab that could not be copied during a checkpoint stays on the disk", async () => {
    const file = new FakeFile();
    const { overlay, fill, valueOf } = await diskOn(() => Promise.resolve(file));
    for (const slab of upTo(20)) fill(slab, 1 + slab);
    const frozen = overlay.freeze();
    vi.spyOn(file, "read").mockReturnValueOnce(0);
    expect(() => fill(0, 8)).toThrow();
    frozen.release();
    for (const slab of upTo(20)) fill(20 + slab, 99); // these take the places that are free
    expect(valueOf(0)).toBe(1);
});

test("a full quota is reported before the student's own files lack room, loses nothing, and may end", async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const file = Object.assign(new FakeFile(), { quota: 100 * MB });
    const { fill, valueOf, onFull } = await diskOn(() => Promise.resolve(file));
    const expected = upTo(540).map(slab => 1 + (slab % 255));
    expected.forEach((value, slab) => fill(slab, value));
    expect(onFull.mock.calls).toEqual([[expect.objectContaining({ name: "QuotaExceededError" })]]);
    expect(file.quota - file.size).toBeGreaterThanOrEqual(64 * MB);
    vi.advanceTimersByTime(10_000);
    expect(onFull).toHaveBeenCalledOnce();

    file.quota = Infinity;
    vi.advanceTimersByTime(3000);
    expect(onFull).toHaveBeenLastCalledWith(undefined);
    expect(upTo(540).map(valueOf)).toEqual(expected);
});

test("where the browser stores nothing, memory holds it all", async () => {
    vi.spyOn(console, "warn").mockReturnValue();
    const { fill, valueOf, onFull } = await diskOn(() => Promise.reject(new Error("private browsing")));
    for (const slab of upTo(30)) fill(slab, 5);
    expect(upTo(30).map(valueOf)).toEqual(upTo(30).fill(5));
    expect(onFull).not.toHaveBeenCalled();
});
