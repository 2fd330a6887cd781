/** The relay of the page's server. One WebSocket carries all connections, as yamux streams (src/hosting/relay/endpoint.ts). */
import { ask, openCall } from "../../machine/agent/call";
import { YamuxSession } from "../../machine/agent/yamux";
import { asDuplex } from "../../machine/agent/yamux-stream";
import type { Bytes } from "../../shared/bytes/bytes";
import type { Duplex } from "../../shared/bytes/duplex";
import { DrydockError } from "../../shared/errors";
import { RELAY_PROBLEMS, RelayError, type Relay } from "./relay";

export class RemoteRelay implements Relay {
    #session: YamuxSession | undefined;

    /** `open` is called at the first use, and again after the socket has closed. */
    constructor(
        readonly ports: readonly number[],
        private readonly open: () => WebSocket,
    ) {}

    async lookUp(host: string): Promise<void> {
        await ask(this.#current(), { op: "resolve", host }).catch(fail);
    }

    async connect(host: string, port: number, signal: AbortSignal): Promise<Duplex> {
        // the call is never `done`, so the signal still resets its stream later
        const { stream, input } = await openCall(this.#current(), { op: "connect", host, port }, { signal }).catch(
            fail,
        );
        return asDuplex(stream, input.rest);
    }

    #current(): YamuxSession {
        if (this.#session && !this.#session.ended) return this.#session;
        const socket = this.open();
        this.#session = new YamuxSession(streamsOf(socket), undefined, undefined, "server");
        void this.#session.end.then(() => socket.close());
        return this.#session;
    }
}

function fail(thrown: unknown): never {
    const code = thrown instanceof DrydockError ? thrown.code : "";
    throw new RelayError(RELAY_PROBLEMS.find(problem => code === `relay.${problem}`) ?? "no-server", thrown);
}

/** A browser's WebSocket has no backpressure. The windows of yamux bound what is in flight. */
function streamsOf(socket: WebSocket): Duplex {
    socket.binaryType = "arraybuffer";
    return {
        readable: new ReadableStream<Bytes>({
            start(controller) {
                socket.onmessage = ({ data }) => controller.enqueue(new Uint8Array(data as ArrayBuffer));
                socket.onerror = socket.onclose = () => controller.error(new Error("the relay's socket has closed"));
            },
        }),
        writable: new WritableStream<Bytes>({
            start: () => new Promise(opened => (socket.onopen = opened)),
            write: bytes => socket.send(bytes),
        }),
    };
}
