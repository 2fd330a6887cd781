/** What belongs to the class as a whole. Functions that change something run inside `ClassDatabase.write`. */
import { JOIN_CODE_LENGTH, randomToken } from "../../api/codes";
import type { Assignment } from "../../api/model";
import { hashOf, randomCode } from "../secrets";
import type { ClassDatabase } from "./database";

export interface ClassRow {
    id: string;
    title: string;
    joinCode: string;
    isOpen: 0 | 1;
}

export interface RosterFile {
    name: string;
    content: Uint8Array;
}

export const classRow = (db: ClassDatabase): ClassRow =>
    db.get<ClassRow>("SELECT id, title, join_code AS joinCode, is_open AS isOpen FROM class")!;

export function ensureClass(db: ClassDatabase, title: string, { id = randomToken(), isOpen = true } = {}): void {
    db.run(
        "INSERT INTO class (id, title, join_code, is_open, roster_salt) SELECT ?, ?, ?, ?, ? WHERE NOT EXISTS (SELECT 1 FROM class)",
        id,
        title,
        randomCode(JOIN_CODE_LENGTH),
        isOpen,
        randomToken(),
    );
}

export const setTitle = (db: ClassDatabase, title: string): void => void db.run("UPDATE class SET title = ?", title);

export function setJoining(db: ClassDatabase, isOpen: boolean, newCode: boolean): void {
    db.run("UPDATE class SET is_open = ?", isOpen);
    if (newCode) db.run("UPDATE class SET join_code = ?", randomCode(JOIN_CODE_LENGTH));
}

export const rosterFile = (db: ClassDatabase): RosterFile | undefined =>
    db.get<RosterFile>("SELECT roster_name AS name, roster AS content FROM class WHERE roster IS NOT NULL");

export const rosterSalt = (db: ClassDatabase): string =>
    db.get<{ salt: string }>("SELECT roster_salt AS salt FROM class")!.salt;

export const setRosterFile = (db: ClassDatabase, file: RosterFile | null): void =>
    void db.run("UPDATE class SET roster_name = ?, roster = ?", file?.name ?? null, file?.content ?? null);

/** Only its hash is stored, so each start makes a new one. Earlier ones stay valid, for a board that is still open. */
export function addInstructorSecret(db: ClassDatabase, revokeOthers: boolean): string {
    const secret = randomToken();
    if (revokeOthers) db.run("DELETE FROM instructor_secrets");
    db.run("INSERT INTO instructor_secrets VALUES (?)", hashOf(secret));
    return secret;
}

export const isInstructorSecret = (db: ClassDatabase, secret: string): boolean =>
    db.get("SELECT 1 FROM instructor_secrets WHERE hash = ?", hashOf(secret)) !== undefined;

/** The earliest due first. */
export const assignments = (db: ClassDatabase): Assignment[] =>
    db.all<Assignment>("SELECT lesson, due FROM assignments ORDER BY due IS NULL, due, rowid");

export const assign = (db: ClassDatabase, { lesson, due }: Assignment): void =>
    void db.run("INSERT INTO assignments VALUES (?1, ?2) ON CONFLICT DO UPDATE SET due = ?2", lesson, due);

export const unassign = (db: ClassDatabase, lesson: string): void =>
    void db.run("DELETE FROM assignments WHERE lesson = ?", lesson);
