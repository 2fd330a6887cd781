/** The lessons and students that a board's request names. An unknown one is refused with "class.not-found". */
import type { CatalogLesson } from "../catalog";
import type { Classroom } from "../classroom";
import { lessonsOf } from "../data/progress";
import { allStudents, studentById, type Student } from "../data/students";
import { isOnBoard } from "../exams/access";
import { notFound } from "../refusal";

export function lessonOf({ catalog, db }: Classroom, id: string): CatalogLesson {
    const lesson = catalog.lesson(id);
    if (!lesson || !isOnBoard(db, id)) throw notFound("lesson");
    return lesson;
}

export function requireStudent({ db }: Classroom, id: number): Student {
    const student = studentById(db, id);
    if (!student) throw notFound("student");
    return student;
}

export function changeStudent<T>(room: Classroom, id: number, change: () => T): Promise<T> {
    return room.db.write(() => {
        requireStudent(room, id);
        return change();
    });
}

/** The due date decides whether each pass is late. */
export function publishAssignment(room: Classroom, lesson: string): void {
    room.publishSettings();
    for (const { id } of allStudents(room.db))
        if (lessonsOf(room.db, id).includes(lesson)) room.publishResult({ student: id, lesson });
}
