/** `WebSocket` in a document of the guest. The page makes the connection: see ../sockets/relay.ts. */
import type { LinkMessage } from "../link-protocol";
import type { Loopback } from "../route";
import { InFlight, type SocketCommand, type SocketData, type SocketEvent } from "../sockets/protocol";
import { defineEventHandlers, defineStates } from "./event-handlers";

const [CONNECTING, OPEN, CLOSING, CLOSED] = [0, 1, 2, 3];

/** The close code for a connection that ended without a closing handshake. */
const ABNORMAL = 1006;

const token = /^[\w!#$%&'*+.^`|~-]{1,4096}$/;
const utf8Length = (text: string): number => new TextEncoder().encode(text).length;
const syntaxError = (message: string) => new DOMException(message, "SyntaxError");

/** `placeOf` gets a socket's address with http for ws, and says where it leads; undefined: out of the guest. */
export function installWebSocket(link: MessagePort, placeOf: (address: URL) => Loopback | undefined): void {
    class GuestWebSocket extends EventTarget {
        readonly url: string;
        readonly extensions = "";
        binaryType: BinaryType = "blob";
        readyState = CONNECTING;
        protocol = "";
        bufferedAmount = 0;
        readonly #port: MessagePort;
        readonly #inFlight = new InFlight();
        /** Messages that wait for room; `data` is missing while a Blob is being read. */
        readonly #queue: { data?: SocketData; bytes: number }[] = [];
        /** Sent once the queue is empty. */
        #close: SocketCommand | undefined;

        constructor(address: string | URL, offered: string | string[] = []) {
            super();
            if (!URL.canParse(address, document.baseURI)) throw syntaxError(`The URL '${address}' is invalid.`);
            const url = new URL(new URL(address, document.baseURI).href.replace(/^ws/, "http"));
            if (!/^https?:$/.test(url.protocol) || url.href.includes("#"))
                throw syntaxError("A WebSocket's URL needs the scheme ws or wss, and no fragment.");
            const protocols = typeof offered === "string" ? [offered] : Array.from(offered ?? [], String);
            if (!protocols.every(one => token.test(one)) || new Set(protocols).size < protocols.length)
                throw syntaxError("A subprotocol is invalid or repeated.");
            this.url = url.href.replace(/^http/, "ws");
            const { port1, port2 } = new MessageChannel();
            this.#port = port1;
            port1.onmessage = ({ data }: MessageEvent<SocketEvent>) => this.#on(data);
            const place = placeOf(url);
            if (place) {
                const { port, path } = place;
                link.postMessage({ kind: "socket", port, path, protocols } satisfies LinkMessage, [port2]);
            } else {
                const problem = "A previewed page can reach only the VM's ports.";
                port2.postMessage({ kind: "failed", problem } satisfies SocketEvent);
            }
        }

        send(given: unknown): void {
            if (this.readyState === CONNECTING)
                throw new DOMException("The WebSocket is still connecting.", "InvalidStateError");
            const data = given instanceof Blob ? given : copyOf(given);
            const bytes =
                data instanceof Blob ? data.size : typeof data === "string" ? utf8Length(data) : data.byteLength;
            this.bufferedAmount += bytes;
            if (this.readyState !== OPEN) return;
            const message = { data: data instanceof Blob ? undefined : data, bytes };
            this.#queue.push(message);
            if (data instanceof Blob)
                data.arrayBuffer().then(
                    buffer => {
                        message.data = buffer;
                        this.#flush();
                    },
                    () => {
                        this.#post({ kind: "close", reason: "" });
                        this.#on({ kind: "failed", problem: "A Blob could not be read." });
                    },
                );
            this.#flush();
        }

        close(code?: number, reason = ""): void {
            if (code !== undefined && code !== 1000 && !(code >= 3000 && code <= 4999))
                throw new DOMException("The close code must be 1000, or from 3000 to 4999.", "InvalidAccessError");
            if (utf8Length(reason) > 123) throw syntaxError("The close reason must not be longer than 123 bytes.");
            if (this.readyState >= CLOSING) return;
            this.readyState = CLOSING;
            this.#close = { kind: "close", code: code ?? (reason ? 1000 : undefined), reason: String(reason) };
            this.#flush();
        }

        #flush(): void {
            while (this.#queue[0]?.data !== undefined && !this.#inFlight.isFull) {
                const { data, bytes } = this.#queue.shift()!;
                this.#inFlight.add(bytes);
                this.#post({ kind: "send", data: data! });
            }
            if (this.#queue.length > 0 || !this.#close) return;
            this.#post(this.#close);
            this.#close = undefined;
        }

        #on(event: SocketEvent): void {
            switch (event.kind) {
                case "open":
                    if (this.readyState !== CONNECTING) return;
                    this.readyState = OPEN;
                    this.protocol = event.protocol;
                    return void this.dispatchEvent(new Event("open"));
                case "message": {
                    this.#post({ kind: "received" });
                    if (this.readyState !== OPEN) return;
                    const asBlob = typeof event.data !== "string" && this.binaryType === "blob";
                    const data = asBlob ? new Blob([event.data]) : event.data;
                    const { origin } = new URL(this.url);
                    return void this.dispatchEvent(new MessageEvent("message", { data, origin }));
                }
                case "sent":
                    this.bufferedAmount -= this.#inFlight.acknowledge();
                    return this.#flush();
                case "closed":
                    return this.#end({ code: event.code, reason: event.reason, wasClean: true });
                case "failed":
                    console.error(`WebSocket connection to '${this.url}' failed: ${event.problem}`);
                    return this.#end({ code: ABNORMAL, wasClean: false });
            }
        }

        #end(outcome: CloseEventInit): void {
            this.readyState = CLOSED;
            this.#port.close();
            if (!outcome.wasClean) this.dispatchEvent(new Event("error"));
            this.dispatchEvent(new CloseEvent("close", outcome));
        }

        #post(command: SocketCommand): void {
            this.#port.postMessage(command);
        }
    }
    defineEventHandlers(GuestWebSocket.prototype, ["open", "message", "error", "close"]);
    defineStates(GuestWebSocket, ["CONNECTING", "OPEN", "CLOSING", "CLOSED"]);
    Object.assign(window, { WebSocket: GuestWebSocket });
}

/** The caller may reuse its buffer as soon as `send` returns. */
function copyOf(data: unknown): SocketData {
    if (data instanceof ArrayBuffer) return data.slice(0);
    if (!ArrayBuffer.isView(data)) return String(data);
    return new Uint8Array(data.buffer, data.byteOffset, data.byteLength).slice().buffer;
}
