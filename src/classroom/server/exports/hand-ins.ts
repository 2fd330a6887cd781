/** Students' work as a zip of hand-in files that `drydock grades` reads. */
import { createHash } from "node:crypto";
import type { ServerResponse } from "node:http";
import { isDeepStrictEqual } from "node:util";
import { Zip, ZipPassThrough } from "fflate";
import * as v from "valibot";
import { regradeSchema } from "../../api/feedback";
import { readSelection } from "../../../course/workspace/transfer/incoming";
import { assessedWork } from "../projects/assessed-work";
import { encodeText } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import { HISTORY_FORMAT } from "../../../course/practice/history";
import { noProgress } from "../../../course/runner/progress/progress";
import type { VersionProgress } from "../../../shared/storage/stores";
import { isBeyondLimits } from "../../git/commit-files";
import { ADJUSTMENTS_FILE, writeAdjustments, type BoardEvidence } from "../../grades/adjustments";
import type { LatePolicy } from "../../grades/marking/lateness";
import { HAND_IN_ENDING, NAME_LIMIT, writeHandIn, type HandedLesson, type HandIn } from "../../hand-in/hand-in";
import { outlineSchema, type Outline } from "../../outline/outline";
import { begunLessons } from "../board/results";
import type { CatalogLesson } from "../catalog";
import type { Classroom } from "../classroom";
import type { ClassDatabase } from "../data/database";
import { listFiles, readFile } from "../data/files";
import { outagesOf } from "../data/outages";
import { loadRecord } from "../data/progress";
import { loadArrivals, loadRecordings } from "../data/recordings";
import { allStudents } from "../data/students";
import { loadTranscript } from "../data/transcripts";
import { countedPasses, countsUnverified } from "../data/counted-passes";
import { isFull } from "../data/write-error";
import { evidenceOf } from "../evidence";
import { beginDownload, writePieces } from "../http/respond";
import { loadHistory } from "../practice/histories";
import { submissionOf } from "../projects/data/submissions";
import { teamOf } from "../projects/data/teams";
import { refusal } from "../refusal";
import { namedFlags } from "./named-flags";

interface Selection {
    student: number | undefined;
    lessons: CatalogLesson[] | undefined;
    late?: LatePolicy | undefined;
}

/** Safe as one part of a path on every system. */
const fileName = (text: string): string =>
    text
        .replace(/[^\p{L}\p{N}]+/gu, "-")
        .slice(0, 60)
        .toWellFormed()
        .replace(/^-|-$/g, "");

/** Debian's unzip garbles the UTF-8 name of an entry that is marked as made on DOS, which is fflate's default. */
const UNIX_FILE = { os: 3, attrs: 0o100644 * 2 ** 16 };

export function handedLesson(db: ClassDatabase, student: number, lesson: CatalogLesson): HandedLesson {
    const key = { student, lesson: lesson.id };
    return {
        id: lesson.id,
        progress: loadRecord(db, key)?.record ?? noProgress(lesson),
        transcript: loadTranscript(db, key),
        files: new Map(listFiles(db, key).map(({ path }) => [path, readFile(db, key, path)!.content])),
        recordings: loadRecordings(db, key),
    };
}

/** `leftOut`: why it has no files although there are some. */
type ExportedLesson = HandedLesson & { leftOut?: string };

/** A project's has the submitted files, and the claim that `submittedEvidence` makes for them. */
async function exportedLesson(
    { db, repositories }: Classroom,
    student: number,
    lesson: CatalogLesson,
    [claimed]: readonly VersionProgress[],
): Promise<ExportedLesson> {
    const handed = handedLesson(db, student, lesson);
    if (!lesson.project) return handed;
    const { submission } = assessedWork(db, student, lesson);
    const empty = { ...handed, progress: { ...noProgress(lesson), ...claimed }, files: new Map() };
    if (!submission) return empty;
    try {
        return { ...empty, files: await readSelection(await repositories.filesOf(submission)) };
    } catch (thrown) {
        // one team's commit must not stop the export, but a failure of the server must
        if (!isBeyondLimits(thrown)) throw thrown;
        const advice = `So the hand-in has no files. They are in commit ${submission.commit} of the team's repository.`;
        return { ...empty, leftOut: `${thrown.message} ${advice}\n` };
    }
}

const FILES_LEFT_OUT =
    "This student's workspace is too large for a hand-in, so the hand-in has no files. The board's Files tab has them.\n";

/** By the ending of their names. One student's large workspace must not stop the export of the class. */
async function filesOf(
    head: Omit<HandIn, "lessons">,
    { leftOut, ...lesson }: ExportedLesson,
): Promise<[string, Uint8Array][]> {
    try {
        const handIn: [string, Uint8Array] = [HAND_IN_ENDING, await writeHandIn({ ...head, lessons: [lesson] })];
        return leftOut === undefined ? [handIn] : [handIn, ["-files-left-out.txt", encodeText(leftOut)]];
    } catch (thrown) {
        if (!(thrown instanceof DrydockError) || thrown.code !== "hand-in.too-large" || leftOut) throw thrown;
        return filesOf(head, { ...lesson, files: new Map(), leftOut: FILES_LEFT_OUT });
    }
}

const lessonsToExport = ({ db, catalog }: Classroom, student: number, { lessons }: Selection): CatalogLesson[] =>
    begunLessons(db, catalog, student).filter(({ id }) => !lessons || lessons.some(one => one.id === id));

