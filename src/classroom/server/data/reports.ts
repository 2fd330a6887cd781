/** "This check is wrong?" reports. */
import { msg } from "../../../shared/i18n/message";
import { LIMITS } from "../../api/limits";
import type { Report } from "../../api/model";
import { refusal } from "../refusal";
import type { ClassDatabase } from "./database";

type Row = Omit<Report, "results" | "resolved"> & { results: string; resolved: number };

const parsed = (row: Row): Report => ({
    ...row,
    results: JSON.parse(row.results) as Report["results"],
    resolved: row.resolved === 1,
});

export const reportsOf = (db: ClassDatabase, student: number): Report[] =>
    db.all<Row>("SELECT * FROM reports WHERE student = ? ORDER BY at", student).map(parsed);

export const reportById = (db: ClassDatabase, id: string): Report | undefined =>
    db.all<Row>("SELECT * FROM reports WHERE id = ?", id).map(parsed)[0];

/** Does nothing if there is one with this id. Throws "class.quota". */
export function addReport(db: ClassDatabase, report: Omit<Report, "resolved">): void {
    const { id, student, lesson, step, message, at, results } = report;
    const row = [id, student, lesson, step, message, at, JSON.stringify(results)];
    if (db.run("INSERT OR IGNORE INTO reports VALUES (?, ?, ?, ?, ?, ?, 0, ?)", ...row) === 0) return;
    const open = db.all("SELECT 1 FROM reports WHERE student = ? AND NOT resolved", student);
    if (open.length > LIMITS.reports)
        throw refusal(
            "class.quota",
            msg("You have {limit} reports that your instructor has not resolved yet.", { limit: LIMITS.reports }),
            msg("Raise your hand instead."),
        );
}

export const resolveReport = (db: ClassDatabase, id: string, resolved: boolean): void =>
    void db.run("UPDATE reports SET resolved = ? WHERE id = ?", resolved, id);
