/** Calls a class server. It does not retry: the caller knows what is still worth sending. */
import * as v from "valibot";
import { DrydockError } from "../../shared/errors";
import { msg } from "../../shared/i18n/message";
import { feedMessageSchema, type FeedMessage, type Revisions } from "./feed";
import { ALIVE_SECONDS, LIMITS } from "./limits";
import { aboutSchema, PROTOCOL, type About } from "./model";
import { refusalSchema, refusedWith } from "./refusals";
import {
    CLASS_HEADER,
    CLASS_PATH,
    NOTES_HEADER,
    routes,
    type JsonRoute,
    type RequestOf,
    type ResponseOf,
    type RouteName,
    type StreamRoute,
} from "./routes";

export interface ClassAddress {
    /** The site's URL, ending in a slash. */
    site: string;
    classId: string;
    /** A student's token or the instructor's secret. */
    credential?: string;
    fetch?: typeof fetch;
}

/** Longer than the server waits for a body, so that its own refusal arrives first. */
const TIMEOUT_MS = (LIMITS.bodySeconds + 10) * 1_000;

const unreachable = (cause: unknown) =>
    new DrydockError(
        "class.unreachable",
        msg("The class server cannot be reached."),
        msg("Check that it is running, and that this computer is on its network."),
        { cause },
    );

/** Runs `work` with a timeout, which it can restart. Every failure but the caller's abort becomes a DrydockError. */
async function guarded<T>(
    milliseconds: number,
    outer: AbortSignal | undefined,
    work: (signal: AbortSignal, restartTimeout: () => void) => Promise<T>,
): Promise<T> {
    outer?.throwIfAborted();
    const controller = new AbortController();
    const abort = () => controller.abort();
    let timer = setTimeout(abort, milliseconds);
    outer?.addEventListener("abort", abort);
    try {
        return await work(controller.signal, () => {
            clearTimeout(timer);
            timer = setTimeout(abort, milliseconds);
        });
    } catch (thrown) {
        abort();
        outer?.throwIfAborted();
        throw thrown instanceof DrydockError ? thrown : unreachable(thrown);
    } finally {
        clearTimeout(timer);
        outer?.removeEventListener("abort", abort);
    }
}

/** A proxy refuses with a page of its own. That concerns one request, so it must not look like an outage. */
function tooLarge(body: string, limit: number): DrydockError {
    const own = v.safeParse(v.pipe(v.string(), v.parseJson(), refusalSchema), body);
    if (own.success) return refusedWith({ ...own.output, code: "class.too-large" });
    return new DrydockError(
        "class.too-large",
        msg("The proxy in front of the class server refused an upload as too large."),
        msg("Your work stays in this browser. Ask whoever runs the server to allow requests of {limit} MB.", {
            limit: limit >> 20,
        }),
    );
}

async function accepted(response: Response, limit: number = LIMITS.saveBytes): Promise<Response> {
    if (response.ok) return response;
    if (response.status === 413) throw tooLarge(await response.text(), limit);
    throw refusedWith(v.parse(refusalSchema, await response.json()));
}

/** About the main class, unless the server has one with `classId`. Rejects with "class.unreachable" or "class.other-release". */
export function fetchAbout(
    site: string,
    signal?: AbortSignal,
    send: typeof fetch = fetch,
    classId?: string,
): Promise<About> {
    const query = classId === undefined ? "" : `?class=${encodeURIComponent(classId)}`;
    return guarded(TIMEOUT_MS, signal, async signal => {
        const response = await accepted(await send(`${site}${CLASS_PATH}about${query}`, { signal, cache: "no-store" }));
        const about: unknown = await response.json();
        if (v.parse(v.pick(aboutSchema, ["protocol"]), about).protocol !== PROTOCOL)
            throw new DrydockError(
                "class.other-release",
                msg("The class server runs another version of Drydock than this page."),
                msg("Reload the page."),
            );
        return v.parse(aboutSchema, about);
    });
}

/** Every method rejects with the server's refusal (see refusals.ts), "class.unreachable" or the signal's reason. */
export class ClassClient {
    constructor(private readonly address: ClassAddress) {}

    call<R extends JsonRoute>(route: R, request: RequestOf<R>, signal?: AbortSignal): Promise<ResponseOf<R>> {
        return guarded(TIMEOUT_MS, signal, async signal => {
            const response = await this.#post(route, request, signal);
            return v.parse(routes[route].response, await response.json()) as ResponseOf<R>;
        });
    }

    /** `notes`: sentences to show beside the file, such as who did not match the roster. */
    download<R extends Exclude<StreamRoute, "board/feed">>(
        route: R,
        request: RequestOf<R>,
        signal?: AbortSignal,
    ): Promise<{ name: string; content: Blob; notes: string[] }> {
        return guarded(10 * TIMEOUT_MS, signal, async signal => {
            const response = await this.#post(route, request, signal);
            const name = /filename="([^"]+)"/.exec(response.headers.get("content-disposition") ?? "")?.[1];
            const notes: unknown = JSON.parse(decodeURIComponent(response.headers.get(NOTES_HEADER) ?? "[]"));
            const content = await response.blob();
            return { name: name ?? "download", content, notes: v.parse(v.array(v.string()), notes) };
        });
    }

    /** Passes on the feed's messages, as many at once as have arrived. Rejects when the feed closes or falls silent. */
    follow(
        onMessages: (messages: FeedMessage[]) => void,
        signal?: AbortSignal,
        revisions: Revisions = [],
    ): Promise<never> {
        return guarded(3 * ALIVE_SECONDS * 1_000, signal, async (signal, restartTimeout) => {
            const reader = (await this.#post("board/feed", { revisions }, signal)).body!.getReader();
            const decoder = new TextDecoder();
            let unfinished = "";
            for (;;) {
                const { done, value } = await reader.read();
                if (done) throw new Error("the feed was closed");
                restartTimeout();
                const lines = decoder.decode(value, { stream: true }).split("\n");
                lines[0] = unfinished + lines[0];
                unfinished = lines.pop()!;
                if (lines.length > 0) onMessages(lines.map(line => v.parse(feedMessageSchema, JSON.parse(line))));
            }
        });
    }

    async #post(route: RouteName, request: unknown, signal: AbortSignal): Promise<Response> {
        const { site, classId, credential, fetch: send = fetch } = this.address;
        const headers = {
            "content-type": "application/json",
            [CLASS_HEADER]: classId,
            ...(credential !== undefined && { authorization: `Bearer ${credential}` }),
        };
        const body = JSON.stringify(request);
        const response = await send(`${site}${CLASS_PATH}${route}`, { method: "POST", headers, body, signal });
        return accepted(response, route === "board/publish-course" ? LIMITS.courseBytes : undefined);
    }
}