/** Before the download begins, a failure can still be explained. Later it can only break the download off. */
async function openRepositories(room: Classroom, selection: Selection): Promise<void> {
    const { db, repositories } = room;
    const students = selection.student === undefined ? allStudents(db).map(({ id }) => id) : [selection.student];
    for (const student of students)
        for (const lesson of lessonsToExport(room, student, selection)) {
            const submission = lesson.project && submissionOf(db, teamOf(db, { student, lesson: lesson.id }));
            if (!submission) continue;
            await repositories.open(submission.repository).catch((thrown: unknown) => {
                throw isFull(thrown)
                    ? refusal(
                          "class.disk-full",
                          "The class server's disk is full, so the projects' files cannot be exported.",
                          "Free some space on it, or export only lessons that are not projects.",
                      )
                    : thrown;
            });
        }
}

async function* zipped(room: Classroom, selection: Selection): AsyncGenerator<Uint8Array> {
    const { db, catalog, roster } = room;
    const ready: Uint8Array[] = [];
    const zip = new Zip((error, chunk) => {
        if (error) throw error;
        ready.push(chunk);
    });
    const add = (name: string, bytes: Uint8Array) => {
        const file = new ZipPassThrough(name);
        zip.add(Object.assign(file, UNIX_FILE));
        file.push(bytes, true);
    };
    const exported: Record<string, BoardEvidence> = {};
    const outlines = new Map<string, Outline>();
    for (const { id, name, entry, seed, joinedAt } of allStudents(db)) {
        if (selection.student !== undefined && selection.student !== id) continue;
        const listed = roster?.students.get(entry ?? "");
        // as on the roster, so that `grades` finds a student who was renamed on the board
        const student = { name: listed?.name.slice(0, NAME_LIMIT) ?? name, id: listed?.ids[0] ?? "" };
        for (const lesson of lessonsToExport(room, id, selection)) {
            const evidence = evidenceOf(db, id, lesson);
            const { verdicts, received, due, overrides, decisions } = evidence;
            const accepted = [...evidence.accepted];
            const flags = namedFlags(db, evidence.flags);
            const assessed = evidence.assessment && assessedWork(db, id, lesson);
            const arrivals = loadArrivals(db, { student: id, lesson: lesson.id });
            // Not the time of the export: unchanged work keeps its digest, so `--verify` does not replay it again.
            const at = Math.max(joinedAt, ...Object.values(received));
            // One lesson in each file, so that none is too large and only one workspace is in memory.
            const files = await filesOf(
                { student, seed, at },
                await exportedLesson(room, id, lesson, evidence.versions),
            );
            // No folders: `grades` would take a folder's name for the submitter's, over the name in the file.
            for (const [ending, bytes] of files) add(`${fileName(name)}-${id}-${fileName(lesson.id)}${ending}`, bytes);
            const digest = createHash("sha256").update(files[0]![1]).digest("hex");
            exported[digest] = {
                student: id,
                verdicts,
                received,
                due,
                overrides,
                flags,
                decisions,
                accepted,
                // not those of --no-verify, which `grades --verify` must be able to hold
                counted: lesson.challenge ? countedPasses(db, { student: id, lesson: lesson.id }) : [],
                arrivals,
                assessment: evidence.assessment,
                run: assessed?.run,
                comments: assessed?.comments,
                regrades: assessed && v.parse(v.record(v.string(), regradeSchema), assessed.regrades),
            };
            outlines.set(lesson.id, v.parse(outlineSchema, lesson));
            yield* ready.splice(0);
        }
        // only in a copy of one student's data: whoever grades has no use for it
        const entries = selection.student === id && !selection.lessons ? loadHistory(db, id) : [];
        if (entries.length > 0)
            add(
                `${fileName(name)}-${id}-practice.json`,
                encodeText(JSON.stringify({ format: HISTORY_FORMAT, entries }, null, 2)),
            );
    }
    const hasEvidence = Object.values(exported).some(
        ({ due, verdicts, overrides, flags, decisions, accepted = [], counted = [], assessment }) =>
            due !== null ||
            assessment !== undefined ||
            [verdicts, overrides, flags, decisions, accepted, counted].some(found => Object.keys(found).length > 0),
    );
    const isCurrent = (outline: Outline): boolean => {
        const current = catalog.current(outline.id);
        return current !== undefined && isDeepStrictEqual(outline, v.parse(outlineSchema, current));
    };
    const isOptedOut = countsUnverified(db) && [...outlines.values()].some(({ challenge }) => challenge);
    if (selection.late || hasEvidence || isOptedOut || ![...outlines.values()].every(isCurrent)) {
        const head = {
            at: room.now(),
            late: selection.late ?? "count",
            outages: outagesOf(db),
            countsUnverified: isOptedOut,
        };
        add(ADJUSTMENTS_FILE, writeAdjustments({ ...head, evidence: exported, outlines: [...outlines.values()] }));
    }
    zip.end();
    yield* ready;
}

export async function sendHandIns(room: Classroom, response: ServerResponse, selection: Selection): Promise<void> {
    await openRepositories(room, selection);
    beginDownload(response, "hand-ins.zip", "application/zip");
    await writePieces(response, zipped(room, selection));
    response.end();
}
