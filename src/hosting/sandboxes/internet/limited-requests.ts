/** The limits on a sandbox's requests: their size, their rate, and how many are in progress. */
import { deferred } from "../../../shared/async/deferred";
import type { Bytes } from "../../../shared/bytes/bytes";
import type { DrydockError } from "../../../shared/errors";
import { RawRequest } from "../../../shared/http";
import type { Internet } from "../../../sandbox/internet/internet";
import type { Traffic } from "../../../sandbox/internet/traffic";
import { watchedBody } from "../../../sandbox/internet/watched-body";
import type { Budget } from "./budget";
import { CPU, limitBroken, REQUESTS } from "./limits";

export interface RequestLimitOptions {
    budget: Budget;
    /** Records the requests that are within the limits. */
    traffic: Traffic;
    /** Ends the session. */
    cut(error: DrydockError): void;
}

const ignore = (): void => undefined;

/** The caller reads each response's body to its end, or cancels it. */
export function limitedRequests(internet: Internet, { budget, traffic, cut }: RequestLimitOptions): Internet {
    const watched = traffic.watch((request, tell) =>
        internet(request, told => {
            if (JSON.stringify(told).length <= REQUESTS.detail) tell?.(told);
        }),
    );

    return async request => {
        const refusal = refusalOf(request);
        if (refusal) return refusal;
        if (budget.requests.pendingCount >= REQUESTS.waiting) {
            const error = limitBroken(`More than ${REQUESTS.waiting} requests were waiting.`);
            cut(error);
            throw error;
        }
        // A cancelled request keeps its slot until its handler has ended, because the mirror's download continues.
        const over = deferred<void>();
        const release = (): void => over.resolve();
        await new Promise<void>(admit => {
            void budget.requests(() => {
                admit();
                return over.promise;
            });
        });
        try {
            await budget.turn(CPU.request);
            request.signal.throwIfAborted();
            const response = await watched(withLimitedBody(request));
            if (!response.body) {
                release();
                return response;
            }
            const watch = { bytes: ignore, ended: release, failed: release, cancelled: release };
            return new Response(watchedBody(budget.metered(response.body as ReadableStream<Bytes>), watch), response);
        } catch (thrown) {
            release();
            throw thrown;
        }
    };
}

/** Only the hub reads bodies. It streams layers to the sandbox's disk, and reads manifests and forms into memory. */
function bodyLimit({ url }: Request): number {
    const { pathname } = new URL(url);
    // without escapes, which could make the hub see another route
    if (/^\/v2\/[^%]+\/blobs\/uploads(\/[\w-]*)?$/.test(pathname)) return Number.POSITIVE_INFINITY;
    return pathname.startsWith("/v2/") ? REQUESTS.manifest : REQUESTS.form;
}

function refusalOf(request: Request): Response | undefined {
    const refuse = (status: number, what: string) => new Response(`This sandbox accepts ${what}.\n`, { status });
    if (request.method.length + request.url.length > REQUESTS.url)
        return refuse(414, `URLs of up to ${REQUESTS.url} characters`);
    const size = [...request.headers].reduce((sum, [name, value]) => sum + name.length + value.length + 32, 0);
    if (size > REQUESTS.headers) return refuse(431, `up to ${REQUESTS.headers} bytes of headers`);
    if (request.method === "PUT" && Number(request.headers.get("Content-Length")) > bodyLimit(request))
        return refuse(413, `up to ${bodyLimit(request)} bytes at this URL`);
    return undefined;
}

/** The limit applies when the body is read: npm's audit sends a long one, which nothing reads. */
function withLimitedBody(request: Request): Request {
    const { url, method, signal, headers } = request;
    if (!request.body) return request;
    let left = bodyLimit(request);
    const body = watchedBody(request.body as ReadableStream<Bytes>, {
        bytes(chunk) {
            if ((left -= chunk.byteLength) < 0) throw new Error("the body is too long");
        },
        ended: ignore,
        failed: ignore,
        cancelled: ignore,
    });
    return new RawRequest(url, { method, body, signal, duplex: "half" }, [...headers]);
}
