/** Passes in challenges outside exams that count as reported, without a replay or a decision. */
import type { ClassDatabase } from "./database";
import type { WorkKey } from "./progress";

/** Those that an earlier release has counted, by `passKey`. */
export function countedPasses(db: ClassDatabase, { student, lesson }: WorkKey): string[] {
    const sql = "SELECT counted FROM work WHERE student = ? AND lesson = ?";
    return JSON.parse(db.get<{ counted: string | null }>(sql, student, lesson)?.counted ?? "[]") as string[];
}

export const countsUnverified = (db: ClassDatabase): boolean =>
    db.get("SELECT 1 FROM class WHERE counts_unverified") !== undefined;

/** Inside `ClassDatabase.write`. */
export const setCountsUnverified = (db: ClassDatabase, counts: boolean): void =>
    void db.run("UPDATE class SET counts_unverified = ?1 WHERE counts_unverified != ?1", counts);
