/** A student's work in a lesson as it is sent: progress, workspace files and transcript. */
import * as v from "valibot";
import type { TranscriptEntry } from "../../course/runner/transcript";
import type { StoredProgress } from "../../shared/storage/stores";
import { FILE_LIMIT } from "../../course/workspace/workspace";
import { count, lessonId, revision, shortId, time } from "./fields";
import { LIMITS } from "./limits";

const byId = <T extends v.GenericSchema>(value: T) => v.record(shortId, value);

const versionEntries = {
    version: count,
    points: v.exactOptional(byId(v.pipe(v.number(), v.finite(), v.minValue(0)))),
    scoring: v.exactOptional(v.object({ hint: count, solution: count, wrongGuess: count })),
    passed: byId(
        v.object({
            at: time,
            attempts: count,
            workedAt: v.exactOptional(v.number()),
            origin: v.exactOptional(shortId),
        }),
    ),
    hintsShown: byId(count),
    solutionShown: byId(v.boolean()),
    answers: byId(v.string()),
    help: v.exactOptional(
        byId(
            v.object({
                hints: count,
                solution: v.exactOptional(v.picklist(["shown", "applied"])),
                wrong: byId(v.array(v.string())),
                final: v.exactOptional(v.literal(true)),
            }),
        ),
    ),
    predictions: v.exactOptional(byId(v.string())),
    scenes: v.exactOptional(byId(v.boolean())),
};

/** The server ignores `points` and `scoring`: it scores against the instructor's copy of the lesson. */
export const progressSchema: v.GenericSchema<StoredProgress> = v.object({
    format: v.exactOptional(v.literal(1)),
    lesson: lessonId,
    ...versionEntries,
    earlier: v.exactOptional(v.pipe(v.array(v.object(versionEntries)), v.maxLength(50))),
});

export const savedProgressSchema = v.object({ progress: progressSchema, revision });
export type SavedProgress = v.InferOutput<typeof savedProgressSchema>;

/** Cut, not refused: one long command must not block the entries after it. */
const clipped = v.pipe(
    v.string(),
    v.transform(text => text.slice(0, LIMITS.transcriptText)),
);

export const checkResultsSchema = v.pipe(
    v.array(
        v.object({
            kind: clipped,
            describes: clipped,
            result: v.variant("status", [
                v.object({ status: v.literal("pass"), message: clipped }),
                v.object({
                    status: v.literal("fail"),
                    code: clipped,
                    message: clipped,
                    expected: clipped,
                    found: clipped,
                    excerpt: v.exactOptional(clipped),
                }),
                v.object({ status: v.literal("error"), code: clipped, message: clipped }),
                v.object({ status: v.literal("waiting"), message: clipped }),
            ]),
            milliseconds: v.exactOptional(v.number()),
        }),
    ),
    v.transform(results => results.slice(0, 50)),
);

const staffTyping = v.pipe(
    v.array(
        v.object({
            name: clipped,
            command: v.exactOptional(v.picklist(["all", "part"])),
            input: v.exactOptional(clipped),
        }),
    ),
    v.transform(staff => staff.slice(0, 10)),
);

export const entrySchema: v.GenericSchema<TranscriptEntry> = v.variant("kind", [
    v.object({
        kind: v.literal("command"),
        at: time,
        terminal: v.number(),
        command: clipped,
        code: v.number(),
        staff: v.exactOptional(staffTyping),
    }),
    v.object({ kind: v.literal("answer"), at: time, question: shortId, text: clipped }),
    v.object({ kind: v.literal("check"), at: time, step: shortId, passed: v.boolean(), results: checkResultsSchema }),
]);

/** Relative to the workspace. Whether it is a valid name there is decided per file; see `fileOutcomeSchema`. */
export const filePath = v.pipe(v.string(), v.maxLength(400));

/** In base64. */
const fileContent = v.pipe(v.string(), v.maxLength(4 * Math.ceil(FILE_LIMIT / 3)));

export const fileEntrySchema = v.object({ path: filePath, size: count, revision });
export type FileEntry = v.InferOutput<typeof fileEntrySchema>;

export const fileSchema = v.object({ path: filePath, content: fileContent, revision });
export type SavedFile = v.InferOutput<typeof fileSchema>;

export const fileChangeSchema = v.object({
    path: filePath,
    /** null deletes the file. */
    content: v.nullable(fileContent),
    /** The revision that this browser last loaded or saved; null if it knows of none. */
    base: v.nullable(revision),
});
export type FileChange = v.InferOutput<typeof fileChangeSchema>;

export const fileOutcomeSchema = v.variant("status", [
    /** Also if the server had this content already, or had no such file: an edit wins over a deletion. null: deleted. */
    v.object({ status: v.literal("saved"), path: filePath, revision: v.nullable(revision) }),
    /**
     * Another computer changed the file since `base`, and the server keeps that version. To lose neither, the page
     * leaves its own under the name and writes the server's to `conflictPath`.
     */
    v.object({ status: v.literal("conflict"), path: filePath, revision }),
    /** Over the quota, or not a valid name or content. Sending it again does not help until files are deleted. */
    v.object({
        status: v.literal("refused"),
        path: filePath,
        reason: v.string(),
        /** The reason, for `storedText`. */
        text: v.optional(v.unknown()),
    }),
]);
export type FileOutcome = v.InferOutput<typeof fileOutcomeSchema>;

/** "app.py" becomes "app.conflict-1.py", with the first number that is free. */
export function conflictPath(path: string, isTaken: (path: string) => boolean): string {
    const [, stem = path, ending = ""] = /^(.*[^/])(\.[^./]+)$/.exec(path) ?? [];
    for (let number = 1; ; number++) {
        const candidate = `${stem}.conflict-${number}${ending}`;
        if (!isTaken(candidate)) return candidate;
    }
}

/** All that is saved of one lesson, but the files' content. */
export const lessonWorkSchema = v.object({
    progress: v.nullable(savedProgressSchema),
    files: v.array(fileEntrySchema),
    /** Oldest first. */
    transcript: v.array(entrySchema),
});
export type LessonWork = v.InferOutput<typeof lessonWorkSchema>;

export const wantedPaths = v.pipe(v.array(filePath), v.maxLength(LIMITS.filesPerRequest));

export const loadedFilesSchema = v.object({
    /** Files that do not exist are left out. */
    files: v.array(fileSchema),
    /** Paths that did not fit into this response: ask for them again. */
    remaining: v.array(filePath),
});
export type LoadedFiles = v.InferOutput<typeof loadedFilesSchema>;
