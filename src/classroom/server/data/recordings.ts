/** Recordings of challenges, which `drydock grades --verify` replays. A recording only grows while its VM runs. */
import { LIMITS } from "../../api/limits";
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

/** Replaces the recording that this one continues. Throws "class.quota". */
export function saveRecording(db: ClassDatabase, { student, lesson }: WorkKey, recording: Recording): void {
    const { length } = recording.events;
    const hash = hashAt(recording, length);
    const sql = `SELECT rowid AS id, events, hash ${OF_WORK}`;
    for (const saved of db.all<{ id: number; events: number; hash: string }>(sql, student, lesson)) {
        if (saved.events > length) {
            const row = db.get<{ recording: string }>("SELECT recording FROM recordings WHERE rowid = ?", saved.id)!;
            if (hashAt(JSON.parse(row.recording) as Recording, length) === hash) return;
        } else if (hashAt(recording, saved.events) === saved.hash) {
            db.run("DELETE FROM recordings WHERE rowid = ?", saved.id);
        }
    }
    const text = JSON.stringify(recording);
    db.run(
        "INSERT INTO recordings VALUES (?, ?, ?, ?, ?, ?)",
        student,
        lesson,
        length,
        hash,
        Buffer.byteLength(text),
        text,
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
            `The class server saves at most ${LIMITS.recordingBytes >> 20} MB of your challenge recordings.`,
            "Use Hand in, and give your instructor that file.",
        );
}
