/** What a student and a board may see and change of exams. */
import { isExamLesson } from "../../../course/format/lesson-address";
import type { DrydockError } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import { phaseOf, type StudentExam } from "../../api/exams/model";
import type { Catalog } from "../catalog";
import type { ClassDatabase } from "../data/database";
import type { WorkKey } from "../data/progress";
import { hasLeft } from "../data/students";
import { refusal } from "../refusal";
import { ownExam, updateAttempt } from "./attempts";
import { examsOf, examWith } from "./exam-list";

interface Room {
    db: ClassDatabase;
    catalog: Catalog;
    now(): number;
}

/** The same whether or not a challenge exists, so that guessing ids reveals nothing. */
export const notRunning = (): DrydockError =>
    refusal("class.exam-closed", msg("This exam is not running for you."), msg("The start page lists your exams."));

/** Throws "class.exam-closed". */
export function requireEnrolled(db: ClassDatabase, student: number): void {
    if (hasLeft(db, student))
        throw refusal(
            "class.exam-closed",
            msg("You are no longer enrolled in this course, so its exams are closed to you."),
            msg("If you still are, open Drydock from your LMS again."),
        );
}

/** Always true of a lesson that is not for exams. */
export function mayWorkOn(room: Room, { student, lesson }: WorkKey): boolean {
    if (!isExamLesson(lesson)) return true;
    if (hasLeft(room.db, student)) return false;
    const exam = examWith(room.db, lesson);
    return exam !== undefined && phaseOf(ownExam(room.db, exam, student), room.now()) === "running";
}

/** Returns the key, or throws "class.exam-closed". */
export function openKey(room: Room, key: WorkKey): WorkKey {
    if (!mayWorkOn(room, key)) throw notRunning();
    return key;
}

/** Call it inside the write: a request that began in time may end after the deadline. Throws "class.exam-closed". */
export function admitWork(room: Room, key: WorkKey): void {
    const { student, lesson } = openKey(room, key);
    if (isExamLesson(lesson))
        updateAttempt(room.db, { id: examWith(room.db, lesson)!.id, student }, "saved_at", room.now());
}

/** A board does not learn of the challenges in other classes' exams, or in none yet. */
export const isOnBoard = (db: ClassDatabase, lesson: string): boolean =>
    !isExamLesson(lesson) || examWith(db, lesson) !== undefined;

/** A student who has left is told only of those that they have started, so that an open page leaves the challenge. */
export function studentExams({ db, catalog }: Room, student: number): StudentExam[] {
    const exams = examsOf(db).map(exam => {
        const own = ownExam(db, exam, student);
        const lessons = own.attempt ? exam.lessons : [];
        return { ...own, lessons: lessons.map(id => ({ id, title: catalog.lesson(id)?.title ?? id })) };
    });
    if (exams.length === 0 || !hasLeft(db, student)) return exams;
    return exams.filter(({ attempt }) => attempt).map(exam => ({ ...exam, hasLeft: true }));
}
