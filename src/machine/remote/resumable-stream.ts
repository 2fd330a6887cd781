/**
 * One end of a byte stream that outlasts its connections. Each end keeps what the other has not acknowledged, and sends
 * the missing part again on the next connection. So the agent's session never notices a dropped one.
 */
import type { Bytes } from "../../shared/bytes/bytes";
import type { Duplex } from "../../shared/bytes/duplex";
import { Signal } from "../../shared/state/store";

/** Unacknowledged bytes at which a writer waits. WebSockets have no backpressure of their own. */
export const WINDOW = 1 << 20;

/** Bytes of the largest message. */
export const MESSAGE_BYTES = 64 << 10;

export interface Acknowledgement {
    kind: "ack";
    /** Bytes that the reader has taken since the start. */
    read: number;
}

export class ResumableStream implements Duplex {
    readonly readable: ReadableStream<Bytes>;
    readonly writable: WritableStream<Bytes>;
    readonly #changed = new Signal<void>();
    #send: ((message: Bytes | Acknowledgement) => void) | undefined;
    #unacknowledged: { at: number; bytes: Bytes }[] = [];
    #written = 0;
    #readByPeer = 0;
    readonly #unread: Bytes[] = [];
    #received = 0;
    #read = 0;
    #reported = 0;

    /** Both directions fail when `ended` aborts. */
    constructor(private readonly ended: AbortSignal) {
        this.readable = new ReadableStream({ pull: async to => to.enqueue(await this.#next()) }, { highWaterMark: 0 });
        this.writable = new WritableStream({ write: bytes => this.write(bytes) });
    }

    /** Bytes since the start: where the peer has to resume. */
    get received(): number {
        return this.#received;
    }

    /** Continues on a new connection. `from`: the peer's `received`. Throws a RangeError if that cannot be true. */
    attach(send: (message: Bytes | Acknowledgement) => void, from: number): void {
        this.#checkPosition(from);
        this.#send = send;
        for (const { at, bytes } of this.#unacknowledged) if (at >= from) send(bytes);
        this.#acknowledge(); // the last one may be lost
    }

    detach(): void {
        this.#send = undefined;
    }

    /** Takes a message of the peer. Throws a RangeError if it breaks the protocol. */
    receive(message: Bytes | Acknowledgement): void {
        if ("kind" in message) {
            this.#checkPosition(message.read);
            this.#readByPeer = message.read;
            this.#unacknowledged = this.#unacknowledged.filter(({ at }) => at >= message.read);
        } else {
            if (message.length === 0 || this.#received + message.length - this.#reported > WINDOW)
                throw new RangeError("a message is empty, or exceeds the window");
            this.#received += message.length;
            this.#unread.push(message);
        }
        this.#changed.emit();
    }

    /** Resolves when the window has taken all of it. One call at a time. */
    async write(all: Bytes): Promise<void> {
        for (let at = 0; at < all.length; at += MESSAGE_BYTES) {
            const bytes = new Uint8Array(all.subarray(at, at + MESSAGE_BYTES)); // the caller may reuse its buffer
            while (this.#written + bytes.length - this.#readByPeer > WINDOW) await this.#changed.next(this.ended);
            this.ended.throwIfAborted();
            this.#unacknowledged.push({ at: this.#written, bytes });
            this.#written += bytes.length;
            this.#send?.(bytes);
        }
    }

    async #next(): Promise<Bytes> {
        while (this.#unread.length === 0) await this.#changed.next(this.ended);
        this.ended.throwIfAborted();
        const bytes = this.#unread.shift()!;
        this.#read += bytes.length;
        if (this.#read - this.#reported >= MESSAGE_BYTES) this.#acknowledge();
        return bytes;
    }

    #acknowledge(): void {
        this.#reported = this.#read;
        this.#send?.({ kind: "ack", read: this.#read });
    }

    /** Messages arrive whole, so a true position is the start of one, or the end of the last. */
    #checkPosition(position: number): void {
        if (position !== this.#written && !this.#unacknowledged.some(({ at }) => at === position))
            throw new RangeError(`the stream has no position ${position}`);
    }
}
