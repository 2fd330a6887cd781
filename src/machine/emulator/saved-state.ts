/**
 * The state of a machine as a snapshot holds it. v86's own format has the guest's memory in one piece, 140 MB that it
 * copies twice on the way; on the machines that this was measured on, each copy took 0.1 to 0.3 s, mostly because the
 * host has to provide the pages. Here the memory is stored separately, page by page in the order in which it is put in
 * place, so that it goes straight to where it belongs from the browser's storage or the decompressor.
 *
 * The parts in order, all numbers 32 bits, little endian: the header; the runs of non-zero pages, first the guest's,
 * then the emulator's own; v86's own state, without the memory; the pages of the guest's runs; the pages of the
 * emulator's. Only releases up to 1.1 saved the emulator's own memory, for code that came with it; it is not read.
 */
import { concatBytes, type Bytes } from "../../shared/bytes/bytes";

export const PAGE_BYTES = 4096;
const NUMBER_BYTES = 4;

/** "DDST" */
const MAGIC = 0x54534444;

/** The fields of the header, in this order. */
interface Header {
    magic: number;
    /** Bytes of v86's state. */
    devices: number;
    guestRuns: number;
    ownRuns: number;
    /** Size of the memory that the emulator's own runs were part of. */
    wasmPages: number;
}

const HEADER = ["magic", "devices", "guestRuns", "ownRuns", "wasmPages"] as const satisfies (keyof Header)[];

/** A run of `pages` non-zero pages, starting at number `page`. */
export interface Run {
    page: number;
    pages: number;
}

/** Returns bytes in order. */
export interface StateReader {
    /** Fills `into` with the next bytes. Throws a RangeError if there are not enough. */
    read(into: Uint8Array): void;
}

/** `devices`: v86's state without the memory. `memory`: the guest's, in whole pages. */
export function packState(devices: Uint8Array, memory: Uint8Array): Bytes {
    const runs = runsOf(memory);
    const header: Header = {
        magic: MAGIC,
        devices: devices.byteLength,
        guestRuns: runs.length,
        ownRuns: 0,
        wasmPages: 0,
    };
    const numbers = Uint32Array.from([
        ...HEADER.map(name => header[name]),
        ...runs.flatMap(({ page, pages }) => [page, pages]),
    ]);
    return concatBytes([new Uint8Array(numbers.buffer), devices, ...runs.map(run => bytesOf(memory, run))]);
}

/** A state on its way into a machine. */
export class SavedState {
    /** v86's state without the memory, in a buffer of its own. */
    readonly devices: Bytes;
    /** Size of the whole state, computed from its list of pages. */
    readonly bytes: number;
    readonly #reader: StateReader;
    /** The pages of the guest's memory that are not zero. */
    readonly guestRuns: readonly Run[];

    /** Throws a RangeError if the state ends early, an Error if it is not a state. */
    constructor(reader: StateReader) {
        this.#reader = reader;
        const numbers = readNumbers(reader, HEADER.length);
        const header = Object.fromEntries(HEADER.map((name, at) => [name, numbers[at]!])) as unknown as Header;
        if (header.magic !== MAGIC) throw new Error("the state does not begin with its magic number");
        this.guestRuns = readRuns(reader, header.guestRuns);
        const ownRuns = readRuns(reader, header.ownRuns);
        this.devices = new Uint8Array(header.devices);
        reader.read(this.devices);
        const runs = [...this.guestRuns, ...ownRuns];
        this.bytes =
            (HEADER.length + 2 * runs.length) * NUMBER_BYTES +
            header.devices +
            runs.reduce((sum, { pages }) => sum + pages, 0) * PAGE_BYTES;
    }

    /** `memory`: the guest's, all zero so far. */
    placeGuest(memory: Uint8Array): void {
        for (const run of this.guestRuns) this.#reader.read(bytesOf(memory, run));
    }
}

/** `pieces`: the state's bytes in order, each valid until the next is asked for. */
export function readPieces(pieces: Iterable<Uint8Array>): StateReader {
    const iterator = pieces[Symbol.iterator]();
    let piece = new Uint8Array(0) as Uint8Array;
    return {
        read(into) {
            for (let at = 0; at < into.byteLength;) {
                if (piece.byteLength === 0) {
                    const { done, value } = iterator.next();
                    if (done) throw new RangeError(`the state ends ${into.byteLength - at} bytes early`);
                    piece = value;
                }
                const part = piece.subarray(0, into.byteLength - at);
                into.set(part, at);
                at += part.byteLength;
                piece = piece.subarray(part.byteLength);
            }
        },
    };
}

function readNumbers(reader: StateReader, count: number): Uint32Array {
    const numbers = new Uint32Array(count);
    reader.read(new Uint8Array(numbers.buffer));
    return numbers;
}

function readRuns(reader: StateReader, count: number): Run[] {
    const numbers = readNumbers(reader, 2 * count);
    return Array.from({ length: count }, (_, at) => ({ page: numbers[2 * at]!, pages: numbers[2 * at + 1]! }));
}

function bytesOf(memory: Uint8Array, { page, pages }: Run): Uint8Array {
    const bytes = memory.subarray(page * PAGE_BYTES, (page + pages) * PAGE_BYTES);
    if (bytes.byteLength !== pages * PAGE_BYTES)
        throw new RangeError(
            `page ${page + pages - 1} of the state is beyond the memory of ${memory.byteLength} bytes`,
        );
    return bytes;
}

/** `memory` starts at a page boundary. */
function runsOf(memory: Uint8Array): Run[] {
    const words = new Uint32Array(memory.buffer, memory.byteOffset, memory.byteLength / NUMBER_BYTES);
    const pageWords = PAGE_BYTES / NUMBER_BYTES;
    const runs: Run[] = [];
    for (let page = 0; page * pageWords < words.length; page++) {
        const from = page * pageWords;
        let at = from;
        while (at < from + pageWords && words[at] === 0) at++;
        if (at === from + pageWords) continue;
        const last = runs.at(-1);
        if (last && last.page + last.pages === page) last.pages++;
        else runs.push({ page, pages: 1 });
    }
    return runs;
}
