/** One request for a link's source, limited in size and time. */
import { abortable } from "../../shared/async/abort";
import { readAll, type Bytes } from "../../shared/bytes/bytes";
import { DrydockError } from "../../shared/errors";
import { msg } from "../../shared/i18n/message";
import type { Passage } from "../../sandbox/internet/online";
import { isAllowed, notAllowed } from "./source";

/** Milliseconds without a byte after which a host counts as unreachable. A slow download may take any time. */
export const SILENCE_LIMIT = 30_000;

export interface Network {
    /** Sends no credentials. */
    request: Passage;
    /** The page's own address. */
    site: URL;
    signal: AbortSignal;
}

export interface Downloaded {
    status: number;
    headers: Headers;
    /** Empty unless the status is 200. */
    bytes: Bytes;
}

/** `limit`: bytes. Rejects with "link.unreachable", "link.too-large" and "link.bad-source", or with the signal's reason. */
export async function download(network: Network, url: string, limit: number, accept = "*/*"): Promise<Downloaded> {
    const over = new AbortController();
    const signal = AbortSignal.any([network.signal, over.signal]);
    let timer: ReturnType<typeof setTimeout> | undefined;
    const heard = (): void => {
        clearTimeout(timer);
        timer = setTimeout(() => over.abort(silent(url)), SILENCE_LIMIT);
    };
    try {
        heard();
        const asked = network.request({ url, method: "GET", headers: [["accept", accept]], body: undefined, signal });
        const response = await abortable(asked, signal);
        // the browser has followed the redirects, and tells only where they ended
        if (!isAllowed(new URL(response.url), network.site)) throw notAllowed();
        const headers = new Headers(response.headers as [string, string][]);
        if (response.status !== 200) return { status: response.status, headers, bytes: new Uint8Array() };
        const watched = new TransformStream<Bytes, Bytes>({
            transform(chunk, next) {
                heard();
                next.enqueue(chunk);
            },
        });
        return {
            status: 200,
            headers,
            bytes: await abortable(readAll(response.body.pipeThrough(watched), limit), signal),
        };
    } catch (thrown) {
        signal.throwIfAborted();
        if (thrown instanceof DrydockError) throw thrown;
        throw thrown instanceof RangeError ? tooLarge(url, limit) : unreadable(url, thrown);
    } finally {
        clearTimeout(timer);
        over.abort(); // ends a body that was not read
    }
}

/** As `download`, for a response that must have status 200. Also rejects with "link.missing" and "link.rate-limited". */
export async function downloadFile(network: Network, url: string, limit: number): Promise<Bytes> {
    const response = await download(network, url, limit);
    if (response.status !== 200) throw failedWith(response, url);
    return response.bytes;
}

export function failedWith({ status, headers }: Downloaded, url: string): DrydockError {
    const { host } = new URL(url);
    const isLimited = headers.get("x-ratelimit-remaining") === "0" || headers.has("retry-after");
    if (status === 429 || (status === 403 && isLimited)) return rateLimited(url, headers);
    return [401, 403, 404, 410].includes(status)
        ? new DrydockError(
              "link.missing",
              msg("{host} has no public file at this address (status {status}).", { host, status }),
              msg("Ask the link's author for a current link."),
          )
        : new DrydockError(
              "link.unreachable",
              msg("{host} responded with status {status}.", { host, status }),
              msg("Try again later."),
          );
}

const isGitHub = (url: string): boolean => /^(api\.github|raw\.githubusercontent)\.com$/.test(new URL(url).host);

function rateLimited(url: string, headers: Headers): DrydockError {
    const seconds = Number(headers.get("retry-after") ?? Number(headers.get("x-ratelimit-reset")) - Date.now() / 1_000);
    const minutes = Math.ceil(seconds / 60);
    return new DrydockError(
        "link.rate-limited",
        msg("{host} has had too many requests from your network.", {
            host: isGitHub(url) ? "GitHub" : new URL(url).host,
        }),
        seconds > 0
            ? msg(
                  "Try again in {minutes} min, or download the files yourself, and drop a zip on the playground or a course on the start page.",
                  { minutes },
              )
            : msg(
                  "Try again later, or download the files yourself, and drop a zip on the playground or a course on the start page.",
              ),
    );
}

const silent = (url: string): DrydockError =>
    new DrydockError(
        "link.unreachable",
        msg("{host} has sent nothing for {seconds} seconds.", {
            host: new URL(url).host,
            seconds: SILENCE_LIMIT / 1_000,
        }),
        msg("Check your connection, then try again."),
    );

/** Browsers do not say which of these it was. GitHub lets pages read its files, but a refusal may lack that header. */
const unreadable = (url: string, cause: unknown): DrydockError =>
    new DrydockError(
        "link.unreachable",
        isGitHub(url)
            ? msg("{host} could not be reached, or has had too many requests from your network.", {
                  host: new URL(url).host,
              })
            : msg("{host} could not be reached, or does not let other sites read its files (CORS).", {
                  host: new URL(url).host,
              }),
        msg(
            "Check your connection. If you are online, download the files yourself, and drop a zip on the playground or a course on the start page.",
        ),
        { cause },
    );

const tooLarge = (url: string, limit: number): DrydockError =>
    new DrydockError(
        "link.too-large",
        msg("{host} sent more than {megabytes} MB, which is the limit.", {
            host: new URL(url).host,
            megabytes: Math.floor(limit / 2 ** 20),
        }),
        msg("Ask the link's author for a smaller project."),
    );
