/**
 * The page's side of one request: asks the guest, streams both bodies, and turns every failure into a page that says
 * why.
 */
import { headersOf } from "../../machine/agent/http";
import { type Bytes, concatBytes, encodeText } from "../../shared/bytes/bytes";
import { DrydockError, isAbort, messageOf } from "../../shared/errors";
import { type Asker, askGuest, bodiless, decoderFor, PATIENCE } from "./ask";
import { type Port, receiveBody, sendBody } from "./body";
import { type OwnPage, pageParts, pages } from "./error-pages/pages";
import { type AnswerMessage, PROTOCOL, type RequestMessage } from "./protocol";
import { type Here, locationFor, responseHeaders } from "./translate";

export interface Answerer extends Here, Omit<Asker, "origin"> {
    /** Of our own pages, as in CSS: the theme that the student has chosen may differ from the browser's. */
    readonly colorScheme?: string;
}

/**
 * Bytes of a request's body that are gathered to find its length: many small servers (Python's http.server above all)
 * read Content-Length and do not understand chunks. A longer upload is streamed without it.
 */
const GATHER = 8 << 20;

/** Answers `message` on `port`. Resolves when the exchange is over; never rejects. Aborting `signal` cancels it. */
export async function answer(
    message: RequestMessage,
    port: Port,
    options: Answerer,
    signal: AbortSignal,
): Promise<void> {
    const post = (answer: AnswerMessage) => port.postMessage(answer);
    if (message.protocol !== PROTOCOL) return post({ kind: "refused", protocol: PROTOCOL });
    post({ kind: "accepted" });
    try {
        const sent = message.hasBody ? await gather(receiveBody(port)) : undefined;
        const response = await askGuest(message, sent, options, signal);
        const received = headersOf(response);
        const decoder = decoderFor(response);
        const hasBody = response.body !== null && message.method !== "HEAD" && !bodiless.has(response.status);
        const location = response.headers.get("Location");
        if (
            message.navigation &&
            location !== null &&
            response.status >= 300 &&
            response.status < 400 &&
            locationFor(location, message, options) === undefined
        ) {
            await response.body?.cancel();
            return await sendPage(port, pages.outside(hostOf(location)), true, signal, options.colorScheme);
        }
        const isSaved = /^\s*attachment/i.test(response.headers.get("Content-Disposition") ?? "");
        const rewrites = hasBody && message.navigation && !isSaved && isMarkup(response.headers.get("Content-Type"));
        const rewriter = rewrites
            ? (await import("./markup")).rewriteMarkup(options, options.jar.visible(message.port))
            : undefined;
        const headers = responseHeaders(received, message, options, {
            unpacked: hasBody && decoder !== undefined,
            rewritten: rewriter !== undefined,
        });
        post({ kind: "head", status: response.status, statusText: response.statusText, headers, hasBody });
        if (hasBody) {
            let body = response.body as ReadableStream<Bytes>;
            if (decoder) body = body.pipeThrough(decoder);
            if (rewriter) body = body.pipeThrough(rewriter);
            await sendBody(port, body, signal);
        } else await response.body?.cancel();
    } catch (thrown) {
        if (signal.aborted || isAbort(thrown)) return port.postMessage({ kind: "broken", message: messageOf(thrown) });
        await sendPage(port, pageFor(thrown, message, options), message.navigation, signal, options.colorScheme);
    }
}

/** The whole body if it is short enough, otherwise a stream of all of it. */
async function gather(source: ReadableStream<Bytes>): Promise<Bytes | ReadableStream<Bytes>> {
    const reader = source.getReader();
    const parts: Bytes[] = [];
    let size = 0;
    while (size <= GATHER) {
        const { done, value } = await reader.read();
        if (done) return concatBytes(parts);
        parts.push(value);
        size += value.byteLength;
    }
    return new ReadableStream<Bytes>({
        async pull(controller) {
            const part = parts.shift();
            if (part) return controller.enqueue(part);
            const { done, value } = await reader.read();
            if (done) controller.close();
            else controller.enqueue(value);
        },
        cancel: reason => reader.cancel(reason),
    });
}

/** How Go's HTTP client says that the other side closed the connection before answering. */
const droppedConnection = /\bEOF\b|reset by peer|broken pipe|closed (idle )?connection/;

/** The page for a request that failed. */
export function pageFor(
    thrown: unknown,
    message: Pick<RequestMessage, "port" | "method">,
    options: Pick<Answerer, "patience" | "publisher"> = {},
): OwnPage {
    const publisher = options.publisher?.();
    if (!(thrown instanceof DrydockError)) return pages.brokenAnswer(message.port, messageOf(thrown), publisher);
    if (thrown.code === "agent.bad-reply")
        return droppedConnection.test(thrown.message)
            ? pages.notReady(message.port, message.method === "GET", publisher)
            : pages.brokenAnswer(message.port, thrown.texts.message, publisher);
    if (thrown.code === "agent.refused") return pages.noListener(message.port, message.method === "GET", publisher);
    if (thrown.code === "base.timeout") return pages.silent(message.port, options.patience ?? PATIENCE, publisher);
    return pages.failed(thrown.texts.message, thrown.texts.advice);
}

async function sendPage(
    port: Port,
    page: OwnPage,
    navigation: boolean,
    signal: AbortSignal,
    colorScheme?: string,
): Promise<void> {
    const { status, headers, body } = pageParts(page, navigation, colorScheme);
    port.postMessage({ kind: "head", status, statusText: "", headers, hasBody: true } satisfies AnswerMessage);
    await sendBody(port, new Response(encodeText(body)).body as ReadableStream<Bytes>, signal);
}

/** True for pages whose tags can be read without decoding them, which rules out UTF-16. */
const isMarkup = (type: string | null): boolean => /^\s*text\/html\b(?!.*utf-16)/i.test(type ?? "");

const hostOf = (location: string): string => (URL.canParse(location) ? new URL(location).host : location);
