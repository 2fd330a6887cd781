/** A growing buffer with WebAssembly's encodings of numbers. */
export class Writer {
    bytes = new Uint8Array(1 << 16);
    length = 0;

    byte(value: number): void {
        if (this.length === this.bytes.length) this.#reserve(1);
        this.bytes[this.length++] = value;
    }

    append(bytes: ArrayLike<number>): void {
        this.#reserve(bytes.length);
        this.bytes.set(bytes, this.length);
        this.length += bytes.length;
    }

    /** LEB128 */
    unsigned(value: number): void {
        for (; value > 127; value >>>= 7) this.byte((value & 127) | 128);
        this.byte(value);
    }

    /** LEB128, of any safe integer. */
    signed(value: number): void {
        for (; value > 63 || value < -64; value = Math.floor(value / 128)) this.byte((value & 127) | 128);
        this.byte(value & 127);
    }

    signedBig(value: bigint): void {
        for (; value > 63n || value < -64n; value >>= 7n) this.byte(Number(value & 127n) | 128);
        this.byte(Number(value & 127n));
    }

    /** `text` is ASCII. */
    name(text: string): void {
        this.unsigned(text.length);
        for (let index = 0; index < text.length; index++) this.byte(text.charCodeAt(index));
    }

    /** Writes what `content` writes, after its size. The size is padded, so that nothing has to move. */
    sized(content: () => void): void {
        const start = this.length;
        for (let index = 0; index < SIZE_BYTES; index++) this.byte(0);
        content();
        const size = this.length - start - SIZE_BYTES;
        for (let index = 0; index < SIZE_BYTES; index++)
            this.bytes[start + index] = ((size >> (7 * index)) & 127) | (index < SIZE_BYTES - 1 ? 128 : 0);
    }

    vector<Item>(items: readonly Item[], write: (item: Item, index: number) => void): void {
        this.unsigned(items.length);
        items.forEach(write);
    }

    cut(start: number, end: number): void {
        this.bytes.copyWithin(start, end, this.length);
        this.length -= end - start;
    }

    #reserve(count: number): void {
        if (this.length + count <= this.bytes.length) return;
        const larger = new Uint8Array(2 * (this.length + count));
        larger.set(this.bytes);
        this.bytes = larger;
    }
}

const SIZE_BYTES = 4;
