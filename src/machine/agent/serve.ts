/** From guest to page: the agent opens a stream for each request that the guest makes to its internet. */
import { encodeText, type Bytes } from "../../shared/bytes/bytes";
import { messageOf } from "../../shared/errors";
import { RawRequest, type HeaderPairs } from "../../shared/http";
import type { ConnectionHandler } from "./agent";
import { answerConnection } from "./connections";
import { badReply } from "./failures";
import { encodeFrame, FRAME, FrameReader, writeData } from "./frames";
import { bodyOf } from "./http";
import type { YamuxStream } from "./yamux-stream";

export type Handler = (request: Request) => Promise<Response> | Response;

/** Methods that a fetch `Request` refuses to carry. */
const REFUSED = ["CONNECT", "TRACE", "TRACK"];

/** Bytes of a request's first line. The agent has the same limit for ours. */
const HEADER_LIMIT = 64 << 10;

/** Answers one stream. Never rejects: a failure becomes an error for the guest, which sees a 502. */
export async function answer(
    stream: YamuxStream,
    handler: Handler | undefined,
    connections?: ConnectionHandler,
): Promise<void> {
    const input = new FrameReader(stream);
    const gone = new AbortController();
    // Not `gone`, which also aborts when the handler cancels the request's body. Its response then says why.
    const failed = new AbortController();
    let replied = false;
    // The agent closes a stream once the answer is complete, or when the guest has given up.
    stream.onPeerEnd = () => stream.reset();
    stream.onFailure = reason => {
        stream.discard();
        gone.abort(reason);
        failed.abort(reason);
    };
    try {
        const header = await input.json(HEADER_LIMIT);
        if (header.op !== "fetch") return await answerConnection(header, stream, input, connections, failed.signal);
        const request = readRequest(header, input, gone);
        if (!handler)
            return await refuse(stream, "internet.closed", "The page does not answer requests at the moment.");
        if (typeof request === "string") return await refuse(stream, "internet.bad-request", request);
        const response = await handler(request);
        replied = true;
        const reader = response.body?.getReader() as ReadableStreamDefaultReader<Bytes> | undefined;
        const stop = () => void reader?.cancel(failed.signal.reason).catch(() => undefined); // the stream itself has failed
        failed.signal.addEventListener("abort", stop);
        if (failed.signal.aborted) stop();
        try {
            await stream.write(
                encodeText(
                    `${JSON.stringify({
                        ok: true,
                        status: response.status,
                        ...(response.statusText === "" ? {} : { reason: response.statusText }),
                        headers: [...response.headers],
                    })}\n`,
                ),
            );
            for (let part = await reader?.read(); part && !part.done; part = await reader?.read())
                await writeData(stream, part.value);
        } catch (thrown) {
            stop();
            throw thrown;
        }
        await stream.write(encodeFrame(FRAME.end));
        stream.end();
    } catch (thrown) {
        if (replied) stream.reset(thrown);
        else await refuse(stream, "internet.failed", messageOf(thrown)).catch(() => stream.reset(thrown));
    }
}

async function refuse(stream: YamuxStream, code: string, message: string): Promise<void> {
    await stream.write(encodeText(`${JSON.stringify({ error: { code, message } })}\n`));
    stream.end();
}

/** A string says why the request is refused. */
function readRequest(header: Record<string, unknown>, input: FrameReader, gone: AbortController): Request | string {
    const { method, url, headers, body } = header;
    if (typeof method !== "string" || typeof url !== "string" || !Array.isArray(headers))
        throw badReply("a request without its fields");
    if (REFUSED.includes(method.toUpperCase()) || !URL.canParse(url))
        return `${method} ${url} is not a request that this sandbox can answer.`;
    const init: RequestInit & { duplex?: "half" } = { method, signal: gone.signal };
    if (body === true && method !== "GET" && method !== "HEAD") {
        init.body = bodyOf(
            input,
            () => undefined,
            reason => gone.abort(reason),
        );
        init.duplex = "half";
    }
    return new RawRequest(url, init, headers as HeaderPairs);
}
