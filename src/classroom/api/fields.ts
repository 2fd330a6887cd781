/** Fields that several messages share. */
import * as v from "valibot";
import { LIMITS } from "./limits";

export const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** Milliseconds since 1970, within the range of `Date`. */
export const time = v.pipe(v.number(), v.minValue(0), v.maxValue(8.64e15));

/** As in the page: "images/flask", "@my-course/images/flask" or "playground". */
export const lessonId = v.pipe(
    v.string(),
    v.maxLength(200),
    v.regex(/^(playground|(@[a-z0-9-]+\/)?[a-z0-9-]+\/[a-z0-9-]+)$/),
);

/** Of a step or a question. */
export const shortId = v.pipe(v.string(), v.maxLength(200));

/** Never reused within a class. */
export const studentId = count;

export const token = v.pipe(v.string(), v.regex(/^[0-9a-f]{32}$/));

/** As typed; the server normalizes it. */
export const code = v.pipe(v.string(), v.maxLength(64));

/** Identifies content. Opaque to the pages: they only compare it and send it back. */
export const revision = v.pipe(v.string(), v.maxLength(64));

/** One line, without control characters or overrides of the writing direction. */
export const personName = v.pipe(
    v.string(),
    v.transform(text =>
        text
            .toWellFormed()
            .normalize("NFC")
            .replace(/[\p{Cc}\s\u200b\u202a-\u202e\u2066-\u2069]+/gu, " ")
            .trim(),
    ),
    v.regex(/[\p{L}\p{N}]/u, "must contain a letter or a digit"),
    v.maxLength(LIMITS.name, `must have at most ${LIMITS.name} characters`),
);

export const note = v.pipe(
    v.string(),
    v.transform(text => text.toWellFormed().replaceAll("\0", "").trim()),
    v.maxLength(LIMITS.note, `must have at most ${LIMITS.note} characters`),
);

export const latePolicy = v.picklist(["count", "drop-late", "drop-received-late"]);

export const nothing = v.object({});
