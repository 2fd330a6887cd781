/** An instructor's choices for a project, and for single students' marks. */
import type { ProjectSettings } from "../../../api/projects";
import type { Assessment } from "../../../grades/marking/assessment";
import type { ClassDatabase } from "../../data/database";
import type { WorkKey } from "../../data/progress";

const OF_WORK = "WHERE student = ? AND lesson = ?";

export function settingsOf(db: ClassDatabase, lesson: string): ProjectSettings {
    const row = db.get<{ late_percent: number; is_individual: number }>(
        "SELECT * FROM projects WHERE lesson = ?",
        lesson,
    );
    return { latePercent: row?.late_percent ?? 0, isIndividual: row?.is_individual === 1 };
}

export const saveSettings = (db: ClassDatabase, lesson: string, { latePercent, isIndividual }: ProjectSettings): void =>
    void db.run("INSERT OR REPLACE INTO projects VALUES (?, ?, ?)", lesson, latePercent, isIndividual);

export const adjustmentOf = (db: ClassDatabase, { student, lesson }: WorkKey): Assessment["adjustment"] =>
    db.get(`SELECT points, note FROM adjustments ${OF_WORK}`, student, lesson);

export function setAdjustment(
    db: ClassDatabase,
    { student, lesson }: WorkKey,
    adjustment: Assessment["adjustment"] | null,
): void {
    if (adjustment)
        db.run(
            "INSERT OR REPLACE INTO adjustments VALUES (?, ?, ?, ?)",
            student,
            lesson,
            adjustment.points,
            adjustment.note,
        );
    else db.run(`DELETE FROM adjustments ${OF_WORK}`, student, lesson);
}
