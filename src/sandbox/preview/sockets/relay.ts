/** The page's end of one WebSocket: messages on a MessagePort on one side, frames on a TCP connection to the guest on the other. */
import * as v from "valibot";
import { abortable, within } from "../../../shared/async/abort";
import { type Bytes, encodeText } from "../../../shared/bytes/bytes";
import { messageOf } from "../../../shared/errors";
import { Signal } from "../../../shared/state/store";
import { type DialGuest, PATIENCE } from "../ask";
import type { CookieJar } from "../cookies";
import type { SocketRequest } from "../link-protocol";
import { ByteReader } from "../../../shared/bytes/byte-reader";
import { CLOSE, closeFrame, encodeFrame, incoming, OPCODE, SocketViolation, tooLarge } from "./frames";
import { handshake } from "./handshake";
import { InFlight, LARGEST_MESSAGE, type SocketCommand, type SocketEvent } from "./protocol";

export interface SocketOptions {
    dial: DialGuest;
    jar: CookieJar;
    userAgent: string;
}

/** Milliseconds for the server to answer a close frame, and then to close its side of the connection. */
const CLOSE_LIMIT = 20_000;

const socketCommand: v.GenericSchema<SocketCommand> = v.variant("kind", [
    v.object({ kind: v.literal("send"), data: v.union([v.string(), v.instance(ArrayBuffer)]) }),
    v.object({ kind: v.literal("received") }),
    v.object({
        kind: v.literal("close"),
        code: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1000), v.maxValue(4999))),
        reason: v.pipe(v.string(), v.maxBytes(123)),
    }),
]);

/** `from`: the guest port of the document. Resolves when the socket is closed, and closes `port`; never rejects. */
export const relaySocket = (
    request: SocketRequest,
    from: number,
    port: MessagePort,
    options: SocketOptions,
    signal: AbortSignal,
): Promise<void> => new Relay(port, signal).run(request, from, options);

class Relay {
    readonly #port: MessagePort;
    readonly #failure = new AbortController();
    readonly #signal: AbortSignal;
    readonly #toGuest = new InFlight();
    readonly #toDocument = new InFlight();
    readonly #acknowledged = new Signal<void>();
    #writer: WritableStreamDefaultWriter<Bytes> | undefined;
    /** "closing": our close frame is sent, and nothing may follow it. */
    #state: "connecting" | "open" | "closing" = "connecting";
    #closeTimer: ReturnType<typeof setTimeout> | undefined;

    constructor(port: MessagePort, signal: AbortSignal) {
        this.#port = port;
        this.#signal = AbortSignal.any([signal, this.#failure.signal]);
        port.onmessage = event => this.#obey(event.data);
    }

    async run(request: SocketRequest, from: number, options: SocketOptions): Promise<void> {
        let reader: ByteReader | undefined;
        // The connection outlives a failure by a moment, so that the server gets the close frame.
        const connection = new AbortController();
        try {
            const duplex = await abortable(options.dial(request.port, connection.signal), this.#signal);
            reader = new ByteReader(duplex.readable);
            this.#writer = duplex.writable.getWriter();
            const opening = handshake(request, from, { reader, write: bytes => this.#write(bytes) }, options);
            const protocol = await within(abortable(opening, this.#signal), PATIENCE * 1000, `Port ${request.port}`);
            this.#state = "open";
            this.#post({ kind: "open", protocol });
            this.#post(await abortable(this.#receive(reader), this.#signal));
        } catch (thrown) {
            this.#sendClose(thrown instanceof SocketViolation ? thrown.code : CLOSE.goingAway);
            this.#post({ kind: "failed", problem: messageOf(thrown) });
        }
        clearTimeout(this.#closeTimer);
        this.#port.onmessage = null;
        this.#port.close();
        const closed = this.#state === "closing" ? Promise.all([this.#writer?.close(), reader?.drain()]) : undefined;
        void within(Promise.resolve(closed), CLOSE_LIMIT, "The server")
            .catch(() => undefined) // the document has been told; only the connection is left to release
            .then(() => {
                reader?.cancel();
                connection.abort();
            });
    }

    async #receive(reader: ByteReader): Promise<SocketEvent> {
        const frames = incoming(reader);
        for (;;) {
            const { value: frame } = await frames.next();
            this.#signal.throwIfAborted();
            if (frame.kind === "close") {
                this.#sendClose(frame.code);
                return { kind: "closed", code: frame.code, reason: frame.reason };
            }
            if (this.#state !== "open") continue;
            if (frame.kind === "ping") await this.#write(encodeFrame(OPCODE.pong, frame.payload));
            else {
                while (this.#toDocument.isFull) await this.#acknowledged.next(this.#signal);
                this.#toDocument.add(frame.bytes);
                this.#post({ kind: "message", data: frame.data });
            }
        }
    }

    #obey(data: unknown): void {
        const { success, output: command } = v.safeParse(socketCommand, data);
        if (!success) this.#failure.abort(new Error("The page sent a malformed message."));
        else if (command.kind === "received") {
            this.#toDocument.acknowledge();
            this.#acknowledged.emit();
        } else if (this.#state === "connecting")
            this.#failure.abort(new Error("The socket was closed before the connection was established."));
        else if (command.kind === "close") this.#sendClose(command.code, command.reason);
        else if (this.#state === "open") this.#send(command.data);
    }

    #send(data: string | ArrayBuffer): void {
        const payload = typeof data === "string" ? encodeText(data) : new Uint8Array(data);
        if (payload.length > LARGEST_MESSAGE) return this.#failure.abort(tooLarge());
        if (this.#toGuest.isFull) return this.#failure.abort(new Error("The page sent more than it was allowed to."));
        this.#toGuest.add(payload.length);
        void this.#write(encodeFrame(typeof data === "string" ? OPCODE.text : OPCODE.binary, payload)).then(() => {
            this.#toGuest.acknowledge();
            this.#post({ kind: "sent" });
        });
    }

    #sendClose(code: number | undefined, reason?: string): void {
        if (this.#state !== "open") return;
        this.#state = "closing";
        void this.#write(closeFrame(code, reason));
        const late = () => this.#failure.abort(new Error("The server did not answer the close frame."));
        this.#closeTimer = setTimeout(late, CLOSE_LIMIT);
    }

    /** Never rejects: a failed write fails the socket. */
    async #write(bytes: Bytes): Promise<void> {
        await this.#writer?.write(bytes).catch((thrown: unknown) => this.#failure.abort(thrown));
    }

    #post(event: SocketEvent): void {
        this.#port.postMessage(event);
    }
}
