/** The host page's end of the channel to one embedded page. */
import { deferred, type Deferred } from "../../shared/async/deferred";
import { msg } from "../../shared/i18n/message";
import type { SandboxError } from "./api";
import { label } from "./labels";
import {
    PROTOCOL_VERSION,
    type Connect,
    type FromFrame,
    type Request,
    type Results,
    type SandboxEvent,
    type Setup,
} from "./protocol";

/** Milliseconds from the frame's load. A browser does not say that it has refused a frame, so silence is the only sign. */
const CONNECT_LIMIT = 8_000;

/** Not the class itself, which would bring the message library into embed.js. */
const errorOf = ({ code, message, advice }: SandboxError): Error & SandboxError =>
    Object.assign(new Error(message), { name: "DrydockError", code, advice });

export interface ConnectionListener {
    event(event: SandboxEvent): void;
    leave(): void;
}

export class Connection {
    readonly frame = document.createElement("iframe");
    readonly #port: MessagePort;
    readonly #ready = deferred<void>();
    readonly #pending = new Map<number, Deferred<unknown>>();
    #nextId = 0;
    #timer: ReturnType<typeof setTimeout> | undefined;

    constructor(
        page: URL,
        setup: Setup,
        private readonly listener: ConnectionListener,
    ) {
        const { port1, port2 } = new MessageChannel();
        this.#port = port1;
        port1.onmessage = ({ data }: MessageEvent<FromFrame>) => this.#receive(data);
        this.#ready.promise.catch(() => undefined); // "drydock-error" reports it
        Object.assign(this.frame, { src: page.href, title: label(msg("Drydock sandbox")), allow: "clipboard-write" });
        const connect = (): void => {
            const message: Connect = { drydock: PROTOCOL_VERSION, setup };
            this.frame.contentWindow?.postMessage(message, page.origin, [port2]);
            const detail = {
                code: "embed.unreachable",
                message: label(msg("The Drydock site at {host} did not respond.", { host: page.host })),
                advice: label(
                    msg(
                        "It may be offline, or may not allow this page to embed it. Its owner can allow that with --embed-origin.",
                    ),
                ),
            };
            this.#timer = setTimeout(
                () => this.#receive({ kind: "event", name: "drydock-error", detail }),
                CONNECT_LIMIT,
            );
        };
        this.frame.addEventListener("load", connect, { once: true });
    }

    get ready(): Promise<void> {
        return this.#ready.promise;
    }

    request<Asked extends Request>(request: Asked): Promise<Results[Asked["kind"]]> {
        const [id, result] = [this.#nextId++, deferred<unknown>()];
        this.#port.postMessage({ id, request });
        this.#pending.set(id, result);
        return result.promise as Promise<Results[Asked["kind"]]>;
    }

    /** Ends the VM. Whatever waits for it rejects with `reason`. */
    close(reason: SandboxError): void {
        clearTimeout(this.#timer);
        this.#port.close();
        this.frame.remove();
        for (const waiting of [this.#ready, ...this.#pending.values()]) waiting.reject(errorOf(reason));
        this.#pending.clear();
    }

    #receive(message: FromFrame): void {
        clearTimeout(this.#timer);
        if (message.kind === "leave") this.listener.leave();
        else if (message.kind === "event") {
            if (message.name === "drydock-ready") this.#ready.resolve();
            this.listener.event(message);
        } else if (message.kind !== "connected") {
            const waiting = this.#pending.get(message.id);
            this.#pending.delete(message.id);
            if (message.kind === "result") waiting?.resolve(message.value);
            else waiting?.reject(errorOf(message.error));
        }
    }
}
