/** The page's side of the runner's requests: what a browser's network stack does between `fetch` and the server. */
import { headersOf } from "../../../machine/agent/http";
import { type Bytes, encodeText, readAll } from "../../../shared/bytes/bytes";
import { messageOf, textOf } from "../../../shared/errors";
import type { HeaderPairs } from "../../../shared/http";
import { msg } from "../../../shared/i18n/message";
import { inEnglish } from "../../../shared/i18n/translate";
import { pageFor } from "../answer";
import { type Asker, askGuest, bodiless, decoderFor } from "../ask";
import { type BodyMessage, sendBody } from "../body";
import type { CookiesMessage } from "../link-protocol";
import { type OwnPage, pageParts, pages } from "../error-pages/pages";
import { loopbackAt } from "../route";
import { guestUrl } from "../translate";
import { LARGEST_BODY } from "./limits";
import type { Content, Navigation, ResponseHead, RunnerRequest } from "./protocol";

/** As in the Fetch standard. */
const MOST_REDIRECTS = 20;
const redirects = new Set([301, 302, 303, 307, 308]);

/** Headers that scripts never see, or that are wrong once the body is decoded. */
const hidden = /^(set-cookie2?|connection|keep-alive|transfer-encoding|content-encoding)$/i;

type Asked = Omit<RunnerRequest, "kind"> & { referrer: string };

/** Where the redirects ended. */
type Outcome = { url: string; method: string; redirected: boolean } & (
    | { kind: "response"; response: Response }
    /** The guest did not respond. */
    | { kind: "failed"; page: OwnPage }
    /** What a browser calls a network error. */
    | { kind: "refused"; page: OwnPage }
);

async function follow(asked: Asked, asker: Asker, signal: AbortSignal): Promise<Outcome> {
    let { url, method, headers } = asked;
    let body = asked.body && new Uint8Array(asked.body);
    for (let hops = 0, before = url; ; hops++) {
        const place = loopbackAt(url);
        const redirected = hops > 0;
        if (!place) {
            const { host, protocol } = new URL(url);
            return { kind: "refused", url: before, method, redirected, page: pages.outside(host || protocol) };
        }
        url = new URL(guestUrl(place.port, place.path) + new URL(url).hash).href;
        const at = { url, method, redirected };
        if (hops > MOST_REDIRECTS) return { kind: "refused", ...at, page: pages.tooManyRedirects(place.port) };
        let response: Response;
        try {
            response = await askGuest({ ...place, method, headers, referrer: asked.referrer }, body, asker, signal);
        } catch (thrown) {
            signal.throwIfAborted();
            return { kind: "failed", ...at, page: pageFor(thrown, { port: place.port, method }, asker) };
        }
        const location = redirects.has(response.status) ? response.headers.get("Location") : null;
        if (location === null || asked.redirect === "manual") return { kind: "response", ...at, response };
        await response.body?.cancel();
        if (asked.redirect === "error" || !URL.canParse(location, url))
            return {
                kind: "refused",
                ...at,
                page: pages.brokenAnswer(
                    place.port,
                    msg("it redirects to {location}", { location }),
                    asker.publisher?.(),
                ),
            };
        const next = new URL(location, url);
        next.hash ||= new URL(url).hash;
        [before, url] = [url, next.href];
        if (response.status === 303 ? method !== "HEAD" : response.status < 303 && method === "POST") {
            [method, body] = ["GET", undefined];
            headers = headers.filter(([name]) => !/^content-/i.test(name));
        }
    }
}

function bodyOf(response: Response): ReadableStream<Bytes> | undefined {
    const body = response.body as ReadableStream<Bytes> | null;
    const decoder = decoderFor(response);
    return body && decoder ? body.pipeThrough(decoder) : (body ?? undefined);
}

