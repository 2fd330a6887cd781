const encoder = new TextEncoder();

/** Bytes backed by an ArrayBuffer: what streams, fetch bodies and transfers take. */
export type Bytes = Uint8Array<ArrayBuffer>;

export const encodeText = (text: string): Bytes => encoder.encode(text) as Bytes;

/** Invalid UTF-8 becomes U+FFFD; use for display and for text whose bytes are known good. */
export const decodeText = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);

export function concatBytes(parts: readonly Uint8Array[]): Bytes {
    const whole = new Uint8Array(parts.reduce((sum, part) => sum + part.byteLength, 0));
    let at = 0;
    for (const part of parts) {
        whole.set(part, at);
        at += part.byteLength;
    }
    return whole;
}

/** Bytes below which a chunk's objects take more memory than its content. */
const TINY_CHUNK = 512;

/**
 * Adds `chunk` to `parts`, which then take memory in proportion to their bytes however the sender has cut them: tiny
 * chunks are joined, and a small view does not keep a large buffer alive.
 */
export function gather(parts: Bytes[], chunk: Bytes): void {
    const last = parts.at(-1);
    if (last && last.byteLength + chunk.byteLength < TINY_CHUNK) parts[parts.length - 1] = concatBytes([last, chunk]);
    else parts.push(chunk.byteLength * 2 < chunk.buffer.byteLength ? new Uint8Array(chunk) : chunk);
}

export function toHex(bytes: Uint8Array): string {
    let text = "";
    for (const byte of bytes) text += byte.toString(16).padStart(2, "0");
    return text;
}

export function toBase64(bytes: Uint8Array): string {
    let binary = "";
    // piece by piece, since a call accepts only so many arguments
    for (let at = 0; at < bytes.byteLength; at += 8_192)
        binary += String.fromCharCode(...bytes.subarray(at, at + 8_192));
    return btoa(binary);
}

export const fromBase64 = (text: string): Bytes => Uint8Array.from(atob(text), character => character.charCodeAt(0));

/** Reads a whole stream into memory. `limit`, in bytes, guards against a guest that never stops. */
export async function readAll(stream: ReadableStream<Uint8Array>, limit = Number.POSITIVE_INFINITY): Promise<Bytes> {
    const reader = stream.getReader();
    const parts: Bytes[] = [];
    let size = 0;
    for (;;) {
        const { done, value } = await reader.read();
        if (done) return concatBytes(parts);
        size += value.byteLength;
        if (size > limit) {
            await reader.cancel();
            throw new RangeError(`more than ${limit} bytes`);
        }
        gather(parts, value as Bytes);
    }
}
