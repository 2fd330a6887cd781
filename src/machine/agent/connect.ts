import { toBase64 } from "../../shared/bytes/bytes";
import type { Duplex } from "../../shared/bytes/duplex";
import { DrydockError } from "../../shared/errors";
import type { Stop } from "../../shared/async/lifetime";
import { msg } from "../../shared/i18n/message";
import type {
    Address,
    Agent,
    AttachOptions,
    CallRecord,
    ExecOptions,
    ExecResult,
    GuestConnections,
    GuestProcess,
    LayerChange,
    Pty,
    PtyOptions,
} from "./agent";
import { ask, openCall, QUICK } from "./call";
import { exec, spawn } from "./exec";
import { agentGone, badReply } from "./failures";
import { AgentFiles } from "./files";
import { http } from "./http";
import { takeOver } from "./preamble";
import { attachPty, openPty } from "./pty";
import { readLayer, recordCalls } from "./records";
import { answer, type Handler } from "./serve";
import { YamuxSession, type SessionLimits } from "./yamux";
import { asDuplex } from "./yamux-stream";

/** The agent's protocol version that this code speaks. */
const VERSION = "1";

/** How long the agent may take to answer, milliseconds; after a cold boot it starts some seconds late. */
const CONNECT_TIMEOUT = 60_000;

export interface ConnectOptions {
    /** Milliseconds, default 60,000. */
    timeout?: number;
    signal?: AbortSignal;
    /** A key that only this page has, for the terminals that wait for it; see `PtyOptions.keep`. */
    page?: string | undefined;
    limits?: SessionLimits;
}

/**
 * Takes over the guest's port, whatever used it before, and greets the agent. `port` is in use until `close`, and can
 * then be connected again. Rejects with "agent.silent", "agent.gone", "agent.wrong-version" or the signal's reason.
 */
export async function connectAgent(port: Duplex, options: ConnectOptions = {}): Promise<Agent> {
    const early = await takeOver(port, options.timeout ?? CONNECT_TIMEOUT, options.signal);
    const session = new YamuxSession(port, early, options.limits);
    try {
        const { version } = await ask(
            session,
            { op: "hello", page: options.page },
            { signal: options.signal, timeout: options.timeout ?? CONNECT_TIMEOUT },
        );
        if (version !== VERSION)
            throw new DrydockError(
                "agent.wrong-version",
                msg("The image's agent has version {version}, but Drydock needs {needed}.", {
                    version: String(version),
                    needed: VERSION,
                }),
                msg("Build the image again: npm run drydock -- image build."),
            );
    } catch (thrown) {
        session.close(thrown);
        throw thrown;
    }
    return new ConnectedAgent(session);
}

class ConnectedAgent implements Agent {
    readonly files: AgentFiles;
    readonly connections: GuestConnections = {
        handler: undefined,
        setRelay: async settings => void (await ask(this.#session, { op: "relay", ...settings })),
        note: async text => void (await ask(this.#session, { op: "note", text })),
    };
    #session: YamuxSession;
    #handler: Handler | undefined;

    constructor(session: YamuxSession) {
        this.#session = session;
        this.files = new AgentFiles(session);
        session.onStream = stream => void answer(stream, this.#handler, this.connections.handler);
    }

    exec(argv: string[], options?: ExecOptions): Promise<ExecResult> {
        return exec(this.#session, argv, options);
    }

    spawn(argv: string[], options?: Omit<ExecOptions, "stdin">): Promise<GuestProcess> {
        return spawn(this.#session, argv, options);
    }

    pty(options: PtyOptions): Promise<Pty> {
        return openPty(this.#session, options);
    }

    attach(options: AttachOptions): Promise<Pty & { from: number }> {
        return attachPty(this.#session, options);
    }

    async dial(address: Address, signal?: AbortSignal): Promise<Duplex> {
        const { stream, input } = await openCall(this.#session, { op: "dial", address }, { signal, timeout: QUICK });
        return asDuplex(stream, input.rest);
    }

    http(address: Address, request: Request): Promise<Response> {
        return http(this.#session, address, request);
    }

    recordCalls(
        path: string,
        onNews: (news: CallRecord | { missed: number }) => void,
        onError: (error: unknown) => void,
    ): Promise<Stop> {
        return recordCalls(this.#session, path, onNews, onError);
    }

    readLayer(path: string, below: readonly string[], signal?: AbortSignal): Promise<LayerChange[]> {
        return readLayer(this.#session, path, below, signal);
    }

    async setTime(milliseconds: number): Promise<void> {
        await ask(this.#session, { op: "time", milliseconds: Math.round(milliseconds) });
    }

    async reseed(bytes: Uint8Array): Promise<void> {
        await ask(this.#session, { op: "entropy", bytes: toBase64(bytes) });
    }

    async usage(): Promise<{ processor: number; memoryTotal: number; memoryAvailable: number }> {
        const { processor, memoryTotal, memoryAvailable } = await ask(this.#session, { op: "usage" });
        if (typeof processor !== "number" || typeof memoryTotal !== "number" || typeof memoryAvailable !== "number")
            throw badReply("a usage without its figures");
        return { processor, memoryTotal, memoryAvailable };
    }

    serve(handler: Handler): Stop {
        if (this.#handler)
            throw new DrydockError(
                "agent.serving",
                "The guest's requests already have a handler.",
                "Stop the current handler first.",
            );
        this.#handler = handler;
        return () => {
            if (this.#handler === handler) this.#handler = undefined;
        };
    }

    standStill(still: boolean): void {
        this.#session.standStill(still);
    }

    get end(): Promise<unknown> {
        return this.#session.end;
    }

    close(): void {
        this.#session.close(agentGone("it was closed here"));
    }
}
