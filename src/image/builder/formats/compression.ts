/** zstd, xz and gzip without programs of the host. The libraries load on first use, because planning needs none. */
import { promisify } from "node:util";
import { gunzip } from "node:zlib";

export { compressZstd } from "./zstd-threads";

async function decompressZstd(bytes: Uint8Array): Promise<Buffer> {
    const { ZSTDDecoder } = await import("zstddec/stream");
    const decoder = new ZSTDDecoder();
    await decoder.init();
    // each piece is valid only until the next
    return Buffer.concat(Array.from(decoder.decodeStreaming([bytes]), piece => Buffer.from(piece)));
}

/** Tells xz, zstd and gzip by their first bytes; anything else is returned as it is. xz and gzip run on other threads. */
export async function decompress(bytes: Buffer): Promise<Buffer> {
    const magic = bytes.toString("hex", 0, 6);
    if (magic === "fd377a585a00") return (await import("@napi-rs/lzma")).xz.decompress(bytes);
    if (magic.startsWith("28b52ffd")) return decompressZstd(bytes);
    return magic.startsWith("1f8b") ? promisify(gunzip)(bytes) : bytes;
}
