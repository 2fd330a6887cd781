/**
 * A link is a MessagePort between the page and one document of the guest. It carries what HTTP requests cannot:
 * `document.cookie` and WebSockets. The runner adds messages of its own (runner/protocol.ts). The guest's scripts can
 * send anything on a link, so the page parses all of it.
 */
import * as v from "valibot";

const path = v.pipe(v.string(), v.maxLength(65_536), v.regex(/^\/[\x21-\x7e]*$/));

const socketRequest = v.object({
    kind: v.literal("socket"),
    port: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(65_535)),
    path,
    protocols: v.pipe(v.array(v.pipe(v.string(), v.regex(/^[\w!#$%&'*+.^`|~-]{1,4096}$/))), v.maxLength(32)),
});

export const linkMessage = v.variant("kind", [
    /** An assignment to `document.cookie` in the document at `path`. */
    v.object({ kind: v.literal("cookie"), text: v.string(), path }),
    /** Comes with the socket's own port: see sockets/protocol.ts. */
    socketRequest,
    v.object({ kind: v.literal("gone") }),
]);

export type LinkMessage = v.InferOutput<typeof linkMessage>;
export type SocketRequest = v.InferOutput<typeof socketRequest>;

/** Page to document: all cookies that its scripts may read. */
export interface CookiesMessage {
    kind: "cookies";
    /** Values of Set-Cookie. */
    cookies: string[];
    /** How many of the document's assignments they include. */
    writes: number;
    /** Counts up; these messages also travel with responses, so they can overtake each other. */
    serial: number;
}
