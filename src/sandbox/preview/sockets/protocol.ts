/** What a document's WebSocket and the page say to each other on the socket's own MessagePort. */

/** Bytes of one message, in either direction. */
export const LARGEST_MESSAGE = 16 << 20;

/** Open at once, in all documents of a preview. */
export const MOST_SOCKETS = 32;

export type SocketData = string | ArrayBuffer;

/** Document to page. */
export type SocketCommand =
    | { kind: "send"; data: SocketData }
    /** Acknowledges the oldest message. */
    | { kind: "received" }
    | { kind: "close"; code?: number; reason: string };

/** Page to document. "closed" (after a closing handshake) or "failed" is the last. */
export type SocketEvent =
    | { kind: "open"; protocol: string }
    | { kind: "message"; data: SocketData }
    /** Acknowledges the oldest "send". */
    | { kind: "sent" }
    | { kind: "closed"; code: number; reason: string }
    | { kind: "failed"; problem: string };

/** The high marks for unacknowledged messages. One message of any size may always be under way. */
const HIGH_MESSAGES = 32;
const HIGH_BYTES = 1 << 20;

/** The messages under way in one direction. */
export class InFlight {
    readonly #sizes: number[] = [];
    #bytes = 0;

    get isFull(): boolean {
        return this.#sizes.length >= HIGH_MESSAGES || this.#bytes >= HIGH_BYTES;
    }

    add(bytes: number): void {
        this.#sizes.push(bytes);
        this.#bytes += bytes;
    }

    /** Returns the size of the oldest message. */
    acknowledge(): number {
        const bytes = this.#sizes.shift() ?? 0;
        this.#bytes -= bytes;
        return bytes;
    }
}
