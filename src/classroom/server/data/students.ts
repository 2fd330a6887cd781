/** Students, their personal codes and their signed-in browsers. */
import { msg } from "../../../shared/i18n/message";
import { PERSONAL_CODE_LENGTH } from "../../api/codes";
import { LIMITS } from "../../api/limits";
import { refusal } from "../refusal";
import { hashOf, randomCode, randomSeed } from "../secrets";
import type { ClassDatabase } from "./database";

export interface Student {
    id: number;
    name: string;
    entry: string | null;
    seed: string;
    joinedAt: number;
    section: string | null;
    team: number | null;
}

/** Hidden accounts are left out everywhere, as if they were deleted. */
const SELECT =
    "SELECT id, name, entry, seed, joined_at AS joinedAt, section, team_id AS team FROM students WHERE NOT is_staff";

export const allStudents = (db: ClassDatabase): Student[] => db.all<Student>(`${SELECT} ORDER BY id`);

export const studentById = (db: ClassDatabase, id: number): Student | undefined =>
    db.get<Student>(`${SELECT} AND id = ?`, id);

/** `code`: normalized. */
export const studentByCode = (db: ClassDatabase, code: string): Student | undefined =>
    db.get<Student>(`${SELECT} AND code_hash = ?`, hashOf(code));

export const studentByToken = (db: ClassDatabase, token: string): Student | undefined =>
    db.get<Student>(`${SELECT} AND id = (SELECT student FROM devices WHERE hash = ?)`, hashOf(token));

export const studentByGitPassword = (db: ClassDatabase, password: string): Student | undefined =>
    db.get<Student>(`${SELECT} AND git_hash = ?`, hashOf(password));

export const setGitPassword = (db: ClassDatabase, student: number, password: string): void =>
    void db.run("UPDATE students SET git_hash = ? WHERE id = ?", hashOf(password), student);

/** Their LMS no longer lists them. They keep their account and their work, but get no exams and no sandbox. */
export const hasLeft = (db: ClassDatabase, student: number): boolean =>
    !!db.get("SELECT 1 FROM lti_students WHERE student = ? AND NOT enrolled", student);

/** The ids of those who have not left: in one section, or with null in the whole class. */
export const enrolledIn = (db: ClassDatabase, section: string | null): number[] =>
    db
        .all<{ id: number }>(
            `SELECT id FROM students WHERE NOT is_staff AND (?1 IS NULL OR section = ?1)
             AND id NOT IN (SELECT student FROM lti_students WHERE NOT enrolled)`,
            section,
        )
        .map(({ id }) => id);

/** False if there is no such account. */
export const setHidden = (db: ClassDatabase, student: number, isHidden: boolean): boolean =>
    db.run("UPDATE students SET is_staff = ? WHERE id = ?", isHidden, student) > 0;

export const claimedEntries = (db: ClassDatabase): Set<string> =>
    new Set(db.all<{ entry: string }>("SELECT entry FROM students WHERE entry IS NOT NULL").map(row => row.entry));

/** Throws "class.quota" or "class.entry-taken". */
export function addStudent(
    db: ClassDatabase,
    { name, entry, seed, code }: { name: string; entry: string | null; seed: string | undefined; code: string },
    now: number,
): Student {
    if (db.get<{ count: number }>("SELECT count(*) AS count FROM students")!.count >= LIMITS.students)
        throw refusal(
            "class.quota",
            msg("This class is full: it has {limit} students.", { limit: LIMITS.students }),
            msg("Tell your instructor."),
        );
    if (db.get("SELECT 1 FROM students WHERE entry = ?", entry))
        throw refusal(
            "class.entry-taken",
            msg("Someone has already joined as {name}.", { name }),
            msg("If that was you, enter your personal code. Otherwise, ask your instructor to reset it."),
        );
    const keepsSeed = seed !== undefined && !db.get("SELECT 1 FROM students WHERE seed = ?", seed);
    db.run(
        "INSERT INTO students (name, entry, seed, code_hash, joined_at) VALUES (?, ?, ?, ?, ?)",
        name,
        entry,
        keepsSeed ? seed : randomSeed(),
        hashOf(code),
        now,
    );
    return studentByCode(db, code)!;
}

export function signIn(db: ClassDatabase, student: number, token: string): void {
    db.run("INSERT OR REPLACE INTO devices VALUES (?, ?)", student, hashOf(token));
    db.run(
        "DELETE FROM devices WHERE rowid IN (SELECT rowid FROM devices WHERE student = ? ORDER BY rowid DESC LIMIT -1 OFFSET ?)",
        student,
        LIMITS.devices,
    );
}

export const signOut = (db: ClassDatabase, token: string): void =>
    void db.run("DELETE FROM devices WHERE hash = ?", hashOf(token));

/** Returns the new code. */
export function resetCode(db: ClassDatabase, student: number): string {
    const code = randomCode(PERSONAL_CODE_LENGTH);
    db.run("UPDATE students SET code_hash = ?, git_hash = NULL WHERE id = ?", hashOf(code), student);
    db.run("DELETE FROM devices WHERE student = ?", student);
    return code;
}

export const rename = (db: ClassDatabase, student: number, name: string): void =>
    void db.run("UPDATE students SET name = ? WHERE id = ?", name, student);

export const setSection = (db: ClassDatabase, student: number, section: string | null): void =>
    void db.run("UPDATE students SET section = ? WHERE id = ?", section, student);

/** By student. Everyone else has none. */
export function setEntries(db: ClassDatabase, entries: ReadonlyMap<number, string>): void {
    db.run("UPDATE students SET entry = NULL");
    for (const [student, entry] of entries) db.run("UPDATE students SET entry = ? WHERE id = ?", entry, student);
}

export function deleteStudent(db: ClassDatabase, student: number): void {
    if (db.run("DELETE FROM students WHERE id = ?", student) > 0) db.run("UPDATE class SET unerased = 1");
}

/** Removes what deleted students have left in the file, also after a crash between the two. Not inside a `write`. */
export function eraseDeleted(db: ClassDatabase): void {
    const { unerased } = db.get<{ unerased: number }>("SELECT unerased FROM class")!;
    if (unerased > 0) db.rewrite("UPDATE class SET unerased = 0");
}
