import { type Bytes, concatBytes, decodeText } from "./bytes";

const NEWLINE = 10;

/** Reads a stream in pieces of a given length. */
export class ByteReader {
    readonly #reader: ReadableStreamDefaultReader<Bytes>;
    #rest: Bytes = new Uint8Array();

    constructor(stream: ReadableStream<Bytes>) {
        this.#reader = stream.getReader();
    }

    /** Exactly `length` bytes in a buffer of their own. Rejects if the stream ends before. */
    async read(length: number): Promise<Bytes> {
        const parts: Bytes[] = [];
        for await (const part of this.pieces(length)) parts.push(part);
        return concatBytes(parts);
    }

    /** `length` bytes, or all that are left, as views of the stream's chunks. Rejects as `read` does. */
    async *pieces(length = Infinity): AsyncGenerator<Bytes> {
        for (let missing = length; missing > 0;) {
            if (this.#rest.length === 0) {
                const { done, value } = await this.#reader.read();
                if (done && length === Infinity) return;
                if (done) throw new Error("The server closed the connection.");
                this.#rest = value;
            }
            const part = this.#rest.subarray(0, missing);
            this.#rest = this.#rest.subarray(part.length);
            missing -= part.length;
            yield part;
        }
    }

    /** Without the white space at its end. A line of more than `longest` bytes comes in pieces. Rejects as `read` does. */
    async readLine(longest: number): Promise<string> {
        const bytes: number[] = [];
        while (bytes.at(-1) !== NEWLINE && bytes.length < longest) bytes.push(...(await this.read(1)));
        return decodeText(Uint8Array.from(bytes)).trimEnd();
    }

    /** Discards everything up to the end of the stream. */
    async drain(): Promise<void> {
        while (!(await this.#reader.read()).done);
    }

    cancel(): void {
        this.#reader.cancel().catch(() => undefined); // the stream may have failed already
    }
}
