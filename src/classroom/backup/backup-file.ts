/** A student's progress and files in all courses, as one file: JSON, compressed with gzip, whose checksum shows damage. */
import * as v from "valibot";
import { encodeText, fromBase64, readAll, type Bytes } from "../../shared/bytes/bytes";
import { DrydockError } from "../../shared/errors";
import { msg } from "../../shared/i18n/message";
import { recordingSchema, type Recording } from "../hand-in/recording";
import { written } from "../../course/format/packaging/written-content";
import { isPath } from "../../course/workspace/saved-files";

export const BACKUP_ENDING = ".drydock-backup";

/** Bytes of the file, and of the JSON in it: the page holds both in memory. */
export const BACKUP_LIMIT = 100_000_000;

const FORMAT = "drydock-backup";
const VERSION = 1;

export type Files = ReadonlyMap<string, Uint8Array>;

export interface LessonBackup {
    /** Within the page: "images/flask", "@my-course/images/flask", "playground". */
    id: string;
    /** The record as it was stored, which has a version of its own; undefined if there was none. */
    progress?: unknown;
    /** The workspace; undefined if it was never saved. */
    files?: Files;
    /** Of a challenge: without them, its passes cannot be verified. */
    recordings?: readonly Recording[];
}

/** A course that is being written in the studio. */
export interface DraftBackup {
    title: string;
    /** Milliseconds since 1970. */
    savedAt: number;
    files: Files;
}

export interface Backup {
    /** Milliseconds since 1970. */
    createdAt: number;
    /** Chooses the student's own values in lessons. */
    seed: string;
    lessons: LessonBackup[];
    /** Left out if there are none. */
    drafts?: DraftBackup[];
    /** The practice history, which has a version of its own; see practice.ts. */
    practice?: unknown;
}

/** Keys with "~" hold what is set aside, or the files before a reset. */
export const isLessonId = (id: string): boolean => /^[^~\p{Cc}]{1,300}$/u.test(id);

const distinct = (names: readonly string[]): boolean => new Set(names).size === names.length;

// lists, since `v.record` drops a file named "constructor"
const fileSchema = v.object({
    path: v.pipe(v.string(), v.check<string, string>(isPath, "not a path in a workspace")),
    content: v.union([v.string(), v.object({ base64: v.string() })]),
});

const filesSchema = v.pipe(
    v.array(fileSchema),
    v.check(files => distinct(files.map(({ path }) => path)), "a file is listed twice"),
);

const time = v.pipe(v.number(), v.minValue(0), v.maxValue(8.64e15));

const draftSchema = v.object({ title: v.string(), savedAt: time, files: filesSchema });

const lessonSchema = v.object({
    id: v.pipe(v.string(), v.check(isLessonId, "not a lesson's id")),
    progress: v.optional(v.unknown()),
    recordings: v.optional(v.array(recordingSchema)),
    files: v.optional(filesSchema),
});

const headSchema = v.object({ format: v.literal(FORMAT), version: v.number() });

const backupSchema = v.object({
    version: v.literal(VERSION),
    createdAt: time,
    drafts: v.optional(v.pipe(v.array(draftSchema), v.maxLength(1_000))),
    practice: v.optional(v.unknown()),
    seed: v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/)),
    lessons: v.pipe(
        v.array(lessonSchema),
        v.maxLength(5_000),
        v.check(lessons => distinct(lessons.map(({ id }) => id)), "a lesson is listed twice"),
    ),
});

/** Rejects with "backup.too-large". */
export async function writeBackup({ createdAt, seed, lessons, drafts = [], practice }: Backup): Promise<Blob> {
    const listed = lessons.map(({ id, progress, files, recordings }) => ({
        id,
        progress,
        recordings,
        files: files && listOf(files),
    }));
    const more = drafts.length > 0 && { drafts: drafts.map(draft => ({ ...draft, files: listOf(draft.files) })) };
    const json = new Blob([
        JSON.stringify({ format: FORMAT, version: VERSION, createdAt, seed, lessons: listed, ...more, practice }),
    ]);
    if (json.size > BACKUP_LIMIT)
        throw new DrydockError(
            "backup.too-large",
            msg("Your files take more than {limit} MB, which is the limit of a backup.", { limit: BACKUP_LIMIT / 1e6 }),
            msg("Remove large files from your workspaces and drafts, then try again."),
        );
    return new Response(json.stream().pipeThrough(new CompressionStream("gzip"))).blob();
}

