/** Instructors and assistants, each with their own links to the board. */
import { randomToken } from "../../api/codes";
import { LIMITS } from "../../api/limits";
import type { StaffMember } from "../../api/model";
import { refusal } from "../refusal";
import { hashOf } from "../secrets";
import type { ClassDatabase } from "./database";

export interface Staff extends StaffMember {
    /** null for the operator. */
    id: number | null;
}

/** Only the staff of an LMS are ever inactive: "removed" on the board, or "left" according to the LMS. */
export type StaffStatus = "active" | "removed" | "left";

type Stored = StaffMember & { id: number };
type Row = Omit<Stored, "sections"> & { sections: string };

export const OPERATOR: Staff = { id: null, name: "Instructor", role: "instructor", sections: [] };

const SELECT = "SELECT id, name, role, sections FROM staff";

const fromRow = (row: Row): Stored => ({ ...row, sections: JSON.parse(row.sections) as string[] });

/** An instructor could lift their own restriction, so they have none. */
const toValues = ({ name, role, sections }: StaffMember): string[] => [
    name,
    role,
    JSON.stringify(role === "instructor" ? [] : [...new Set(sections)]),
];

export const allStaff = (db: ClassDatabase, status: StaffStatus = "active"): Stored[] =>
    db.all<Row>(`${SELECT} WHERE status = ? ORDER BY id`, status).map(fromRow);

export const staffById = (db: ClassDatabase, id: number): Stored | undefined =>
    db.all<Row>(`${SELECT} WHERE id = ?`, id).map(fromRow)[0];

export function staffBySecret(db: ClassDatabase, secret: string, now: number): Staff | undefined {
    const link = "SELECT staff FROM staff_links WHERE hash = ? AND (expires IS NULL OR expires > ?)";
    const row = db.get<Row>(`${SELECT} WHERE id = (${link})`, hashOf(secret), now);
    return row && fromRow(row);
}

function requireSpace(db: ClassDatabase): void {
    if (allStaff(db).length >= LIMITS.staff)
        throw refusal(
            "class.quota",
            `A class has at most ${LIMITS.staff} instructors and assistants.`,
            "Remove one under People on the board.",
        );
}

/** Returns their id. Throws "class.quota". */
export function addStaff(db: ClassDatabase, member: StaffMember): number {
    requireSpace(db);
    const sql = "INSERT INTO staff (name, role, sections) VALUES (?, ?, ?) RETURNING id";
    return db.get<{ id: number }>(sql, ...toValues(member))!.id;
}

/** False if there is no such member. */
export const updateStaff = (db: ClassDatabase, id: number, member: StaffMember): boolean =>
    db.run("UPDATE staff SET name = ?, role = ?, sections = ? WHERE id = ?", ...toValues(member), id) > 0;

export const removeStaff = (db: ClassDatabase, id: number): void => void db.run("DELETE FROM staff WHERE id = ?", id);

/** An inactive member's links are revoked for good. Throws "class.quota". */
export function setStaffStatus(db: ClassDatabase, id: number, status: StaffStatus): void {
    if (status === "active") requireSpace(db);
    else db.run("DELETE FROM staff_links WHERE staff = ?", id);
    db.run("UPDATE staff SET status = ? WHERE id = ?", status, id);
}

/** Returns the link's secret. */
export function addStaffLink(db: ClassDatabase, id: number, expires: number | null): string {
    const secret = randomToken();
    db.run("INSERT INTO staff_links VALUES (?, ?, ?)", id, hashOf(secret), expires);
    db.run(
        "DELETE FROM staff_links WHERE rowid IN (SELECT rowid FROM staff_links WHERE staff = ? ORDER BY rowid DESC LIMIT -1 OFFSET ?)",
        id,
        LIMITS.staffLinks,
    );
    return secret;
}
