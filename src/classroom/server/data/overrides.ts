/** The instructor's decisions on single steps. */
import type { Override } from "../../api/model";
import type { ClassDatabase } from "./database";
import type { WorkKey } from "./progress";

export type PlacedOverride = Override & { lesson: string; step: string };

export const overridesOf = (db: ClassDatabase, student: number): PlacedOverride[] =>
    db
        .all<Omit<PlacedOverride, "passed"> & { passed: number }>(
            "SELECT lesson, step, passed, points, note, at FROM overrides WHERE student = ?",
            student,
        )
        .map(row => ({ ...row, passed: row.passed === 1 }));

/** null removes it. */
export function setOverride(db: ClassDatabase, key: WorkKey, step: string, override: Override | null): void {
    const place = [key.student, key.lesson, step];
    if (!override) return void db.run("DELETE FROM overrides WHERE student = ? AND lesson = ? AND step = ?", ...place);
    const { passed, points, note, at } = override;
    db.run("INSERT OR REPLACE INTO overrides VALUES (?, ?, ?, ?, ?, ?, ?)", ...place, passed, points, note, at);
}
