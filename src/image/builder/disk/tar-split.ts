/**
 * The record from which the engine puts a layer's tar together again, byte for byte, for `docker save` and `push`: all
 * of the archive but the files' content, and a checksum of each file. The format is that of vbatts/tar-split.
 */
import { gzipSync } from "fflate";
import type { ReadEntry } from "../tree/tar";

const [FILE, SEGMENT] = [1, 2];

export function tarSplit(archive: Buffer, entries: readonly ReadEntry[]): Promise<Buffer> {
    const records: object[] = [];
    let done = 0;
    for (const { name, offset, size } of entries) {
        const payload = size > 0 ? crc64(archive.subarray(offset, offset + size)).toString("base64") : null;
        records.push({ type: SEGMENT, payload: archive.toString("base64", done, offset) });
        records.push({ type: FILE, name, size, payload });
        done = offset + size;
    }
    records.push({ type: SEGMENT, payload: archive.toString("base64", done) });
    const lines = records.map((record, position) => `${JSON.stringify({ ...record, position })}\n`);
    // not Node's gzip, which writes the host's system into the header: the disk is the same on every host
    return Promise.resolve(Buffer.from(gzipSync(Buffer.from(lines.join("")), { mtime: 0 })));
}

/** CRC-64/GO-ISO, reflected. Its lower half is zero, and eight shifts never reach that half. */
const POLYNOMIAL_HIGH = 0xd8000000;

const TABLE = new Int32Array(256).map((_, byte) => {
    let high = 0;
    for (let bit = 0; bit < 8; bit++) if ((byte >> bit) & 1) high ^= POLYNOMIAL_HIGH >>> (7 - bit);
    return high;
});

/** In two halves, because BigInt would take minutes for a layer. */
export function crc64(bytes: Uint8Array): Buffer {
    let upper = ~0;
    let lower = ~0;
    for (let index = 0; index < bytes.length; index++) {
        const term = TABLE[(lower ^ bytes[index]!) & 0xff]!;
        lower = (upper << 24) | (lower >>> 8);
        upper = term ^ (upper >>> 8);
    }
    return Buffer.from(new Int32Array([~lower, ~upper]).buffer).reverse();
}
