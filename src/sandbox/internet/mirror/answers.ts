/** Responses to the guest from what a mirror gave, or from why it gave nothing. */
import { DrydockError } from "../../../shared/errors";
import { isMissing, type MirrorFile } from "./mirror";

/** The clients that need an error in a form of their own. */
export type Client = "npm" | "go";

/** Errors of the mirror become values; a cancelled request and a bug still reject. */
export async function attempt<T>(work: Promise<T>): Promise<T | DrydockError> {
    try {
        return await work;
    } catch (thrown) {
        if (thrown instanceof DrydockError) return thrown;
        throw thrown;
    }
}

export async function fileResponse(
    { method }: Request,
    { bytes, body }: MirrorFile,
    headers: Record<string, string>,
): Promise<Response> {
    if (method === "HEAD") await body.cancel();
    return new Response(method === "HEAD" ? null : body, {
        headers: { ...headers, ...(bytes === undefined ? {} : { "Content-Length": String(bytes) }) },
    });
}

export const wordsOf = (error: DrydockError): string => `${error.message} ${error.advice}`.trim();

/** A status line takes printable ASCII only. */
export const statusLine = (words: string): string =>
    words
        .replaceAll("\n", " ")
        .replace(/[^ -~]/g, "?")
        .slice(0, 400);

/** pip, apt and Maven show only the status line, go shows the text, and npm the JSON's `error`. */
export function errorResponse({ method }: Request, error: DrydockError, client?: Client): Response {
    const words = isMissing(error) ? error.message : wordsOf(error);
    const body = client === "npm" ? JSON.stringify({ error: words }) : `${words}\n`;
    return new Response(method === "HEAD" ? null : body, {
        // Not 5xx: clients would retry for minutes, and then show no reason. go asks for each part of an import's path,
        // and any status but 404 for one of them hides a module that the bundle has.
        status: isMissing(error) || client === "go" ? 404 : 424,
        statusText: statusLine(words),
        headers: { "Content-Type": client === "npm" ? "application/json" : "text/plain; charset=utf-8" },
    });
}
