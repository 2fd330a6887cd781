/** An instructor's choices for a project, and for single students' marks. */
import type { ProjectSettings } from "../../../api/projects";
import type { Assessment } from "../../../grades/marking/assessment";
import type { ClassDatabase } from "../../data/database";
import type { WorkKey } from "../../data/progress";

const OF_WORK = "WHERE student = ? AND lesson = ?";

const USUAL_REGRADE_DAYS = 7;

export function settingsOf(db: ClassDatabase, lesson: string): ProjectSettings {
    const { isIndividual, ...settings } = db.get<
        Omit<ProjectSettings, "isIndividual"> & { isIndividual: number | null }
    >(
        `SELECT ifnull(late_percent, 0) AS latePercent, is_individual AS isIndividual, late_day_budget AS lateDayBudget,
                most_late_days AS mostLateDays, ifnull(regrade_days, ${USUAL_REGRADE_DAYS}) AS regradeDays
            FROM class LEFT JOIN projects ON lesson = ?`,
        lesson,
    )!;
    return { ...settings, isIndividual: isIndividual === 1 };
}

export function saveSettings(db: ClassDatabase, lesson: string, settings: ProjectSettings): void {
    const { latePercent, isIndividual, mostLateDays, regradeDays, lateDayBudget } = settings;
    const row = [lesson, latePercent, isIndividual, mostLateDays, regradeDays];
    db.run("INSERT OR REPLACE INTO projects VALUES (?, ?, ?, ?, ?)", ...row);
    db.run("UPDATE class SET late_day_budget = ?", lateDayBudget);
}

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
