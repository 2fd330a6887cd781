/** XMLHttpRequest on top of `guestFetch`. A synchronous request is impossible: the response comes as a message. */
import { type Bytes, concatBytes } from "../../../../shared/bytes/bytes";
import { defineEventHandlers, defineStates } from "../../shims/event-handlers";
import { decode, resolve } from "./context";
import { guestFetch } from "./fetch";

const [UNSENT, OPENED, HEADERS_RECEIVED, LOADING, DONE] = [0, 1, 2, 3, 4];

const invalidState = (message: string) => new DOMException(message, "InvalidStateError");

class ProgressTarget extends EventTarget {}
defineEventHandlers(ProgressTarget.prototype, [
    "loadstart",
    "progress",
    "abort",
    "error",
    "load",
    "timeout",
    "loadend",
]);

function fire(target: EventTarget, types: readonly string[], loaded = 0, total = 0): void {
    for (const type of types)
        target.dispatchEvent(new ProgressEvent(type, { loaded, total, lengthComputable: total > 0 }));
}

export class GuestXhr extends ProgressTarget {
    readonly upload = new ProgressTarget();
    readyState = UNSENT;
    responseType: XMLHttpRequestResponseType = "";
    timeout = 0;
    withCredentials = false;
    #request = { method: "GET", url: "", headers: new Headers() };
    /** Present from `send` to the end. */
    #sending: AbortController | undefined;
    #head: Response | undefined;
    #parts: Bytes[] = [];
    #mimeType: string | undefined;
    /** `response`, once it has been made: it must be the same object each time. */
    #result: { value: unknown } | undefined;

    get status(): number {
        return this.#head?.status ?? 0;
    }

    get statusText(): string {
        return this.#head?.statusText ?? "";
    }

    get responseURL(): string {
        return this.#head?.url ?? "";
    }

    get responseText(): string {
        if (this.responseType !== "" && this.responseType !== "text") throw invalidState("The response is not text.");
        return this.#text();
    }

    get responseXML(): Document | null {
        if (this.readyState !== DONE || !this.#head) return null;
        const isHtml = this.responseType === "document" && /html/i.test(this.#type());
        if (!isHtml && !/xml/i.test(this.#type())) return null;
        return new DOMParser().parseFromString(this.#text(), isHtml ? "text/html" : "application/xml");
    }

    get response(): unknown {
        if (this.responseType === "" || this.responseType === "text") return this.#text();
        if (this.readyState !== DONE || !this.#head) return null;
        return (this.#result ??= { value: this.#convert() }).value;
    }

    open(method: string, url: string | URL, ...rest: unknown[]): void {
        if (rest.length > 0 && !rest[0])
            throw new DOMException("The preview cannot send synchronous requests here.", "InvalidAccessError");
        const resolved = resolve(String(url));
        if (!resolved) throw new DOMException(`The URL '${url}' is invalid.`, "SyntaxError");
        this.#reset();
        this.#request = { method: method.toUpperCase(), url: resolved.href, headers: new Headers() };
        this.#enter(OPENED);
    }

    setRequestHeader(name: string, value: string): void {
        if (this.readyState !== OPENED || this.#sending) throw invalidState("The request is not open.");
        this.#request.headers.append(name, value);
    }

    overrideMimeType(type: string): void {
        this.#mimeType = type;
    }

    getResponseHeader(name: string): string | null {
        return this.#head?.headers.get(name) ?? null;
    }

    getAllResponseHeaders(): string {
        return [...(this.#head?.headers ?? [])].map(([name, value]) => `${name}: ${value}\r\n`).join("");
    }

    send(given?: Document | XMLHttpRequestBodyInit | null): void {
        if (this.readyState !== OPENED || this.#sending) throw invalidState("The request is not open.");
        const sending = (this.#sending = new AbortController());
        const content = given instanceof Document ? new XMLSerializer().serializeToString(given) : given;
        const body = /^(GET|HEAD)$/.test(this.#request.method) ? null : (content ?? null);
        const fail = (type: string) => void (this.#sending === sending && this.#fail(type));
        const timer = this.timeout > 0 ? setTimeout(() => fail("timeout"), this.timeout) : undefined;
        fire(this, ["loadstart"]);
        void this.#transfer(body, sending.signal)
            .catch(() => fail("error"))
            .finally(() => clearTimeout(timer));
    }

    abort(): void {
        if (this.#sending) this.#fail("abort");
        if (this.readyState !== DONE) return;
        this.#reset();
        this.readyState = UNSENT;
    }

    /** Any listener may abort or reopen the request, so `signal` is checked after each event. */
    async #transfer(body: XMLHttpRequestBodyInit | null, signal: AbortSignal): Promise<void> {
        const { url, method, headers } = this.#request;
        const request = new Request(url, { method, headers, body });
        const sent = body === null ? undefined : (await request.clone().blob()).size;
        if (sent !== undefined) fire(this.upload, ["loadstart"], 0, sent);
        const response = await guestFetch(request, { signal });
        if (sent !== undefined) fire(this.upload, ["progress", "load", "loadend"], sent, sent);
        signal.throwIfAborted();
        this.#head = response;
        this.#enter(HEADERS_RECEIVED);
        const total = Number(response.headers.get("Content-Length")) || 0;
        const reader = response.body?.getReader();
        let loaded = 0;
        for (;;) {
            const part = (await reader?.read())?.value;
            signal.throwIfAborted();
            if (!part) break;
            this.#parts.push(part);
            loaded += part.length;
            this.#enter(LOADING);
            if (!signal.aborted) fire(this, ["progress"], loaded, total);
        }
        this.#sending = undefined;
        this.#enter(DONE);
        fire(this, ["load", "loadend"], loaded, total);
    }

    #fail(type: string): void {
        this.#reset();
        this.#enter(DONE);
        fire(this, [type, "loadend"]);
    }

    #reset(): void {
        this.#sending?.abort();
        this.#sending = this.#head = this.#result = undefined;
        this.#parts = [];
    }

    #enter(state: number): void {
        this.readyState = state;
        this.dispatchEvent(new Event("readystatechange"));
    }

    #type(): string {
        return this.#mimeType ?? this.getResponseHeader("Content-Type") ?? "";
    }

    #text(): string {
        if (this.#parts.length !== 1) this.#parts = [concatBytes(this.#parts)];
        return decode(this.#parts[0]!, this.#type());
    }

    #convert(): unknown {
        if (this.responseType === "arraybuffer") return concatBytes(this.#parts).buffer;
        if (this.responseType === "blob") return new Blob(this.#parts, { type: this.#type() });
        if (this.responseType === "document") return this.responseXML;
        try {
            return JSON.parse(this.#text());
        } catch {
            return null; // as the standard says for malformed JSON
        }
    }
}
defineEventHandlers(GuestXhr.prototype, ["readystatechange"]);
defineStates(GuestXhr, ["UNSENT", "OPENED", "HEADERS_RECEIVED", "LOADING", "DONE"]);
