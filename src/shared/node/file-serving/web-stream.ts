import type { Readable } from "node:stream";
import type { Bytes } from "../../bytes/bytes";

/**
 * A file's stream at the reader's pace. Node 20's `Readable.toWeb` takes the high-water mark for a number of chunks, and
 * so reads a whole layer into memory.
 */
export function webStream(file: Readable): ReadableStream<Bytes> {
    const chunks = file[Symbol.asyncIterator]() as AsyncIterator<Bytes, undefined>;
    file.on("error", () => undefined); // the next read throws it
    return new ReadableStream<Bytes>(
        {
            async pull(controller) {
                const { done, value } = await chunks.next();
                if (done) controller.close();
                // not the Buffer itself, whose `slice` does not copy
                else controller.enqueue(new Uint8Array(value.buffer, value.byteOffset, value.byteLength));
            },
            cancel: () => void file.destroy(),
        },
        { highWaterMark: 2 },
    );
}
