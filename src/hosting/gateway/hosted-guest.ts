/**
 * A guest behind the gateway, with at most one page. The gateway only relays the agent's stream: a page that reconnects
 * resumes its stream, and one that was reloaded begins another, in which it opens a new session with the agent.
 */
import * as v from "valibot";
import type { Bytes } from "../../shared/bytes/bytes";
import { asDrydockError, textOf, type DrydockError } from "../../shared/errors";
import { msg } from "../../shared/i18n/message";
import type { Machine } from "../../machine/machine";
import { toGatewaySchema, type Hello } from "../../machine/remote/protocol";
import { ResumableStream } from "../../machine/remote/resumable-stream";
import type { Connection } from "./connection";
import { guestGone, takenOver } from "./errors";
import { GuestNetwork } from "./guest-network";

/** Resolves to a running machine whose internet is answered through `network`. */
export type StartGuest = (network: GuestNetwork, signal: AbortSignal) => Promise<Machine>;

/** Milliseconds for which a guest waits for its page to come back. */
export const UNATTENDED = 30 * 60_000;

interface PageStream {
    id: string;
    stream: ResumableStream;
    end: AbortController;
    reattached: boolean;
}

export class HostedGuest {
    /** Since when it has had no connection, in milliseconds since 1970. */
    unattendedSince: number | undefined;
    readonly #network = new GuestNetwork();
    readonly #end = new AbortController();
    readonly #started: Promise<{ machine: Machine; input: WritableStreamDefaultWriter<Bytes> }>;
    #page: PageStream | undefined;
    #connection: Connection | undefined;
    #expiry: NodeJS.Timeout | undefined;

    /** `onStop` is called once, with a promise of the machine's end. */
    constructor(
        start: StartGuest,
        private readonly onStop: (stopped: Promise<void>) => void,
    ) {
        this.#started = start(this.#network, this.#end.signal).then(machine => {
            machine.subscribe(state => this.#follow(state));
            this.#follow(machine.state);
            const { readable, writable } = machine.connect();
            // a write fails when its page is gone, and the next page skips all that was meant for that one
            const write = (bytes: Bytes): Promise<void> | undefined =>
                this.#page?.stream.write(bytes).catch(() => undefined);
            readable.pipeTo(new WritableStream({ write })).catch(() => undefined); // the machine's state has the reason
            return { machine, input: writable.getWriter() };
        });
        this.#started.catch((thrown: unknown) =>
            this.stop(
                asDrydockError(
                    thrown,
                    "gateway.no-start",
                    msg("The machine could not be started: {reason}", { reason: textOf(thrown) }),
                    msg("Restart it."),
                ),
            ),
        );
    }

    /** Throws "gateway.taken-over" for a stream that another has replaced. */
    attach(connection: Connection, { stream: id, resumeAt }: Hello): void {
        if (id === this.#page?.id) this.#connection?.drop();
        else if (resumeAt !== undefined) throw takenOver();
        else this.#beginStream(id);
        const { stream, reattached } = this.#page!;
        this.#connection = connection;
        this.unattendedSince = undefined;
        clearTimeout(this.#expiry);
        connection.onMessage = message => this.#receive(stream, message);
        connection.lifetime.add(() => {
            stream.detach();
            this.#connection = undefined;
            this.unattendedSince = Date.now();
            this.#expiry = setTimeout(() => this.stop(), UNATTENDED);
        });
        const greet = (): void => {
            if (this.#connection !== connection) return;
            connection.send({ kind: "ready", resumeAt: stream.received, reattached });
            stream.attach(message => connection.send(message), resumeAt ?? 0);
            connection.lifetime.add(this.#network.follow(body => connection.send({ kind: "network", body })));
        };
        this.#started.then(greet).catch((thrown: unknown) => connection.fail(thrown));
    }

    stop(reason: DrydockError = guestGone()): void {
        if (this.#end.signal.aborted) return;
        this.#end.abort(reason);
        this.#connection?.fail(reason);
        this.#page?.end.abort();
        clearTimeout(this.#expiry);
        // a failed start leaves nothing to stop
        this.onStop(
            this.#started.then(
                ({ machine }) => machine.stop(),
                () => undefined,
            ),
        );
    }

    #follow(state: Machine["state"]): void {
        if (state.kind === "failed") this.stop(state.error);
        else if (state.kind === "stopped") this.stop();
    }

    #beginStream(id: string): void {
        this.#connection?.fail(takenOver());
        this.#page?.end.abort();
        const end = new AbortController();
        const stream = new ResumableStream(end.signal);
        this.#page = { id, stream, end, reattached: this.#page !== undefined };
        this.#started
            .then(({ input }) => stream.readable.pipeTo(new WritableStream({ write: bytes => input.write(bytes) })))
            .catch(() => undefined); // the page or the machine is gone
    }

    #receive(stream: ResumableStream, raw: unknown): void {
        if (raw instanceof Uint8Array) return stream.receive(raw as Bytes);
        const message = v.parse(toGatewaySchema, raw);
        if (message.kind === "ack") stream.receive(message);
        else if (message.kind === "network") this.#network.receive(message.body);
        else if (message.kind === "stop") this.stop();
    }
}
