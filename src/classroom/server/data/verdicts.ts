/** What the server's last replay of a student's challenge found. */
import type { Verdicts } from "../../grades/marks";
import type { ClassDatabase } from "./database";
import type { WorkKey } from "./progress";

export interface Replayed {
    /** Of the lesson. */
    version: number;
    /** Identifies what was replayed; null if it is to be replayed again. */
    work: string | null;
    verdicts: Verdicts;
    milliseconds: number;
}

export function loadVerdicts(db: ClassDatabase, { student, lesson }: WorkKey, version: number): Replayed | undefined {
    const row = db.get<Omit<Replayed, "verdicts"> & { verdicts: string }>(
        "SELECT version, work, verdicts, milliseconds FROM verdicts WHERE student = ? AND lesson = ? AND version = ?",
        student,
        lesson,
        version,
    );
    return row && { ...row, verdicts: JSON.parse(row.verdicts) as Verdicts };
}

/** Does nothing if the student was deleted during the replay. */
export function saveVerdicts(db: ClassDatabase, { student, lesson }: WorkKey, replayed: Replayed): void {
    const { version, work, verdicts, milliseconds } = replayed;
    const sql = "INSERT OR REPLACE INTO verdicts SELECT id, ?, ?, ?, ?, ? FROM students WHERE id = ?";
    db.run(sql, lesson, version, work, JSON.stringify(verdicts), milliseconds, student);
}

export const outdateVerdicts = (db: ClassDatabase, { student, lesson }: WorkKey): void =>
    void db.run("UPDATE verdicts SET work = NULL WHERE student = ? AND lesson = ?", student, lesson);

/** The mean for each lesson. */
export const replayTimes = (db: ClassDatabase): { lesson: string; milliseconds: number }[] =>
    db.all("SELECT lesson, avg(milliseconds) AS milliseconds FROM verdicts GROUP BY lesson");
