/**
 * Messages between a SCORM package's launcher, which talks to the LMS, and the page that it opens. A package stays in an LMS for
 * years while its site is updated, so a change here needs a new `protocol`, and the page must keep speaking the old one.
 */
import { sha256 } from "@noble/hashes/sha2.js";
import * as v from "valibot";
import { toHex } from "../../shared/bytes/bytes";

/** Characters that SCORM 1.2 allows in cmi.suspend_data. */
export const SUSPEND_DATA_LIMIT = 4096;

/**
 * The browser profile of one account of one LMS. The launcher opens the page in it, and the page reports only to the
 * origin and account that it belongs to: any site can open the page, but it learns only of work that was begun from there.
 */
export const lmsProfile = (origin: string, student: string): string =>
    toHex(sha256(new TextEncoder().encode(`${origin}\n${student}`)).subarray(0, 8));

export const ENVELOPE = { drydock: "scorm", protocol: 1 } as const;
const envelope = { drydock: v.literal(ENVELOPE.drydock), protocol: v.literal(ENVELOPE.protocol) };

const lessons = v.pipe(v.array(v.pipe(v.string(), v.maxLength(300))), v.minLength(1), v.maxLength(1000));

/** Written into the launcher's document when the package is made. */
export const packageSchema = v.object({
    title: v.string(),
    /** The address that opens the page; relative to the launcher if the package contains the site. */
    page: v.string(),
    /** Ids within the page of the lessons that count. */
    lessons,
});
export type ScormPackage = v.InferOutput<typeof packageSchema>;

export const fromLauncher = v.variant("kind", [
    v.object({
        ...envelope,
        kind: v.literal("start"),
        /** cmi.core.student_id */
        student: v.pipe(v.string(), v.maxLength(255)),
        lessons,
        // some LMSs allow more than the standard, and another package may have written it
        suspendData: v.pipe(v.string(), v.maxLength(64_000)),
    }),
    /** The response to a report. `error`: why the LMS did not store it; `text`: the same, for `storedText`. */
    v.object({
        ...envelope,
        kind: v.literal("stored"),
        error: v.optional(v.pipe(v.string(), v.maxLength(1000))),
        text: v.optional(v.unknown()),
    }),
]);

const report = {
    suspendData: v.pipe(v.string(), v.maxLength(SUSPEND_DATA_LIMIT)),
    /** Percent; absent if the lessons have no points. */
    score: v.optional(v.pipe(v.number(), v.minValue(0), v.maxValue(100))),
    completed: v.boolean(),
};

export const fromPage = v.variant("kind", [
    /** Sent to whoever opened the page, so it says nothing about the student. */
    v.object({ ...envelope, kind: v.literal("ready") }),
    v.object({ ...envelope, kind: v.literal("report"), ...report }),
]);

export type LauncherMessage = v.InferOutput<typeof fromLauncher>;
export type Start = Extract<LauncherMessage, { kind: "start" }>;
export type PageMessage = v.InferOutput<typeof fromPage>;
export type Report = Omit<Extract<PageMessage, { kind: "report" }>, "kind" | keyof typeof ENVELOPE>;
