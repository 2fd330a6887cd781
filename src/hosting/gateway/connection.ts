/** One WebSocket of a page. */
import type { WebSocket } from "ws";
import type { Bytes } from "../../shared/bytes/bytes";
import { DrydockError } from "../../shared/errors";
import { Lifetime } from "../../shared/async/lifetime";
import { encodeMessage, HEARTBEAT, type ToPage } from "../../machine/remote/protocol";
import { toWireError } from "../../machine/wire-error";
import { badMessage } from "./errors";

/** Unsent bytes at which a page that does not read is dropped. It resumes on its next connection. */
const BACKLOG = 8 << 20;

export class Connection {
    /** Ends with the connection; no message is delivered after that. */
    readonly lifetime = new Lifetime();
    /** Gets bytes, or parsed JSON. If it throws, the connection fails. */
    onMessage: ((message: unknown, bytes: number) => void) | undefined;
    #resume: NodeJS.Timeout | undefined;

    constructor(private readonly socket: WebSocket) {
        const heartbeat = setInterval(() => this.send({ kind: "heartbeat" }), HEARTBEAT);
        this.lifetime.add(() => {
            clearInterval(heartbeat);
            this.onMessage = undefined;
        });
        socket.on("close", this.lifetime.end).on("error", this.lifetime.end);
        socket.on("message", (data: Buffer, isBinary) => {
            try {
                this.onMessage?.(isBinary ? data : JSON.parse(data.toString()), data.length);
            } catch (thrown) {
                this.fail(thrown);
            }
        });
    }

    send(message: Bytes | ToPage): void {
        if (this.socket.bufferedAmount > BACKLOG) this.drop();
        else this.socket.send(encodeMessage(message));
    }

    /** Reads nothing for so long. Messages that have been read already are still delivered. */
    pause(milliseconds: number): void {
        if (milliseconds <= 0) return;
        this.socket.pause();
        clearTimeout(this.#resume);
        this.#resume = setTimeout(() => this.socket.resume(), milliseconds).unref();
    }

    /** Tells the page why, so that it does not connect again. */
    fail(thrown: unknown): void {
        const error = thrown instanceof DrydockError ? thrown : badMessage(thrown);
        // causes have stack traces, and the peer may not know the secret
        this.send({ kind: "failed", error: { ...toWireError(error), causes: [] } });
        this.socket.close();
        this.lifetime.end();
    }

    drop(): void {
        this.socket.terminate();
        this.lifetime.end();
    }
}
