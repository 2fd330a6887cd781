/** The times in which the server could not take a class's work. Changes run inside `ClassDatabase.write`. */
import type { Outage } from "../../grades/marking/lateness";
import type { ClassDatabase } from "./database";
import type { WorkKey } from "./progress";

/**
 * Milliseconds after an outage in which pages may still send the work done in it: as long as the outage, within these
 * bounds. An open page needs 15 s. A longer time would let a student with a changed clock use any restart.
 */
export const GRACE = { least: 60_000, most: 60 * 60_000 };

/** Those that concern work which arrived between these times. */
export const outagesOf = (db: ClassDatabase, from = 0, to = Number.MAX_SAFE_INTEGER): Outage[] =>
    db.all<Outage>(
        "SELECT since, until + grace AS until FROM outages WHERE until + grace >= ? AND since <= ?",
        from,
        to,
    );

export const noteUptime = (db: ClassDatabase, now: number): void => void db.run("UPDATE class SET alive_at = ?", now);

/**
 * From the last `noteUptime`. An outage continues the one before it, if pages had no time to send their work. Returns
 * the work with passes that have arrived in that time.
 */
export function recordOutage(db: ClassDatabase, until: number): WorkKey[] {
    const { aliveAt } = db.get<{ aliveAt: number | null }>("SELECT alive_at AS aliveAt FROM class")!;
    if (aliveAt === null || until <= aliveAt) return [];
    const continued = db.get<{ since: number }>(
        "DELETE FROM outages WHERE grace > 0 AND until BETWEEN ? AND ? RETURNING since",
        aliveAt - GRACE.least,
        aliveAt,
    );
    const since = continued?.since ?? aliveAt;
    const grace = Math.min(Math.max(until - since, GRACE.least), GRACE.most);
    db.run("INSERT INTO outages VALUES (?, ?, ?)", since, until, grace);
    return db.all("SELECT DISTINCT student, lesson FROM work, json_each(received) WHERE value > ?", aliveAt);
}
