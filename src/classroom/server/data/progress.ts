/** A student's progress per lesson: what their pages resume from, and the record that is graded. */
import { LIMITS } from "../../api/limits";
import { mergeProgress, versionsOf } from "../../../course/runner/progress/merge-progress";
import type { SavedProgress } from "../../api/work";
import { carriedOver } from "../../../course/runner/scoring/help";
import type { StoredProgress } from "../../../shared/storage/stores";
import { msg } from "../../../shared/i18n/message";
import { passKey } from "../../grades/marking/mark";
import { refusal } from "../refusal";
import { revisionOf } from "../secrets";
import type { ClassDatabase } from "./database";

/** One student's work in one lesson. */
export interface WorkKey {
    student: number;
    lesson: string;
}

export interface GradedRecord {
    record: StoredProgress;
    /** When each pass arrived, by `passKey`. */
    received: Record<string, number>;
}

const saved = (text: string): SavedProgress => ({
    progress: JSON.parse(text) as StoredProgress,
    revision: revisionOf(text),
});

export const lessonsOf = (db: ClassDatabase, student: number): string[] =>
    db.all<WorkKey>("SELECT lesson FROM work WHERE student = ?", student).map(row => row.lesson);

/** Throws "class.quota". */
export function ensureWork(db: ClassDatabase, { student, lesson }: WorkKey): void {
    const isNew = db.run("INSERT OR IGNORE INTO work (student, lesson) VALUES (?, ?)", student, lesson) > 0;
    if (isNew && lessonsOf(db, student).length > LIMITS.lessons)
        throw refusal(
            "class.quota",
            msg("The class server saves at most {limit} lessons for each student.", { limit: LIMITS.lessons }),
            msg("Your work in this lesson stays in this browser."),
        );
}

/** After `ensureWork`, when the files or the transcript change. */
export const noteChange = (db: ClassDatabase, { student, lesson }: WorkKey, now: number): void =>
    void db.run("UPDATE work SET changed_at = ? WHERE student = ? AND lesson = ?", now, student, lesson);

export function loadProgress(db: ClassDatabase, { student, lesson }: WorkKey): SavedProgress | null {
    const sql = "SELECT progress FROM work WHERE student = ? AND lesson = ? AND progress IS NOT NULL";
    const row = db.get<{ progress: string }>(sql, student, lesson);
    return row ? saved(row.progress) : null;
}

export const allProgress = (db: ClassDatabase, student: number): SavedProgress[] =>
    db
        .all<{ progress: string }>("SELECT progress FROM work WHERE student = ? AND progress IS NOT NULL", student)
        .map(row => saved(row.progress));

export function loadRecord(db: ClassDatabase, { student, lesson }: WorkKey): GradedRecord | undefined {
    const sql = "SELECT record, received FROM work WHERE student = ? AND lesson = ? AND record IS NOT NULL";
    const row = db.get<{ record: string; received: string }>(sql, student, lesson);
    return (
        row && {
            record: JSON.parse(row.record) as StoredProgress,
            received: JSON.parse(row.received) as Record<string, number>,
        }
    );
}

/** As in the engine, a reset keeps the help used, the predictions and the results in other versions. */
function replaced(before: StoredProgress, incoming: StoredProgress): StoredProgress {
    const same = versionsOf(before).find(({ version }) => version === incoming.version);
    const { earlier } = mergeProgress(before, incoming, "incoming");
    return { ...incoming, ...(same && carriedOver(same, incoming)), ...(earlier && { earlier }) };
}

/** After `ensureWork`. `device` identifies the browser. Throws "class.quota". */
export function saveProgress(
    db: ClassDatabase,
    key: WorkKey,
    { progress: incoming, base }: { progress: StoredProgress; base: string | null },
    { device, now }: { device: string; now: number },
): SavedProgress {
    const { student, lesson } = key;
    const before = loadProgress(db, key);
    const sql = "SELECT writer FROM work WHERE student = ? AND lesson = ?";
    // The base of the last writer is stale only because it missed the response, so its answers are the newer ones.
    const wroteLast = db.get<{ writer: string | null }>(sql, student, lesson)!.writer === device;
    const isCurrent = !before || before.revision === base;
    const progress = !before
        ? incoming
        : isCurrent
          ? replaced(before.progress, incoming)
          : mergeProgress(before.progress, incoming, wroteLast ? "incoming" : "saved");

    const graded = loadRecord(db, key);
    const record = mergeProgress(graded?.record ?? progress, progress, "incoming");
    const received = { ...graded?.received };
    for (const { version, passed } of versionsOf(record))
        for (const step of Object.keys(passed)) received[passKey(version, step)] ??= now;

    const [text, recordText] = [JSON.stringify(progress), JSON.stringify(record)];
    const bytes = Math.max(Buffer.byteLength(text), Buffer.byteLength(recordText));
    const { others } = db.get<{ others: number }>(
        "SELECT total(progress_bytes) AS others FROM work WHERE student = ? AND lesson != ?",
        student,
        lesson,
    )!;
    if (bytes > LIMITS.progressBytes || others + bytes > LIMITS.allProgressBytes)
        throw refusal(
            "class.quota",
            msg("Your progress in this lesson is too large for the class server."),
            msg("It stays in this browser. Shorten very long answers, or tell your instructor."),
        );
    db.run(
        "UPDATE work SET progress = ?, record = ?, received = ?, writer = ?, progress_bytes = ? WHERE student = ? AND lesson = ?",
        text,
        recordText,
        JSON.stringify(received),
        isCurrent || wroteLast ? device : null,
        bytes,
        student,
        lesson,
    );
    return { progress, revision: revisionOf(text) };
}
