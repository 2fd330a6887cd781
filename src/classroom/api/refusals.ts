/** How the class server refuses a request. The body is a DrydockError's three fields, in words for the user. */
import * as v from "valibot";
import { DrydockError } from "../../shared/errors";
import { storedText } from "../../shared/i18n/stored-text";

/** HTTP status by error code. */
export const REFUSALS = {
    "class.bad-request": 400,
    /** The token or secret is unknown: the student was deleted, their code was reset, or the link was revoked. */
    "class.signed-out": 401,
    "class.wrong-code": 403,
    "class.joining-closed": 403,
    /** The request came from another site's page, or by a host name that is not the server's. */
    "class.foreign": 403,
    /** The link is valid, but its role or its sections do not allow this. */
    "class.forbidden": 403,
    /** Outside the student's time in an exam, or before its results are released. */
    "class.exam-closed": 403,
    /** The work is a drill's, which stays in the browser. */
    "class.drill": 403,
    "class.not-found": 404,
    "class.too-slow": 408,
    /** Another class now runs at this address. Nothing was read or saved. */
    "class.other-class": 409,
    "class.entry-taken": 409,
    "class.name-taken": 409,
    /** A colleague is answering this raised hand. */
    "class.claimed": 409,
    /** The work or its mark has changed since the board loaded it. */
    "class.outdated": 409,
    /** The student has their results, and the request would be of no use without reopening their work. */
    "class.released": 409,
    /** A limit on students, lessons, reports or the size of progress. */
    "class.quota": 409,
    "class.too-large": 413,
    "class.too-fast": 429,
    "class.failed": 500,
    "class.busy": 503,
    "class.disk-full": 507,
} as const;

export type RefusalCode = keyof typeof REFUSALS;

export const refusalSchema = v.object({
    code: v.string(),
    message: v.string(),
    advice: v.string(),
    /** For a student's page, which translates them. */
    texts: v.fallback(v.optional(v.object({ message: v.unknown(), advice: v.unknown() })), undefined),
});
export type Refusal = v.InferOutput<typeof refusalSchema>;

/** A text that is malformed, or does not say what the English says, gives way to the English. */
export const refusedWith = ({ code, message, advice, texts }: Refusal): DrydockError =>
    new DrydockError(code, storedText(texts?.message, message), storedText(texts?.advice, advice));

const TEMPORARY: readonly string[] = [
    "class.unreachable",
    "class.too-slow",
    "class.too-fast",
    "class.failed",
    "class.busy",
    "class.disk-full",
];

/** Whether the same request may succeed later. "class.unreachable" is the client's own code. */
export const isTemporary = (code: string): boolean => TEMPORARY.includes(code);
