/**
 * Finds the outages that excuse late work, by a heartbeat in the database. It stops when the server does, and also
 * when its computer is suspended or its disk is full.
 */
import type { Stop } from "../../shared/async/lifetime";
import type { ClassDatabase } from "./data/database";
import { noteUptime, recordOutage } from "./data/outages";
import type { WorkKey } from "./data/progress";

/** Milliseconds between writes. After a crash, an outage begins at most this much too early. */
export const HEARTBEAT = 60_000;

/** Milliseconds. After a suspension, the outage should be on disk before the pages reconnect. */
const TICK = 1_000;

interface Room {
    db: ClassDatabase;
    now(): number;
    publishResult(key: WorkKey): void;
}

/** Start it before the first request's write, and stop it before the database closes. */
export function watchUptime(room: Room): Stop {
    const { db } = room;
    /** By the system's clock, which unlike a timer keeps running during a suspension. */
    let triedAt = -Infinity;
    let hasFailed = false;
    let isStopped = false;
    const beat = (): void => {
        const now = room.now();
        const wasDown = hasFailed || Date.now() - triedAt > 1.5 * HEARTBEAT;
        [triedAt, hasFailed] = [Date.now(), false];
        db.write(() => {
            // work can arrive between the end of an outage and this heartbeat
            const excused = wasDown ? recordOutage(db, now) : [];
            noteUptime(db, now);
            return excused;
        }).then(
            excused => isStopped || excused.forEach(key => room.publishResult(key)),
            // `db.problem` reports it, and the next heartbeat that succeeds records the outage
            () => (hasFailed = true),
        );
    };
    beat();
    const timer = setInterval(() => Math.abs(Date.now() - triedAt) >= HEARTBEAT && beat(), TICK).unref();
    return () => {
        isStopped = true;
        clearInterval(timer);
        beat();
    };
}
