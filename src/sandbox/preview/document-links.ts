/** The page's end of the links to the guest's documents: see link-protocol.ts. */
import * as v from "valibot";
import { type CookiesMessage, linkMessage, type SocketRequest } from "./link-protocol";
import { MOST_SOCKETS, type SocketEvent } from "./sockets/protocol";
import { relaySocket, type SocketOptions } from "./sockets/relay";

/** A document that crashes never says that it is gone; beyond this many links, the oldest is closed. */
const MOST_LINKS = 64;

/** Messages in a burst, and per second after that. Only an endless loop sends more, and it would keep the lesson's thread busy. */
const BURST = 5_000;
const PER_SECOND = 1_000;

export interface DocumentLink {
    /** Aborts when the link is closed. */
    readonly signal: AbortSignal;
    cookies(): CookiesMessage;
    close(): void;
}

export interface LinkListener {
    /** A message that is not the link's own. */
    onMessage(event: MessageEvent): void;
    /** The link was closed because the document sent too much. */
    onFlood(): void;
}

export class DocumentLinks {
    readonly #open = new Set<AbortController>();
    #sockets = 0;

    constructor(private readonly options: SocketOptions) {}

    /** Serves a document of `guestPort` on `port`. Closing the link closes the document's sockets. */
    open(guestPort: number, port: MessagePort, listener?: LinkListener): DocumentLink {
        const { jar } = this.options;
        const abort = new AbortController();
        const { signal } = abort;
        let writes = 0;
        let serial = 0;
        let later: ReturnType<typeof setTimeout> | undefined;
        const cookies = (): CookiesMessage => ({
            kind: "cookies",
            cookies: jar.visible(guestPort),
            writes,
            serial: ++serial,
        });
        const push = () => {
            clearTimeout(later);
            later = undefined;
            port.postMessage(cookies());
        };
        // A response's cookies go out before the response does. A script's can wait, and come in bursts.
        const unsubscribe = jar.changes.listen(change => {
            if (change.port !== guestPort) return;
            if (change.byScript) later ??= setTimeout(push);
            else push();
        });
        signal.addEventListener("abort", () => {
            unsubscribe();
            clearTimeout(later);
            port.onmessage = null;
            port.close();
            this.#open.delete(abort);
        });
        let allowance = BURST;
        let last = performance.now();
        port.onmessage = event => {
            const now = performance.now();
            allowance = Math.min(BURST, allowance + ((now - last) * PER_SECOND) / 1000) - 1;
            last = now;
            if (allowance < 0) {
                abort.abort();
                return listener?.onFlood();
            }
            const { success, output: message } = v.safeParse(linkMessage, event.data);
            if (!success) listener?.onMessage(event);
            else if (message.kind === "gone") abort.abort();
            else if (message.kind === "cookie") {
                writes++;
                jar.keep(guestPort, message.path, [message.text], { byScript: true });
            } else if (event.ports[0]) void this.#socket(message, guestPort, event.ports[0], signal);
        };
        this.#open.add(abort);
        if (this.#open.size > MOST_LINKS) this.#open.values().next().value?.abort();
        push();
        return { signal, cookies, close: () => abort.abort() };
    }

    /** Closes all links; new ones may follow. */
    end(): void {
        for (const abort of this.#open) abort.abort();
    }

    async #socket(request: SocketRequest, from: number, port: MessagePort, signal: AbortSignal): Promise<void> {
        if (this.#sockets >= MOST_SOCKETS) {
            const problem = `The preview allows ${MOST_SOCKETS} open WebSockets.`;
            port.postMessage({ kind: "failed", problem } satisfies SocketEvent);
            return port.close();
        }
        this.#sockets++;
        await relaySocket(request, from, port, this.options, signal);
        this.#sockets--;
    }
}
