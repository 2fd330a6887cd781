/** The queue of raised hands. */
import type { Hand } from "../../api/model";
import type { ClassDatabase } from "./database";

export function handOf(db: ClassDatabase, student: number): Hand | null {
    const row = db.get<Hand & { staff: number | null; name: string | null }>(
        "SELECT at, lesson, step, message, claimed_by AS staff, claimed_name AS name FROM hands WHERE student = ?",
        student,
    );
    if (!row) return null;
    const { staff, name, ...hand } = row;
    return name === null ? hand : { ...hand, claim: { staff, name } };
}

/** null releases it. */
export function setClaim(db: ClassDatabase, student: number, claim: NonNullable<Hand["claim"]> | null): void {
    const sql = "UPDATE hands SET claimed_by = ?, claimed_name = ? WHERE student = ?";
    db.run(sql, claim?.staff ?? null, claim?.name ?? null, student);
}

/** From 1; null if the hand is down. A hidden account's hand is not on the board, so it does not count. */
export const placeInQueue = (db: ClassDatabase, student: number): number | null =>
    db.get<{ place: number }>(
        `SELECT count(*) AS place FROM hands JOIN students ON id = student
         WHERE NOT is_staff AND at <= (SELECT at FROM hands WHERE student = ?)`,
        student,
    )!.place || null;

/** No two hands have the same time, so that the board and the students agree on the order. */
export function raiseHand(db: ClassDatabase, student: number, { at, lesson, step, message }: Hand): void {
    db.run(
        `INSERT INTO hands (student, at, lesson, step, message)
         VALUES (?1, max(?2, (SELECT ifnull(max(at), 0) + 1 FROM hands)), ?3, ?4, ?5)
         ON CONFLICT DO UPDATE SET lesson = ?3, step = ?4, message = ?5`,
        student,
        at,
        lesson,
        step,
        message,
    );
}

export const lowerHand = (db: ClassDatabase, student: number): void =>
    void db.run("DELETE FROM hands WHERE student = ?", student);
