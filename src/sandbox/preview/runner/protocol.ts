/**
 * What the page and the runner in a sandboxed frame say to each other, besides the messages of ../link-protocol.ts.
 * Both ends come from the same build, so there is no version. Addresses are the guest's own: `http://localhost:5000/`.
 */
import * as v from "valibot";
import type { Bytes } from "../../../shared/bytes/bytes";
import type { HeaderPairs } from "../../../shared/http";
import type { CookiesMessage } from "../link-protocol";
import { LARGEST_BODY } from "./limits";

const address = v.pipe(v.string(), v.maxLength(1 << 20), v.url());
const body = v.pipe(
    v.instance(ArrayBuffer),
    v.check(buffer => buffer.byteLength <= LARGEST_BODY),
);

const request = v.object({
    kind: v.literal("request"),
    url: address,
    method: v.pipe(v.string(), v.regex(/^[A-Za-z-]{1,32}$/)),
    headers: v.array(v.tuple([v.string(), v.string()])),
    body: v.optional(body),
    redirect: v.picklist(["follow", "error", "manual"]),
});

const navigate = v.object({
    kind: v.literal("navigate"),
    url: address,
    /** "refresh" replaces too, but gives way to any other navigation. */
    how: v.picklist(["push", "replace", "refresh"]),
    form: v.optional(v.object({ type: v.string(), body })),
    /** Save the response under this name, or under its own if this is "". */
    download: v.optional(v.string()),
});

/** Runner to page. */
export const runnerMessage = v.variant("kind", [
    /** The runner's script runs, so its process is not stuck in an earlier page's loop. */
    v.object({ kind: v.literal("started") }),
    v.object({ kind: v.literal("loaded") }),
    v.object({ kind: v.literal("title"), title: v.string() }),
    /** Comes with the port for `ResponseHead` and the body. */
    request,
    navigate,
    /** A new address for the same document. */
    v.object({ kind: v.literal("history"), url: address, state: v.unknown(), replace: v.boolean() }),
    /** 0 reloads. */
    v.object({ kind: v.literal("go"), by: v.pipe(v.number(), v.integer()) }),
    v.object({
        kind: v.literal("storage"),
        area: v.picklist(["local", "session"]),
        cleared: v.boolean(),
        /** null removes the key. */
        changes: v.array(v.tuple([v.string(), v.nullable(v.string())])),
    }),
    /** The document has an iframe. Comes with a port that takes "navigate" or "gone", and returns each `Start`. */
    v.object({ kind: v.literal("frame") }),
]);

export type RunnerMessage = v.InferOutput<typeof runnerMessage>;
export type RunnerRequest = v.InferOutput<typeof request>;
export type Navigation = v.InferOutput<typeof navigate>;
export type StorageChanges = Extract<RunnerMessage, { kind: "storage" }>;
export type StorageArea = StorageChanges["area"];

export interface Content {
    /** Content-Type. */
    type: string;
    bytes: Bytes;
    /** The Refresh header. */
    refresh?: string;
    /** A file name, if the content is to be saved instead of shown. */
    download?: string;
}

/** The first message to a frame, with the port of its link. */
export interface Start {
    /** The runner's source, which the frame evaluates: see boot.ts. */
    script: string;
    url: string;
    referrer: string;
    content: Content;
    cookies: string[];
    storage: Record<StorageArea, [string, string][]>;
    history: { length: number; state: unknown };
    /** In the reader's language: the runner has no catalog. */
    words: { formTooLarge: string; downloading: string };
}

/** Page to runner. */
export type PageMessage =
    | CookiesMessage
    /** Back or forward within the document. */
    | { kind: "traverse"; url: string; state: unknown }
    | { kind: "history-length"; length: number }
    | { kind: "download"; content: Content };

/** Page to runner, on a request's port. Then come the messages of ../body.ts; "broken" may also come in its place. */
export interface ResponseHead {
    kind: "head";
    url: string;
    redirected: boolean;
    status: number;
    statusText: string;
    headers: HeaderPairs;
    hasBody: boolean;
    cookies: CookiesMessage;
}
