/** `fetch` over the link. All other ways to load something are built on it. */
import pLimit from "p-limit";
import { type BodyMessage, receiveBody } from "../../body";
import { installCookies } from "../../shims/cookies";
import { loopbackOf } from "../../route";
import { LARGEST_BODY } from "../limits";
import type { ResponseHead } from "../protocol";
import { address, given, pageLink, post, resolve } from "./context";

const nativeFetch = fetch.bind(window);
const updateCookies = installCookies(pageLink, given.cookies, () => address.url.pathname);

/** Requests that wait for their response's head. Browsers queue them too, and a small server drops a crowd. */
const inTurn = pLimit(16);

export async function guestFetch(input: RequestInfo | URL, init?: RequestInit): Promise<Response> {
    const request = new Request(input instanceof Request ? input : (resolve(String(input)) ?? input), init);
    // blob: and data: addresses work as they are, and the policy refuses the rest.
    if (!loopbackOf(new URL(request.url))) return nativeFetch(request);
    const { url, method, redirect, signal } = request;
    const headers = [...request.headers];
    if (!request.headers.has("Accept")) headers.push(["Accept", "*/*"]);
    const body = method === "GET" || method === "HEAD" ? undefined : await request.arrayBuffer();
    if (body && body.byteLength > LARGEST_BODY)
        throw new TypeError(`The preview sends at most ${LARGEST_BODY >> 20} MiB in one request.`);
    return inTurn(() => {
        signal.throwIfAborted();
        const { port1, port2 } = new MessageChannel();
        post({ kind: "request", url, method, headers, body, redirect }, body ? [port2, body] : [port2]);
        return responseOn(port1, request);
    });
}

/** A request keeps its signal connected to the caller's only while it is alive itself. */
const open = new Set<Request>();

function responseOn(port: MessagePort, request: Request): Promise<Response> {
    const { signal } = request;
    open.add(request);
    return new Promise<ResponseHead>((accept, reject) => {
        const cancel = () => {
            port.postMessage({ kind: "cancel" } satisfies BodyMessage);
            reject(signal.reason);
        };
        signal.addEventListener("abort", cancel, { once: true });
        port.onmessage = ({ data }: MessageEvent<ResponseHead | { kind: "broken"; message: string }>) => {
            port.onmessage = null;
            if (data.kind === "head") accept(data);
            else reject(new TypeError(`Failed to fetch: ${data.message}`));
        };
    }).then(
        head => {
            updateCookies(head.cookies);
            const end = () => {
                port.close();
                open.delete(request);
            };
            if (!head.hasBody) end();
            // Through a pipe, so that an abort fails the reader with the signal's reason.
            const body = head.hasBody ? receiveBody(port, end).pipeThrough(new TransformStream(), { signal }) : null;
            const headers = head.headers.map(([name, value]): [string, string] => [name, value]);
            const statusText = /^[\t\x20-\x7e]*$/.test(head.statusText) ? head.statusText : "";
            return withAddress(new Response(body, { status: head.status, statusText, headers }), head);
        },
        (thrown: unknown) => {
            open.delete(request);
            throw thrown;
        },
    );
}

/** What Response's constructor cannot set. */
function withAddress(response: Response, head: ResponseHead): Response {
    return Object.defineProperties(response, {
        url: { value: head.url.split("#", 1)[0] },
        redirected: { value: head.redirected },
        type: { value: "basic" },
        clone: { value: () => withAddress(Response.prototype.clone.call(response), head) },
    });
}
