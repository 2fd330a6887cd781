/** zstd, xz and gzip without programs of the host. The libraries load on first use, because planning needs none. */
import { setImmediate } from "node:timers/promises";
import { promisify } from "node:util";
import { gunzip } from "node:zlib";

const asBuffer = (bytes: Uint8Array): Buffer => Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);

/** One frame that states its size. It blocks this thread until it is done. The bytes are the same on every system. */
export async function compressZstd(bytes: Uint8Array, level: number): Promise<Buffer> {
    const { Zstd } = await import("@hpcc-js/wasm-zstd");
    const zstd = await Zstd.load();
    await setImmediate(); // otherwise a loop of calls would never let the event loop turn
    return asBuffer(zstd.compress(bytes, level));
}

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
