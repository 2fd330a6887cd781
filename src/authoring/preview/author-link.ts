/**
 * The way between an author's preview in the browser and the command line: tells the page that something was saved,
 * answers what the linter says, and carries checks to try into the page, where the machine runs.
 */
import { randomUUID } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { AuthorState, TryAnswer, TryRequest } from "../../course/runner/author";

export type { TryAnswer, TryRequest };

/** Bytes of a request's body: an answer holds what several checks saw. */
const BODY_LIMIT = 8_000_000;

/** Milliseconds. Longer than a step's checks may take; the page says itself when they take too long. */
const TRY_LIMIT = 600_000;

export class AuthorLink {
    /** Who tries checks must know it: another page in the author's browser could send requests here, too. */
    readonly token = randomUUID();
    readonly #pages = new Set<ServerResponse>();
    readonly #waiting = new Map<string, (answer: TryAnswer) => void>();

    /** `state`: of a lesson, by its id within the page, as it is on disk now. */
    constructor(private readonly state: (lesson: string) => Promise<AuthorState>) {}

    /** Tells the pages that a file was saved. */
    saved(): void {
        for (const page of this.#pages) page.write("event: saved\ndata: \n\n");
    }

    /** Answers requests below /author/. */
    readonly handle = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
        const url = new URL(request.url ?? "/", "http://localhost");
        const call = `${request.method} ${url.pathname.replace(/^\/author\//, "")}`;
        if (call === "GET events") return this.#follow(request, response);
        if (call === "GET state") return send(response, 200, await this.state(url.searchParams.get("lesson") ?? ""));
        // a page elsewhere cannot send this type without asking first, and is refused then
        if (request.headers["content-type"] !== "application/json") return send(response, 415, {});
        if (call === "POST try") {
            if (request.headers.authorization !== `Bearer ${this.token}`) return send(response, 403, {});
            const wanted = JSON.parse(await bodyOf(request)) as Omit<TryRequest, "id">;
            return send(response, 200, await this.#try(wanted));
        }
        const id = /^POST tried\/([\w-]+)$/.exec(call)?.[1];
        const waiting = id === undefined ? undefined : this.#waiting.get(id);
        if (!waiting) return send(response, 404, {});
        waiting(JSON.parse(await bodyOf(request)) as TryAnswer);
        return send(response, 200, {});
    };

    close(): void {
        for (const page of this.#pages) page.end();
    }

    #follow(request: IncomingMessage, response: ServerResponse): void {
        response.writeHead(200, { "Content-Type": "text/event-stream", "Cache-Control": "no-store" });
        response.write(": the author's preview\n\n");
        this.#pages.add(response);
        request.on("close", () => this.#pages.delete(response));
    }

    async #try(wanted: Omit<TryRequest, "id">): Promise<TryAnswer> {
        const page = [...this.#pages].at(-1); // the one opened last
        if (!page) return { problem: "The preview is not open in a browser. Open its address, then try again." };
        const id = randomUUID();
        const answer = new Promise<TryAnswer>(resolve => {
            this.#waiting.set(id, resolve);
            page.on("close", () => resolve({ problem: "The preview's page was closed or loaded again. Try again." }));
            setTimeout(() => resolve({ problem: "The page gave no answer. Load it again." }), TRY_LIMIT).unref();
        });
        page.write(`event: try\ndata: ${JSON.stringify({ ...wanted, id } satisfies TryRequest)}\n\n`);
        return answer.finally(() => this.#waiting.delete(id));
    }
}

function send(response: ServerResponse, status: number, body: unknown): void {
    response.writeHead(status, { "Content-Type": "application/json", "Cache-Control": "no-store" });
    response.end(JSON.stringify(body));
}

async function bodyOf(request: IncomingMessage): Promise<string> {
    const parts: Buffer[] = [];
    let bytes = 0;
    for await (const part of request as AsyncIterable<Buffer>) {
        bytes += part.length;
        if (bytes > BODY_LIMIT) throw new RangeError(`the request has more than ${BODY_LIMIT} bytes`);
        parts.push(part);
    }
    return Buffer.concat(parts).toString();
}
