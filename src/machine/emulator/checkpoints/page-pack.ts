/**
 * A pack: the pages that one save has added to what is stored. Later points use them too, so a pack stays until no point
 * needs it. Its pages are compressed in parts; a point reads only the parts that it needs.
 *
 * The file: how many parts there are; for each the pages in it and its compressed bytes, all numbers 32 bits; then the
 * parts, each raw Deflate or a zstd frame.
 */
import type { Bytes } from "../../../shared/bytes/bytes";
import { PAGE_BYTES } from "../saved-state";
import { deflate } from "../../image/deflate";

const PART_PAGES = 256;

/** At most. The decoder never gives back the memory that its largest part took. */
export const ZSTD_PART_PAGES = 2048;

/** `contents`: whole pages. Returns what the pack's file consists of. */
export async function packPages(
    contents: readonly Bytes[],
    compress: (raw: Bytes) => Promise<Bytes> = deflate,
    partPages = PART_PAGES,
): Promise<Uint8Array[]> {
    const numbers: number[] = [];
    const parts: Bytes[] = [];
    for (const content of contents)
        for (let at = 0; at < content.byteLength; at += partPages * PAGE_BYTES) {
            const raw = content.subarray(at, at + partPages * PAGE_BYTES);
            const part = await compress(raw);
            numbers.push(raw.byteLength / PAGE_BYTES, part.byteLength);
            parts.push(part);
        }
    return [new Uint8Array(Uint32Array.from([parts.length, ...numbers]).buffer), ...parts];
}
