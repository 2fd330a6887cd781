/** A student's due date is their section's, or else the class's. An extension can only make it later. */
import type { Assignment } from "../../api/model";
import type { ClassDatabase } from "./database";
import type { WorkKey } from "./progress";

interface Due {
    lesson: string;
    due: number;
}

/** SQLite's max() is null if an argument is, so a lesson without a due date gets none from an extension. */
const OF_STUDENT = `
    SELECT a.lesson, max(coalesce(s.due, a.due), coalesce(e.due, 0)) AS due FROM assignments a
    LEFT JOIN section_dues s ON s.lesson = a.lesson AND s.section = (SELECT section FROM students WHERE id = ?1)
    LEFT JOIN extensions e ON e.lesson = a.lesson AND e.student = ?1`;

/** The earliest due first. */
export const assignmentsOf = (db: ClassDatabase, student: number): Assignment[] =>
    db.all<Assignment>(`${OF_STUDENT} ORDER BY 2 NULLS LAST, a.rowid`, student);

export const dueOf = (db: ClassDatabase, { student, lesson }: WorkKey): number | null =>
    db.get<Assignment>(`${OF_STUDENT} WHERE a.lesson = ?2`, student, lesson)?.due ?? null;

export const extensionsOf = (db: ClassDatabase, student: number): Due[] =>
    db.all<Due>("SELECT lesson, due FROM extensions WHERE student = ?", student);

export function setExtension(db: ClassDatabase, { student, lesson }: WorkKey, due: number | null): void {
    if (due === null) db.run("DELETE FROM extensions WHERE student = ? AND lesson = ?", student, lesson);
    else db.run("INSERT OR REPLACE INTO extensions VALUES (?, ?, ?)", student, lesson, due);
}

export const sectionDues = (db: ClassDatabase): (Due & { section: string })[] =>
    db.all("SELECT section, lesson, due FROM section_dues ORDER BY section");

export function setSectionDue(db: ClassDatabase, section: string, { lesson, due }: Assignment): void {
    if (due === null) db.run("DELETE FROM section_dues WHERE section = ? AND lesson = ?", section, lesson);
    else db.run("INSERT OR REPLACE INTO section_dues VALUES (?, ?, ?)", section, lesson, due);
}
