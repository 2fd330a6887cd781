/** WebAssembly's binary format, as far as modules are taken apart and put together here. */
import { concatBytes, encodeText } from "../../../shared/bytes/bytes";

export const HEADER = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0);
export const SECTION = { type: 1, import: 2, function: 3, export: 7, code: 10 };
/** Instructions, by what they do to i32. */
export const OP = {
    unreachable: 0x00,
    block: 0x02,
    loop: 0x03,
    if: 0x04,
    else: 0x05,
    end: 0x0b,
    br: 0x0c,
    brIf: 0x0d,
    brTable: 0x0e,
    return: 0x0f,
    call: 0x10,
    get: 0x20,
    set: 0x21,
    tee: 0x22,
    load: 0x28,
    store: 0x36,
    const: 0x41,
    lessSigned: 0x48,
    less: 0x49,
    atLeastSigned: 0x4e,
    atLeast: 0x4f,
    add: 0x6a,
    subtract: 0x6b,
    and: 0x71,
    or: 0x72,
    shiftRight: 0x76,
} as const;
export const I32 = 0x7f;
/** The type of a block without a result. */
export const VOID = 0x40;
export const EXTERNAL = { function: 0, memory: 2 };

export const unknownShape = (what: string) => new Error(`a compiled page has an unknown shape: ${what}`);

/** LEB128. */
export function unsigned(value: number): Uint8Array {
    const bytes: number[] = [];
    do {
        const rest = value >>> 7;
        bytes.push((value & 127) | (rest ? 128 : 0));
        value = rest;
    } while (value);
    return Uint8Array.from(bytes);
}

export const text = (value: string) => concatBytes([unsigned(value.length), encodeText(value)]);

/** `before`: what there is of the section already, read up to its items, so many of them. */
export function section(
    id: number,
    items: readonly Uint8Array[],
    before?: { count: number; items: Uint8Array },
): Uint8Array {
    const body = concatBytes([
        unsigned((before?.count ?? 0) + items.length),
        ...(before ? [before.items] : []),
        ...items,
    ]);
    return concatBytes([Uint8Array.of(id), unsigned(body.length), body]);
}

export class Reader {
    at: number;

    constructor(
        readonly bytes: Uint8Array,
        at = 0,
    ) {
        this.at = at;
    }

    get atEnd(): boolean {
        return this.at >= this.bytes.length;
    }

    byte(): number {
        const byte = this.bytes[this.at++];
        if (byte === undefined) throw new Error("a WebAssembly module ends early");
        return byte;
    }

    unsigned(): number {
        let value = 0;
        for (let shift = 0; ; shift += 7) {
            const byte = this.byte();
            value |= (byte & 127) << shift;
            if (byte < 128) return value >>> 0;
        }
    }

    signed(): number {
        let value = 0;
        for (let shift = 0; ;) {
            const byte = this.byte();
            value |= (byte & 127) << shift;
            shift += 7;
            if (byte < 128) return byte & 64 && shift < 32 ? value | (-1 << shift) : value;
        }
    }

    /** A number of any length and sign. */
    skipNumber(): void {
        while (this.byte() >= 128);
    }

    /** Past what follows the instruction `op`. Knows those that v86 emits. */
    skipImmediates(op: number): void {
        if ((op >= 0x02 && op <= 0x04) || (op >= 0x0c && op <= 0x0d) || (op >= 0x20 && op <= 0x24)) this.skipNumber();
        else if (op === 0x10 || op === 0x41 || op === 0x42) this.skipNumber();
        else if (op === 0x0e) for (let count = this.unsigned() + 1; count > 0; count--) this.skipNumber();
        else if (op === 0x11 || (op >= 0x28 && op <= 0x3e)) {
            this.skipNumber();
            this.skipNumber();
        } else if (op === 0x3f || op === 0x40) this.byte();
        else if (op === 0x43) this.take(4);
        else if (op === 0x44) this.take(8);
        else if (op === 0xfc) {
            if (this.unsigned() > 7) throw unknownShape("a bulk memory instruction");
        } else if (op >= 0xd0) throw unknownShape(`the instruction ${op.toString(16)}`);
    }

    text(): string {
        const length = this.unsigned();
        return String.fromCharCode(...this.take(length));
    }

    take(length: number): Uint8Array {
        return this.bytes.subarray(this.at, (this.at += length));
    }
}

/** Bytes one after the other. */
export class Writer {
    #bytes = new Uint8Array(16_384);
    #length = 0;

    push(...bytes: number[]): void {
        this.#reserve(bytes.length);
        for (const byte of bytes) this.#bytes[this.#length++] = byte;
    }

    unsigned(value: number): void {
        for (; value > 127; value >>>= 7) this.push((value & 127) | 128);
        this.push(value);
    }

    signed(value: number): void {
        for (; value < -64 || value > 63; value >>= 7) this.push((value & 127) | 128);
        this.push(value & 127);
    }

    append(bytes: Uint8Array): void {
        this.copy(bytes, 0, bytes.length);
    }

    copy(bytes: Uint8Array, from: number, to: number): void {
        this.#reserve(to - from);
        this.#bytes.set(bytes.subarray(from, to), this.#length);
        this.#length += to - from;
    }

    result(): Uint8Array {
        return this.#bytes.slice(0, this.#length);
    }

    #reserve(more: number): void {
        if (this.#length + more <= this.#bytes.length) return;
        const larger = new Uint8Array(Math.max(2 * this.#bytes.length, this.#length + more));
        larger.set(this.#bytes);
        this.#bytes = larger;
    }
}
