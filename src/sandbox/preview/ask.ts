/** One HTTP request to the guest, as both kinds of preview send it. */
import { headersOf } from "../../machine/agent/http";
import { abortable, within } from "../../shared/async/abort";
import type { Bytes } from "../../shared/bytes/bytes";
import type { Duplex } from "../../shared/bytes/duplex";
import { RawRequest } from "../../shared/http";
import type { CookieJar } from "./cookies";
import type { Publisher } from "./error-pages/port-advice";
import { type Asking, guestUrl, requestHeaders } from "./translate";

/** Sends a request to a port of the guest. Rejects with "agent.refused" if nothing listens there. */
export type AskGuest = (port: number, request: Request) => Promise<Response>;

/** Opens a TCP connection to a port of the guest. Rejects with "agent.refused" if nothing listens there. */
export type DialGuest = (port: number, signal: AbortSignal) => Promise<Duplex>;

/** All that the preview can do with the guest. */
export interface GuestPorts {
    http: AskGuest;
    dial: DialGuest;
    /** What publishes ports where requests go now; Docker if left out. */
    publisher?: (() => Publisher) | undefined;
}

export interface Asker extends Pick<GuestPorts, "publisher"> {
    http: AskGuest;
    jar: CookieJar;
    userAgent: string;
    /** The preview's origin, on which referrers are. Without one, they are the guest's own addresses. */
    origin?: string;
    /** Seconds until the guest's first byte; default `PATIENCE`. */
    patience?: number;
}

/** Seconds. An emulated CPU may take 30 s for a first import. */
export const PATIENCE = 120;

/** Statuses without a body; Response's constructor insists on that. */
export const bodiless: ReadonlySet<number> = new Set([101, 204, 205, 304]);

/** Follows no redirect. Sends the jar's cookies, and stores those of the response. */
export async function askGuest(
    message: Asking,
    body: Bytes | ReadableStream<Bytes> | undefined,
    options: Asker,
    signal: AbortSignal,
): Promise<Response> {
    const bytes = body instanceof Uint8Array ? body.byteLength : undefined;
    const headers = requestHeaders(message, options.origin, options.jar, bytes, options.userAgent);
    const streamed = body instanceof ReadableStream ? { duplex: "half" as const } : {};
    const limit = new AbortController();
    const given = { method: message.method, body, signal: AbortSignal.any([signal, limit.signal]), ...streamed };
    const request = new RawRequest(guestUrl(message.port, message.path), given, headers);
    try {
        const response = await within(
            abortable(options.http(message.port, request), signal),
            (options.patience ?? PATIENCE) * 1000,
            `Port ${message.port}`,
        );
        options.jar.keep(
            message.port,
            message.path,
            headersOf(response)
                .filter(([name]) => name.toLowerCase() === "set-cookie")
                .map(([, value]) => value),
        );
        return response;
    } catch (thrown) {
        limit.abort(thrown);
        throw thrown;
    }
}

/** For a compressed response: the browser does not decode what did not come from its own network. */
export function decoderFor(response: Response): ReadableWritablePair<Bytes, Bytes> | undefined {
    const encoding = response.headers.get("Content-Encoding")?.toLowerCase();
    return encoding === "gzip" || encoding === "deflate"
        ? (new DecompressionStream(encoding) as ReadableWritablePair<Bytes, Bytes>)
        : undefined;
}
