import type { Bytes } from "./bytes";

/**
 * Two byte streams, one each way, with the streams' own backpressure. Closing `writable` is a half-close; cancelling
 * `readable` or aborting `writable` gives up both directions.
 */
export interface Duplex {
    readonly readable: ReadableStream<Bytes>;
    readonly writable: WritableStream<Bytes>;
}

/** Joins the two. Resolves when both directions have ended, or rejects as soon as one fails. */
export async function splice(one: Duplex, other: Duplex): Promise<void> {
    await Promise.all([one.readable.pipeTo(other.writable), other.readable.pipeTo(one.writable)]);
}
