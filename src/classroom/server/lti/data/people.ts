/** The LMS's users as the students and staff of a class. Changes run inside `ClassDatabase.write`. */
import { PERSONAL_CODE_LENGTH } from "../../../api/codes";
import type { Person } from "../../../lti/people";
import type { ClassDatabase } from "../../data/database";
import { addStaff, allStaff, removeStaff, updateStaff } from "../../data/staff";
import { addStudent, rename } from "../../data/students";
import { hashOf, randomCode } from "../../secrets";

export const displayName = ({ user, name }: Person): string => name ?? `User ${hashOf(user).slice(0, 6)}`;

/** Returns the student's id. Throws "class.quota". */
export function enrol(db: ClassDatabase, person: Person, now: number): number {
    const { user, name = null } = person;
    const known = db.get<{ student: number; name: string | null }>(
        "SELECT student, name FROM lti_students WHERE user = ?",
        user,
    );
    if (known) {
        if (name !== null && name !== known.name) rename(db, known.student, name);
        db.run("UPDATE lti_students SET name = coalesce(?, name), enrolled = 1 WHERE user = ?", name, user);
        return known.student;
    }
    // nobody learns this code
    const code = randomCode(PERSONAL_CODE_LENGTH);
    const { id } = addStudent(db, { name: displayName(person), entry: null, seed: undefined, code }, now);
    db.run("INSERT INTO lti_students (user, student, name) VALUES (?, ?, ?)", user, id, name);
    return id;
}

export const dropEveryone = (db: ClassDatabase): void => void db.run("UPDATE lti_students SET enrolled = 0");

export const droppedStudents = (db: ClassDatabase): number[] =>
    db.all<{ student: number }>("SELECT student FROM lti_students WHERE NOT enrolled").map(row => row.student);

export const isLmsStudent = (db: ClassDatabase, student: number): boolean =>
    !!db.get("SELECT 1 FROM lti_students WHERE student = ?", student);

export const staffIdOf = (db: ClassDatabase, user: string): number | undefined =>
    db.get<{ staff: number }>("SELECT staff FROM lti_staff WHERE user = ?", user)?.staff;

/** Gives the person the board rights of their role, or takes them away. An assistant keeps their sections. */
export function applyRole(db: ClassDatabase, person: Person): void {
    const { user, role } = person;
    const id = staffIdOf(db, user);
    const before = allStaff(db).find(one => one.id === id);
    if (role !== "instructor" && role !== "assistant") {
        if (before) removeStaff(db, before.id);
    } else if (before) {
        updateStaff(db, before.id, { ...before, name: person.name ?? before.name, role });
    } else {
        const added = addStaff(db, { name: displayName(person), role, sections: [] });
        db.run("INSERT INTO lti_staff VALUES (?, ?)", user, added);
    }
}
