import { expect, test } from "vitest";
import { packState, readPieces, SavedState } from "../../../../src/machine/emulator/saved-state";
import { randomNumbers } from "./fake-image";

const PAGE = 4096;
const BYTES = 10 * PAGE;
const devices = Uint8Array.from([1, 2, 3, 4, 5]);

/** Five of its pages are not zero, in four runs. */
function filled(): Uint8Array {
    const memory = new Uint8Array(BYTES);
    const random = randomNumbers(3);
    for (const page of [0, 1, 5, 9]) for (let at = 0; at < PAGE; at++) memory[page * PAGE + at] = random() * 256;
    memory[3 * PAGE + PAGE - 1] = 9; // the last byte of an otherwise empty page
    return memory;
}

const whole = packState(devices, filled());

/** In pieces that match no boundary. */
const pieces = (bytes: Uint8Array, size = 777) =>
    Array.from({ length: Math.ceil(bytes.length / size) }, (_, at) => bytes.subarray(at * size, (at + 1) * size));

test("comes back page by page", () => {
    const saved = new SavedState(readPieces(pieces(whole)));
    const memory = new Uint8Array(BYTES);
    saved.placeGuest(memory);
    expect(saved.devices).toEqual(devices);
    expect(Buffer.from(memory).equals(filled())).toBe(true);
});

test("pages of zeros take no room", () => {
    expect(whole.length).toBe(5 * 4 + 4 * 8 + devices.length + 5 * PAGE);
    expect(new SavedState(readPieces([whole])).bytes).toBe(whole.length);
});

test("a state of release 1.1 gives the guest's pages, and counts the emulator's own only for its size", () => {
    const header = [0x54534444, devices.length, 1, 2, 9000];
    const [guestRuns, ownRuns] = [
        [4, 1],
        [0, 2, 140_000, 1],
    ];
    const state = Buffer.concat([
        new Uint8Array(Uint32Array.from([...header, ...guestRuns, ...ownRuns]).buffer),
        devices,
        Buffer.alloc(PAGE, 7),
        Buffer.alloc(3 * PAGE, 8),
    ]);
    const saved = new SavedState(readPieces(pieces(state)));
    const memory = new Uint8Array(BYTES);
    saved.placeGuest(memory);
    expect(saved).toMatchObject({ devices, bytes: state.length, guestRuns: [{ page: 4, pages: 1 }] });
    expect(Buffer.from(memory).equals(new Uint8Array(BYTES).fill(7, 4 * PAGE, 5 * PAGE))).toBe(true);
});

test.each([
    ["is none", Uint8Array.from({ length: 100 }, (_, at) => at), "does not begin with its magic number"],
    ["is empty", new Uint8Array(0), "20 bytes early"],
    ["ends in its list of pages", whole.subarray(0, 40), "early"],
])("a state that %s is an error", (_name, bytes, reason) => {
    expect(() => new SavedState(readPieces([bytes]))).toThrow(reason);
});

test("a state that ends in its pages, or has more of them than the machine, is an error", () => {
    expect(() => new SavedState(readPieces([whole.subarray(0, -1)])).placeGuest(new Uint8Array(BYTES))).toThrow(
        "1 bytes early",
    );
    expect(() => new SavedState(readPieces([whole])).placeGuest(new Uint8Array(BYTES - PAGE))).toThrow(
        "beyond the memory",
    );
});
