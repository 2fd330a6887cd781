/** Gives running attempts the time back for which the server was down. A heartbeat in the database dates a crash. */
import type { Stop } from "../../../shared/async/lifetime";
import { messageOf } from "../../../shared/errors";
import { EXAM_LIMITS, type Exam } from "../../api/exams/model";
import type { ClassDatabase } from "../data/database";
import { runningAt, updateAttempt } from "./attempts";
import { examsOf } from "./exam-list";

/** A crash gives students at most this many milliseconds too much. */
const HEARTBEAT = 5_000;

interface OutageParts {
    db: ClassDatabase;
    now(): number;
    tell(text: string): void;
}

const aliveAt = (db: ClassDatabase, { id }: Exam): number =>
    db.get<{ at: number }>("SELECT alive_at AS at FROM exams WHERE id = ?", id)!.at;

/** Belongs in every write that can set an attempt running. */
export const noteAlive = (db: ClassDatabase, now: number): void => void db.run("UPDATE exams SET alive_at = ?", now);

function addOutage({ db, tell }: OutageParts, exam: Exam, until: number): void {
    const since = aliveAt(db, exam);
    const outage = until - since;
    const running = runningAt(db, exam, since);
    if (outage <= 0 || running.length === 0) return;
    const fact = `The server was down for ${Math.ceil(outage / 1_000)} s during the exam "${exam.title}".`;
    if (outage > EXAM_LIMITS.outageMinutes * 60_000)
        return tell(`${fact} That is too long to be added to the deadlines. Give extra time on the board if needed.`);
    for (const own of running) updateAttempt(db, own, "outage", own.attempt!.outage + outage);
    tell(`${fact} The students who were working get that time back.`);
}

/** Start it before the first request's write, and stop it before the database closes. */
export function watchOutages(parts: OutageParts): Stop {
    const { db, now, tell } = parts;
    const started = now();
    let hasFailed = false;
    const beat = (): void => {
        // as of the last heartbeat, so that one more follows the last deadline
        if (!examsOf(db).some(exam => runningAt(db, exam, aliveAt(db, exam)).length > 0)) return;
        db.write(() => {
            // adds nothing once a heartbeat of this run is on disk
            for (const exam of examsOf(db)) addOutage(parts, exam, started);
            noteAlive(db, Math.max(started, now()));
        }).catch((thrown: unknown) => {
            if (!hasFailed) tell(`The time of a running exam could not be saved. ${messageOf(thrown)}`);
            hasFailed = true;
        });
    };
    beat();
    const timer = setInterval(beat, HEARTBEAT).unref();
    let isStopped = false;
    return () => {
        clearInterval(timer);
        if (!isStopped) beat();
        isStopped = true;
    };
}
