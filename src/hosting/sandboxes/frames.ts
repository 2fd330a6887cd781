export interface Frame {
    type: number;
    payload: Buffer<ArrayBuffer>;
}

/** Splits a stream whose frames begin with their type (1 byte), and whose headers end with the payload's length (4 bytes). */
export class FrameSplitter {
    /** Bytes that `next` has not returned yet. */
    rest: Buffer<ArrayBuffer> = Buffer.alloc(0);

    constructor(
        private readonly headerBytes: number,
        private readonly maxPayload: number,
    ) {}

    add(bytes: Buffer): void {
        this.rest = Buffer.concat([this.rest, bytes]);
    }

    /** undefined until a whole frame has arrived. Throws a RangeError for one that is too large. */
    next(): Frame | undefined {
        const { rest, headerBytes } = this;
        if (rest.length < headerBytes) return undefined;
        const length = rest.readUInt32BE(headerBytes - 4);
        if (length > this.maxPayload) throw new RangeError(`a frame has ${length} bytes`);
        if (rest.length < headerBytes + length) return undefined;
        this.rest = rest.subarray(headerBytes + length);
        return { type: rest[0]!, payload: rest.subarray(headerBytes, headerBytes + length) };
    }
}
