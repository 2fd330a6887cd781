/** A challenge's passes that an instructor counts without verification. Changes run inside `ClassDatabase.write`. */
import type { ClassDatabase } from "./database";
import { addMarkEvent } from "./mark-events";
import type { WorkKey } from "./progress";

const ONE = "student = ? AND lesson = ?";

/** By `passKey`. */
export function acceptedPasses(db: ClassDatabase, { student, lesson }: WorkKey): string[] {
    const row = db.get<{ accepted: string | null }>(`SELECT accepted FROM work WHERE ${ONE}`, student, lesson);
    return JSON.parse(row?.accepted ?? "[]") as string[];
}

/**
 * Accepts the passes that have arrived so far, or withdraws that, also from those that an earlier release has counted.
 * Returns whether anything changed.
 */
export function setAccepted(
    db: ClassDatabase,
    key: WorkKey,
    accepted: boolean,
    decided: { by: string; at: number },
): boolean {
    const passes = "(SELECT json_group_array(key) FROM json_each(received))";
    const sql = accepted
        ? `UPDATE work SET accepted = ${passes} WHERE accepted IS NOT ${passes} AND ${ONE}`
        : `UPDATE work SET accepted = NULL, counted = NULL WHERE coalesce(accepted, counted) IS NOT NULL AND ${ONE}`;
    if (db.run(sql, key.student, key.lesson) === 0) return false;
    addMarkEvent(db, key, { ...decided, change: { kind: "acceptance", accepted } });
    return true;
}
