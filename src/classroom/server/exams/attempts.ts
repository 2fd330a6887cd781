/** Each student's time in an exam. A deadline is computed, never stored, so it follows every change to the exam. */
import { phaseOf, type Attempt, type Exam } from "../../api/exams/model";
import type { ClassDatabase } from "../data/database";

/** An exam for one student: `closes` and `minutes` include their extra time. */
export interface OwnExam extends Exam {
    student: number;
    extraMinutes: number;
    attempt: Attempt | null;
}

interface Row extends Pick<Attempt, "finishedAt" | "savedAt" | "outage"> {
    student: number;
    extraMinutes: number;
    startedAt: number | null;
}

const SELECT = `SELECT student, extra_minutes AS extraMinutes, started_at AS startedAt, finished_at AS finishedAt,
    saved_at AS savedAt, outage FROM exam_students WHERE exam = ?`;

function fromRow(exam: Exam, { student, extraMinutes, startedAt, ...rest }: Row): OwnExam {
    const [closes, minutes] = [exam.closes + extraMinutes * 60_000, exam.minutes + extraMinutes];
    const attempt =
        startedAt === null
            ? null
            : { ...rest, startedAt, deadline: Math.min(startedAt + minutes * 60_000, closes) + rest.outage };
    return { ...exam, closes, minutes, student, extraMinutes, attempt };
}

export function ownExam(db: ClassDatabase, exam: Exam, student: number): OwnExam {
    const row = db.get<Row>(`${SELECT} AND student = ?`, exam.id, student);
    return row ? fromRow(exam, row) : { ...exam, student, extraMinutes: 0, attempt: null };
}

/** Of the students who have started or have extra time. */
export const ownExams = (db: ClassDatabase, exam: Exam): OwnExam[] =>
    db.all<Row>(SELECT, exam.id).map(row => fromRow(exam, row));

export const runningAt = (db: ClassDatabase, exam: Exam, time: number): OwnExam[] =>
    exam.released ? [] : ownExams(db, exam).filter(own => phaseOf(own, time) === "running");

export function updateAttempt(
    db: ClassDatabase,
    { id, student }: Pick<OwnExam, "id" | "student">,
    column: "extra_minutes" | "started_at" | "finished_at" | "saved_at" | "outage",
    value: number | null,
): void {
    const sql = `INSERT INTO exam_students (exam, student, ${column}) VALUES (?1, ?2, ?3)
        ON CONFLICT DO UPDATE SET ${column} = ?3`;
    db.run(sql, id, student, value);
}
