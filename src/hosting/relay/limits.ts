/** What a relay's clients may take. A client is a student of a class, a sandbox, a command, or else an IP address. */
import { delay } from "../../shared/async/abort";

export const RELAY_LIMITS = {
    /** Of one client. uv opens 50. */
    connections: 128,
    /** Of all clients together. */
    allConnections: 2048,
    /** Of one client: look-ups and new connections a second. Further ones wait. */
    attempts: 100,
    /** Of one client, a second, in both directions together. */
    bytes: 50_000_000,
    /** Milliseconds for a look-up and a connection. */
    connectTimeout: 30_000,
    /** Milliseconds without a byte, after which a connection is reset. */
    idleTimeout: 15 * 60_000,
    /** Pages that are connected. */
    sockets: 1024,
};

export type RelayLimits = typeof RELAY_LIMITS;

/** A token bucket that holds one second's worth. */
export class Rate {
    /** When all that has been taken is paid for, in milliseconds. */
    #paidAt = -Infinity;

    constructor(private readonly perSecond: number) {}

    async take(count: number, signal?: AbortSignal): Promise<void> {
        const now = performance.now();
        this.#paidAt = Math.max(this.#paidAt, now - 1000) + (1000 * count) / this.perSecond;
        if (this.#paidAt > now) await delay(this.#paidAt - now, signal);
    }
}
