/** The exams of a class. A challenge is in at most one of them, since a student has one record for it. */
import type { Exam, ExamPlan } from "../../api/exams/model";
import type { ClassDatabase } from "../data/database";
import { notFound } from "../refusal";

/** Earliest first. */
export const examsOf = (db: ClassDatabase): Exam[] =>
    db
        .all<Omit<ExamPlan, "lessons"> & { lessons: string; released: number }>(
            "SELECT id, title, lessons, opens, closes, minutes, released FROM exams ORDER BY opens, rowid",
        )
        .map(row => ({ ...row, lessons: JSON.parse(row.lessons) as string[], released: row.released === 1 }));

export const examWith = (db: ClassDatabase, lesson: string): Exam | undefined =>
    examsOf(db).find(exam => exam.lessons.includes(lesson));

/** Throws "class.not-found". */
export function requireExam(db: ClassDatabase, id: string): Exam {
    const exam = examsOf(db).find(one => one.id === id);
    if (!exam) throw notFound("exam");
    return exam;
}

export function saveExam(db: ClassDatabase, { id, title, lessons, opens, closes, minutes }: ExamPlan): void {
    const sql = `INSERT INTO exams (id, title, lessons, opens, closes, minutes) VALUES (?1, ?2, ?3, ?4, ?5, ?6)
        ON CONFLICT DO UPDATE SET title = ?2, lessons = ?3, opens = ?4, closes = ?5, minutes = ?6`;
    db.run(sql, id, title, JSON.stringify(lessons), opens, closes, minutes);
}

export const setReleased = (db: ClassDatabase, id: string, released: boolean): void =>
    void db.run("UPDATE exams SET released = ? WHERE id = ?", released, id);

export const deleteExam = (db: ClassDatabase, id: string): void => void db.run("DELETE FROM exams WHERE id = ?", id);
