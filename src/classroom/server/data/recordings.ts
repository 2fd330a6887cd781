/** Recordings of challenges, which `drydock grades --verify` replays. A recording only grows while its VM runs. */
import { msg } from "../../../shared/i18n/message";
import { LIMITS } from "../../api/limits";
import type { Arrivals } from "../../grades/marking/lateness";
import { RECORDING_LIMIT } from "../../hand-in/hand-in";
import type { Recording } from "../../hand-in/recording";
import { refusal } from "../refusal";
import { revisionOf } from "../secrets";
import type { ClassDatabase } from "./database";
import type { WorkKey } from "./progress";

const OF_WORK = "FROM recordings WHERE student = ? AND lesson = ?";

/** Identifies a recording as it was when it had this many events. */
const hashAt = ({ seed, version, events }: Recording, count: number): string =>
    revisionOf(JSON.stringify([seed, version, events.slice(0, count)]));

export const loadRecordings = (db: ClassDatabase, { student, lesson }: WorkKey): Recording[] =>
    db
        .all<{ recording: string }>(`SELECT recording ${OF_WORK} ORDER BY rowid`, student, lesson)
        .map(row => JSON.parse(row.recording) as Recording);

export const recordingHashes = (db: ClassDatabase, { student, lesson }: WorkKey): string[] =>
    db.all<{ hash: string }>(`SELECT hash ${OF_WORK} ORDER BY hash`, student, lesson).map(row => row.hash);

interface Saved {
    id: number;
    events: number;
    hash: string;
    /** null if an earlier release saved the recording. */
    arrivals: string | null;
}

const savedOf = (db: ClassDatabase, { student, lesson }: WorkKey): Saved[] =>
    db.all<Saved>(`SELECT rowid AS id, events, hash, arrivals ${OF_WORK} ORDER BY rowid`, student, lesson);

const arrivalsIn = ({ events, arrivals }: Saved): Arrivals["recordings"][number] =>
    arrivals === null ? [[events, null]] : (JSON.parse(arrivals) as Arrivals["recordings"][number]);

/** In the order of `loadRecordings`. */
export function loadArrivals(db: ClassDatabase, key: WorkKey): Arrivals {
    const sql = "SELECT changed_at AS changedAt FROM work WHERE student = ? AND lesson = ?";
    const work = db.get<Pick<Arrivals, "changedAt">>(sql, key.student, key.lesson);
    return { recordings: savedOf(db, key).map(arrivalsIn), changedAt: work?.changedAt ?? null };
}

/** Replaces the recording that this one continues, whose events keep their time of arrival. Throws "class.quota". */
export function saveRecording(db: ClassDatabase, key: WorkKey, recording: Recording, now: number): void {
    const { student, lesson } = key;
    const { length } = recording.events;
    const hash = hashAt(recording, length);
    let earlier: Arrivals["recordings"][number] = [];
    for (const saved of savedOf(db, key)) {
        if (saved.events > length) {
            const row = db.get<{ recording: string }>("SELECT recording FROM recordings WHERE rowid = ?", saved.id)!;
            if (hashAt(JSON.parse(row.recording) as Recording, length) === hash) return;
        } else if (hashAt(recording, saved.events) === saved.hash) {
            earlier = arrivalsIn(saved);
            db.run("DELETE FROM recordings WHERE rowid = ?", saved.id);
        }
    }
    const text = JSON.stringify(recording);
    const arrivals = JSON.stringify(earlier.at(-1)?.[0] === length ? earlier : [...earlier, [length, now]]);
    db.run(
        "INSERT INTO recordings VALUES (?, ?, ?, ?, ?, ?, ?)",
        student,
        lesson,
        length,
        hash,
        Buffer.byteLength(text) + arrivals.length,
        text,
        arrivals,
    );
    db.run(
        `DELETE FROM recordings WHERE rowid IN (SELECT rowid ${OF_WORK} ORDER BY rowid DESC LIMIT -1 OFFSET ?)`,
        student,
        lesson,
        RECORDING_LIMIT,
    );
    const { bytes } = db.get<{ bytes: number }>(
        "SELECT total(size) AS bytes FROM recordings WHERE student = ?",
        student,
    )!;
    if (bytes > LIMITS.recordingBytes)
        throw refusal(
            "class.quota",
            msg("The class server saves at most {limit} MB of your challenge recordings.", {
                limit: LIMITS.recordingBytes >> 20,
            }),
            msg("Use Hand in, and give your instructor that file."),
        );
}
