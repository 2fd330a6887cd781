import { decodeFrames } from "../../machine/image/zstd";
import { ByteReader } from "../../shared/bytes/byte-reader";
import { readAll, type Bytes } from "../../shared/bytes/bytes";

const GZIP = 0x1f;

/** The zstd decoder cannot wait for input, so such a layer is held in memory. */
const LARGEST_ZSTD = 512 << 20;

function streamOf(pieces: AsyncIterator<Bytes>, cancel?: () => void): ReadableStream<Bytes> {
    return new ReadableStream({
        async pull(controller) {
            const next = await pieces.next();
            if (next.done) controller.close();
            else controller.enqueue(next.value);
        },
        cancel,
    });
}

/** A layer's tar. Reading it fails if the blob is neither gzip nor zstd. */
export async function decompress(blob: ReadableStream<Bytes>): Promise<ReadableStream<Bytes>> {
    const reader = new ByteReader(blob);
    const first = await reader.read(1);
    async function* whole(): AsyncGenerator<Bytes> {
        yield first;
        yield* reader.pieces();
    }
    const compressed = streamOf(whole(), () => reader.cancel());
    return first[0] === GZIP
        ? compressed.pipeThrough(new DecompressionStream("gzip"))
        : streamOf(decodeFrames(await readAll(compressed, LARGEST_ZSTD)));
}
