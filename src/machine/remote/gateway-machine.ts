/** A guest on a server, reached through the gateway's WebSocket. A dropped connection is a stall, not a failure. */
import { delay } from "../../shared/async/abort";
import { toHex, type Bytes } from "../../shared/bytes/bytes";
import { deferred } from "../../shared/async/deferred";
import type { Duplex } from "../../shared/bytes/duplex";
import { DrydockError } from "../../shared/errors";
import { Signal } from "../../shared/state/store";
import { msg } from "../../shared/i18n/message";
import { MachineLifecycle } from "../lifecycle";
import type { Machine, StartedFrom } from "../machine";
import { fromWireError } from "../wire-error";
import { encodeMessage, HEARTBEAT, type ToGateway, type ToPage } from "./protocol";
import { ResumableStream } from "./resumable-stream";

export interface GatewayMachineOptions {
    openSocket(): WebSocket;
    secret: string;
    /** From `newId`. If the gateway has a guest with this id, the machine attaches to it. */
    guest: string;
}

export type Ready = Extract<ToPage, { kind: "ready" }>;

export const newId = (): string => toHex(crypto.getRandomValues(new Uint8Array(16)));

/** Milliseconds before each further attempt to connect. The last repeats, but only for a guest that has started. */
const RETRIES = [100, 300, 1_000, 2_000];

/** Heartbeats are counted rather than time, because a tab may sleep. */
const MISSED_HEARTBEATS = 4;

const disconnected = (): DrydockError =>
    new DrydockError(
        "gateway.disconnected",
        msg("The connection to the server is lost."),
        msg(
            "Check that the server is still running. The page reconnects by itself, and then sends what you have typed.",
        ),
    );

export class GatewayMachine extends MachineLifecycle implements Machine {
    /** After each connection's handshake. What a listener sends arrives before any waiting input. */
    readonly connected = new Signal<void>();
    readonly networkMessages = new Signal<unknown>();
    readonly #stream = new ResumableStream(this.ended);
    readonly #streamId = newId();
    readonly #ready = deferred<StartedFrom>();
    #wasReady = false;
    #failures = 0;
    #socket: WebSocket | undefined;

    constructor(private readonly options: GatewayMachineOptions) {
        super();
    }

    connect(): Duplex {
        return this.#stream;
    }

    /** Dropped while there is no connection. */
    sendToNetwork(body: unknown): void {
        this.send({ kind: "network", body });
    }

    protected launch(): Promise<StartedFrom> {
        this.#stayConnected().catch((thrown: unknown) => this.fail(thrown));
        return this.#ready.promise;
    }

    protected async release(): Promise<void> {
        this.send({ kind: "stop" });
        this.disconnect();
    }

    protected disconnect(): void {
        this.#socket?.close();
    }

    protected unreachable(): DrydockError {
        return new DrydockError(
            "gateway.unreachable",
            msg("The server offers no native guest, or does not respond."),
            msg("Run `drydock preview --native` and open the link that it prints."),
        );
    }

    async #stayConnected(): Promise<void> {
        for (;;) {
            await this.#connectOnce();
            this.#stream.detach();
            if (!this.#wasReady && this.#failures === RETRIES.length) throw this.unreachable();
            this.#warn(disconnected());
            await delay(RETRIES[this.#failures++] ?? RETRIES.at(-1)!, this.ended);
        }
    }

    /** Resolves when the connection has closed or gone silent. */
    async #connectOnce(): Promise<void> {
        const { secret, guest } = this.options;
        const socket = (this.#socket = this.options.openSocket());
        const over = deferred<void>();
        let missed = 0;
        const watchdog = setInterval(() => {
            if (++missed >= MISSED_HEARTBEATS) over.resolve();
        }, HEARTBEAT);
        socket.binaryType = "arraybuffer";
        socket.onclose = socket.onerror = () => over.resolve();
        socket.onopen = () => {
            const resumeAt = this.#wasReady ? this.#stream.received : undefined;
            socket.send(encodeMessage({ kind: "hello", secret, guest, stream: this.#streamId, resumeAt }));
        };
        socket.onmessage = ({ data }: MessageEvent<ArrayBuffer | string>) => {
            missed = 0;
            if (this.ended.aborted) return;
            try {
                if (typeof data === "string") this.receive(JSON.parse(data) as ToPage);
                else this.#stream.receive(new Uint8Array(data));
            } catch (thrown) {
                this.fail(thrown);
            }
        };
        await over.promise;
        clearInterval(watchdog);
        socket.onmessage = null; // late bytes would arrive twice
        socket.close();
    }

    protected receive(message: ToPage): void {
        if (message.kind === "ack") this.#stream.receive(message);
        else if (message.kind === "network") this.networkMessages.emit(message.body);
        else if (message.kind === "queued") this.#failures = 0;
        else if (message.kind === "failed") this.fail(fromWireError(message.error));
        else if (message.kind === "ready") {
            this.#wasReady = true;
            this.#failures = 0;
            this.connected.emit();
            this.#stream.attach(one => this.send(one), message.resumeAt);
            this.#warn(undefined);
            this.#ready.resolve(message.reattached ? "reattached" : "cold");
        }
    }

    protected send(message: Bytes | ToGateway): void {
        const socket = this.#socket;
        if (socket && socket.readyState === socket.OPEN) socket.send(encodeMessage(message));
    }

    #warn(warning: DrydockError | undefined): void {
        if (this.state.kind === "running") this.update({ ...this.state, warning });
    }
}
