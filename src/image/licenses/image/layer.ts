/** Takes files out of a container image's layer, a tar archive in zstd, without holding all of it in memory. */
import { readFile } from "node:fs/promises";
import { setImmediate } from "node:timers/promises";
import { ZSTDDecoder } from "zstddec/stream";

const BLOCK = 512;
/** Bytes of input for one turn of the event loop, so that a server keeps responding. */
const PIECE_BYTES = 1 << 19;

/** `path` has no "./" or "/" in front, and is cut at 100 bytes. */
export type Wanted = (path: string, bytes: number) => boolean;

export const filesInLayer = async (file: string, wanted: Wanted): Promise<Map<string, Buffer>> =>
    filesInTar(decompressed(await readFile(file)), wanted);

async function* decompressed(stored: Uint8Array): AsyncGenerator<Uint8Array> {
    const decoder = new ZSTDDecoder();
    await decoder.init();
    let pieces = 0;
    function* input(): Generator<Uint8Array> {
        while (pieces * PIECE_BYTES < stored.length)
            yield stored.subarray(pieces * PIECE_BYTES, ++pieces * PIECE_BYTES);
    }
    let yielded = 0;
    for (const piece of decoder.decodeStreaming(input())) {
        yield piece;
        if (yielded < pieces) await setImmediate();
        yielded = pieces;
    }
}

/** A piece need be valid only until the next is asked for. */
export async function filesInTar(pieces: AsyncIterable<Uint8Array>, wanted: Wanted): Promise<Map<string, Buffer>> {
    const files = new Map<string, Buffer>();
    const header = Buffer.alloc(BLOCK);
    /** What the next `length` bytes are; they are skipped if `into` is undefined, and beyond its end. */
    let next: { into: Buffer | undefined; length: number } = { into: header, length: BLOCK };
    let done = 0;
    for await (const piece of pieces)
        for (let at = 0; at < piece.length;) {
            const count = Math.min(next.length - done, piece.length - at);
            if (next.into && done < next.into.length)
                next.into.set(piece.subarray(at, at + Math.min(count, next.into.length - done)), done);
            at += count;
            done += count;
            if (done < next.length) break;
            done = 0;
            if (next.into !== header) {
                next = { into: header, length: BLOCK };
                continue;
            }
            const path = header.toString("utf8", 0, 100).replace(/^\.?\/|\0.*/gs, "");
            const bytes = parseInt(header.toString("ascii", 124, 136), 8) || 0;
            const isFile = header.toString("ascii", 156, 157) === "0";
            const into = isFile && wanted(path, bytes) ? Buffer.alloc(bytes) : undefined;
            if (into) files.set(path, into);
            if (bytes > 0) next = { into, length: Math.ceil(bytes / BLOCK) * BLOCK };
        }
    return files;
}
