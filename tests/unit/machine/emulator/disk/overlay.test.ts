import { describe, expect, test, vi } from "vitest";
import { SLAB_BYTES } from "../../../../../src/machine/emulator/disk/slab-store";
import { Overlay, SECTOR_BYTES } from "../../../../../src/machine/emulator/disk/overlay";
import { randomNumbers } from "../fake-image";

const filled = (length: number, value: number) => new Uint8Array(length).fill(value);

describe("overlay", () => {
    test("says what it covers, to the byte", () => {
        const overlay = new Overlay();
        expect(overlay.isClean(0, 1e9)).toBe(true);
        overlay.write(1024, filled(512, 7));
        expect(overlay.covers(1024, 512)).toBe(true);
        expect(overlay.covers(1030, 100)).toBe(true);
        expect(overlay.covers(1023, 2)).toBe(false);
        expect(overlay.covers(1535, 2)).toBe(false);
        expect(overlay.writtenBytes).toBe(512);
    });

    test("counts a sector once however often it is written", () => {
        const overlay = new Overlay();
        for (let round = 0; round < 3; round++) overlay.write(0, filled(2048, round));
        expect(overlay.writtenBytes).toBe(2048);
    });

    test("keeps a copy of what it is given", () => {
        const overlay = new Overlay();
        const bytes = filled(512, 1);
        overlay.write(0, bytes);
        bytes.fill(9);
        const target = new Uint8Array(512);
        overlay.apply(0, target);
        expect(target).toEqual(filled(512, 1));
    });

    test("holds 100 MB written in a row, across its slabs", () => {
        const overlay = new Overlay();
        const piece = filled(128 * 1024, 5);
        const total = 100 << 20;
        for (let at = 0; at < total; at += piece.byteLength) overlay.write(at + 512, piece);
        expect(overlay.writtenBytes).toBe(total);
        expect(overlay.covers(512, total)).toBe(true);
        expect(overlay.runs().reduce((sum, run) => sum + run.bytes.byteLength, 0)).toBe(total);
    });

    test("a disk full of zeros takes no memory, and one that outgrows it is named", () => {
        const overlay = new Overlay();
        overlay.write(512, filled(SLAB_BYTES, 7));
        class Scarce extends Uint8Array {
            constructor(length: number) {
                if (length >= SLAB_BYTES) throw new RangeError("Array buffer allocation failed");
                super(length);
            }
        }
        vi.stubGlobal("Uint8Array", Scarce);
        try {
            for (let at = 4 * SLAB_BYTES; at < 4e9; at += 16 * SLAB_BYTES) overlay.write(at, filled(1024, 0));
            expect(() => overlay.write(4 * SLAB_BYTES, filled(512, 1))).toThrowError(
                expect.objectContaining({ code: "vm.disk-outgrown" }),
            );
        } finally {
            vi.unstubAllGlobals();
        }
        overlay.freeze();
        overlay.write(4 * SLAB_BYTES + 512, filled(512, 1));
        const target = filled(2048, 9);
        overlay.apply(4 * SLAB_BYTES, target);
        expect([target[0], target[511], target[512], target[1023], target[1024]]).toEqual([0, 0, 1, 1, 9]);
    });

    test("frozen, it stays as it was, and what is written later goes to copies", () => {
        const overlay = new Overlay();
        overlay.write(0, filled(1024, 1));
        overlay.write(SLAB_BYTES, filled(512, 2));
        const frozen = overlay.freeze();
        overlay.write(512, filled(1024, 3));
        expect([...frozen.read(frozen.slabs.get(0)!).subarray(510, 514)]).toEqual([1, 1, 1, 1]);
        expect([...frozen.slabs.get(0)!.written.subarray(0, 4)]).toEqual([1, 1, 0, 0]);
        const later = overlay.freeze();
        expect([...later.read(later.slabs.get(0)!).subarray(510, 514)]).toEqual([1, 1, 3, 3]);
        expect(later.slabs.get(1)).toBe(frozen.slabs.get(1));
        expect(overlay.writtenBytes).toBe(1536 + 512);
    });

    test("returns its runs as they were written, in order", () => {
        const random = randomNumbers(4);
        const size = 1 << 20;
        const plain = new Uint8Array(size);
        const overlay = new Overlay();
        for (let round = 0; round < 200; round++) {
            const start = Math.floor((random() * (size - 65536)) / SECTOR_BYTES) * SECTOR_BYTES;
            const bytes = filled((1 + Math.floor(random() * 100)) * SECTOR_BYTES, 1 + (round % 255));
            overlay.write(start, bytes);
            plain.set(bytes, start);
        }
        const rebuilt = new Uint8Array(size);
        let last = -1;
        for (const { offset, bytes } of overlay.runs()) {
            expect(offset).toBeGreaterThan(last);
            last = offset;
            rebuilt.set(bytes, offset);
        }
        expect(Buffer.from(rebuilt).equals(Buffer.from(plain))).toBe(true);
    });
});
