/** zstd, xz and gzip without programs of the host. The libraries load on first use, because planning needs none. */
import { promisify } from "node:util";
import { gunzip } from "node:zlib";
import { DrydockError } from "../../../shared/errors";
import { xzSize } from "./xz-size";

export { compressZstd } from "./zstd-threads";

/** The default limit, which is also the largest file that Node.js reads at once. Unverified files get a smaller one. */
export const MAX_DECOMPRESSED_BYTES = 2 ** 31;

/** zstddec ignores the decoder's errors, and yields empty pieces for ever. Valid data has at most one for each frame. */
const MAX_EMPTY_PIECES = 1000;

const tooLarge = (maxBytes: number): DrydockError =>
    new DrydockError(
        "image.too-large",
        `A compressed file expands to more than ${maxBytes / 2 ** 20} MiB.`,
        "Check the mirror or registry that it came from.",
    );

async function decompressZstd(bytes: Uint8Array, maxBytes: number): Promise<Buffer> {
    const { ZSTDDecoder } = await import("zstddec/stream");
    const decoder = new ZSTDDecoder();
    await decoder.init();
    const pieces: Buffer[] = [];
    let [size, emptyPieces] = [0, 0];
    for (const piece of decoder.decodeStreaming([bytes])) {
        size += piece.length;
        emptyPieces = piece.length === 0 ? emptyPieces + 1 : 0;
        if (size > maxBytes) throw tooLarge(maxBytes);
        if (emptyPieces > MAX_EMPTY_PIECES) throw new Error("the zstd data is damaged");
        pieces.push(Buffer.from(piece)); // each piece is valid only until the next
    }
    return Buffer.concat(pieces);
}

async function decompressXz(bytes: Buffer, maxBytes: number): Promise<Buffer> {
    if (xzSize(bytes) > maxBytes) throw tooLarge(maxBytes);
    return (await import("@napi-rs/lzma")).xz.decompress(bytes);
}

const decompressGzip = (bytes: Buffer, maxBytes: number): Promise<Buffer> =>
    promisify(gunzip)(bytes, { maxOutputLength: maxBytes }).catch((thrown: NodeJS.ErrnoException) => {
        throw thrown.code === "ERR_BUFFER_TOO_LARGE" ? tooLarge(maxBytes) : thrown;
    });

/**
 * Tells xz, zstd and gzip by their first bytes; anything else is returned as it is. xz and gzip run on other threads.
 * Rejects with "image.too-large" before the output exceeds `maxBytes`.
 */
export async function decompress(bytes: Buffer, maxBytes = MAX_DECOMPRESSED_BYTES): Promise<Buffer> {
    const magic = bytes.toString("hex", 0, 6);
    if (magic === "fd377a585a00") return decompressXz(bytes, maxBytes);
    if (magic.startsWith("28b52ffd")) return decompressZstd(bytes, maxBytes);
    return magic.startsWith("1f8b") ? decompressGzip(bytes, maxBytes) : bytes;
}