/**
 * Also reads a backup that was decompressed on its way. `limit`: bytes, before and after decompression. Rejects with
 * "backup.too-large", "backup.not-a-backup", "backup.damaged" or "backup.newer".
 */
export async function readBackup(file: Blob, limit = BACKUP_LIMIT): Promise<Backup> {
    const value = parseJson(await decompressed(file, limit));
    if (!v.is(headSchema, value)) throw notABackup();
    if (value.version > VERSION)
        throw new DrydockError(
            "backup.newer",
            msg("A newer version of Drydock saved this backup."),
            msg("Restore it on the site where you saved it, or ask your instructor to update this one."),
        );
    try {
        const { createdAt, seed, lessons, drafts, practice } = v.parse(backupSchema, value);
        const more = drafts && { drafts: drafts.map(draft => ({ ...draft, files: filesOf(draft.files) })) };
        return {
            createdAt,
            seed,
            lessons: lessons.map(lessonOf),
            ...more,
            ...(practice !== undefined && { practice }),
        };
    } catch (thrown) {
        throw damaged(thrown);
    }
}

const lessonOf = ({ id, progress, files, recordings }: v.InferOutput<typeof lessonSchema>): LessonBackup => ({
    id,
    progress,
    ...(recordings && { recordings }),
    files: files && filesOf(files),
});

type FileList = v.InferOutput<typeof filesSchema>;

const listOf = (files: Files): FileList => [...files].map(([path, content]) => ({ path, content: written(content) }));

const filesOf = (list: FileList): Files =>
    new Map(
        list.map(({ path, content }) => [
            path,
            typeof content === "string" ? encodeText(content) : fromBase64(content.base64),
        ]),
    );

async function decompressed(file: Blob, limit: number): Promise<Bytes> {
    if (file.size > limit) throw tooLarge(limit);
    try {
        const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
        const isGzip = first === 0x1f && second === 0x8b;
        return await readAll(
            isGzip ? file.stream().pipeThrough(new DecompressionStream("gzip")) : file.stream(),
            limit,
        );
    } catch (thrown) {
        throw thrown instanceof RangeError ? tooLarge(limit) : damaged(thrown);
    }
}

function parseJson(bytes: Bytes): unknown {
    try {
        return JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(bytes));
    } catch (thrown) {
        // without the zero bytes of UTF-16, in which an editor may have saved it
        const start = new TextDecoder().decode(bytes.subarray(0, 200)).replaceAll("\0", "");
        throw start.includes(`"${FORMAT}"`) ? damaged(thrown) : notABackup(thrown);
    }
}

const tooLarge = (limit: number): DrydockError =>
    new DrydockError(
        "backup.too-large",
        msg("This file holds more than {limit} MB, which is the limit of a backup.", { limit: limit / 1e6 }),
        msg("Choose a file that ends in {ending}. Nothing has changed.", { ending: BACKUP_ENDING }),
    );

const notABackup = (cause?: unknown): DrydockError =>
    new DrydockError(
        "backup.not-a-backup",
        msg("This file is not a Drydock backup."),
        msg("Choose a file that ends in {ending}. Nothing has changed.", { ending: BACKUP_ENDING }),
        { cause },
    );

const damaged = (cause: unknown): DrydockError =>
    new DrydockError(
        "backup.damaged",
        msg("This backup is damaged or incomplete."),
        msg("Use an unedited copy of the file, or an earlier backup. Nothing has changed."),
        { cause },
    );
