import { readAll, type Bytes } from "../../shared/bytes/bytes";

const FORMAT = "deflate-raw";

export const deflate = (bytes: Bytes): Promise<Bytes> => through(bytes, new CompressionStream(FORMAT));

/** Rejects if the bytes are damaged. */
export const inflate = (bytes: Bytes): Promise<Bytes> => through(bytes, new DecompressionStream(FORMAT));

/** Not from a Blob, which Chromium sends to another process and back. */
function through(bytes: Bytes, stream: CompressionStream | DecompressionStream): Promise<Bytes> {
    const source = new ReadableStream<Bytes>({
        start(controller) {
            controller.enqueue(bytes);
            controller.close();
        },
    });
    return readAll(source.pipeThrough(stream));
}