/** Answers a script's request on `port`. Never rejects. */
export async function respond(
    asked: Asked,
    port: MessagePort,
    asker: Asker,
    cookies: () => CookiesMessage,
    signal: AbortSignal,
): Promise<void> {
    try {
        const outcome = await follow(asked, asker, signal);
        if (outcome.kind === "refused") throw new Error(inEnglish(outcome.page.message));
        const send = async (status: number, statusText: string, headers: HeaderPairs, body?: ReadableStream<Bytes>) => {
            const { url, redirected } = outcome;
            const hasBody = body !== undefined && asked.method !== "HEAD" && !bodiless.has(status);
            const head = { url, redirected, status, statusText, headers, hasBody, cookies: cookies() };
            port.postMessage({ kind: "head", ...head } satisfies ResponseHead);
            await (hasBody ? sendBody(port, body, signal) : body?.cancel());
        };
        if (outcome.kind === "failed") {
            const { status, headers, body } = pageParts(outcome.page, false);
            return await send(status, "", headers, new Blob([encodeText(body)]).stream());
        }
        const { response } = outcome;
        const decoded = decoderFor(response) !== undefined;
        const headers = headersOf(response).filter(
            ([name]) => !hidden.test(name) && !(decoded && name.toLowerCase() === "content-length"),
        );
        await send(response.status, response.statusText, headers, bodyOf(response));
    } catch (thrown) {
        port.postMessage({ kind: "broken", message: messageOf(thrown) } satisfies BodyMessage);
    }
}

export type Loaded = { url: string; method: string } & (
    | { kind: "content"; content: Content }
    | { kind: "own"; page: OwnPage }
    /** Status 204 or 205: the document stays. */
    | { kind: "nothing" }
);

/** Types that the runner can show; as in a browser, any other is downloaded. */
const displayable = /^\s*(text\/(?!csv)|image\/|audio\/|video\/|application\/([\w.-]+\+)?(json|xml|javascript)\b)/i;

/** The whole response to a navigation. Rejects only if `signal` aborts. */
export async function loadDocument(
    { url: wanted, form, download }: Pick<Navigation, "url" | "form" | "download">,
    referrer: string,
    asker: Asker,
    signal: AbortSignal,
): Promise<Loaded> {
    const headers: [string, string][] = [["Accept", "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8"]];
    if (form) headers.push(["Content-Type", form.type]);
    const outcome = await follow(
        { url: wanted, method: form ? "POST" : "GET", headers, body: form?.body, redirect: "follow", referrer },
        asker,
        signal,
    );
    const { url, method } = outcome;
    if (outcome.kind !== "response") return { kind: "own", url, method, page: outcome.page };
    const { response } = outcome;
    if (response.status === 204 || response.status === 205) return { kind: "nothing", url, method };
    try {
        const body = bodyOf(response);
        const bytes = body ? await readAll(body, LARGEST_BODY) : new Uint8Array();
        const type = response.headers.get("Content-Type") ?? sniff(bytes);
        const disposition = response.headers.get("Content-Disposition") ?? "";
        const saves = download !== undefined || /^\s*attachment/i.test(disposition) || !displayable.test(type);
        const content: Content = {
            type,
            bytes,
            refresh: response.headers.get("Refresh") ?? undefined,
            download: saves ? fileName(disposition, download, url) : undefined,
        };
        return { kind: "content", url, method, content };
    } catch (thrown) {
        signal.throwIfAborted();
        const page =
            thrown instanceof RangeError
                ? pages.tooLarge(LARGEST_BODY >> 20)
                : pages.brokenAnswer(loopbackAt(url)!.port, textOf(thrown), asker.publisher?.());
        return { kind: "own", url, method, page };
    }
}

/** First servers often send no Content-Type, and browsers show their HTML all the same. */
const sniff = (bytes: Bytes): string =>
    /^\s*<(!doctype html|html|head|script|iframe|h1|div|font|table|a|style|title|b|body|br|p|!--)[\s>]/i.test(
        String.fromCharCode(...bytes.subarray(0, 512)),
    )
        ? "text/html"
        : "text/plain";

function fileName(disposition: string, suggested: string | undefined, url: string): string {
    const [, quoted, plain] = /\bfilename\s*=\s*(?:"([^"]*)"|([^;\s]+))/i.exec(disposition) ?? [];
    return quoted || plain || suggested || new URL(url).pathname.split("/").at(-1) || "download";
}
