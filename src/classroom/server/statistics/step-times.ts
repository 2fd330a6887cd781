/**
 * The time that students work on each step, from their pages' `presence`. It is added up in memory and written in
 * batches, since a large class reports dozens of times a second; a crash loses at most `FLUSH_SECONDS` of it.
 */
import { PRESENCE_SECONDS } from "../../api/limits";
import type { ParsedRequest } from "../../api/routes";
import type { ClassDatabase } from "../data/database";
import type { WorkKey } from "../data/progress";

export const FLUSH_SECONDS = 30;

/** Milliseconds between two reports, beyond which nothing is known of the time between them. */
const LONGEST_GAP = 2.5 * PRESENCE_SECONDS * 1_000;

interface StepKey extends WorkKey {
    step: string;
}

export class StepTimes {
    /** By student, so that two open pages do not count double. */
    readonly #working = new Map<number, StepKey & { at: number; device: string }>();
    readonly #unsaved = new Map<string, StepKey & { milliseconds: number }>();

    constructor(private readonly db: ClassDatabase) {}

    /** `place` must be a step that the class has, or null. */
    report(student: number, device: string, { place, visible, active }: ParsedRequest<"presence">, now: number): void {
        const before = this.#working.get(student);
        const shown = place && visible ? { student, lesson: place.lesson, step: place.step } : undefined;
        if (shown) this.#add(shown, 0);
        // a page that is hidden or idle elsewhere, as on a second screen, says nothing about the one in use
        if (!(shown && active) && (place?.lesson !== before?.lesson || device !== before?.device)) return;
        const gap = before ? now - before.at : 0;
        if (before && gap > 0 && gap <= LONGEST_GAP) this.#add(before, gap);
        if (shown && active) this.#working.set(student, { ...shown, at: now, device });
        else this.#working.delete(student);
    }

    /** Never rejects: if the write fails, the database reports that, and the time waits for the next one. */
    async flush(): Promise<void> {
        const rows = [...this.#unsaved.values()];
        this.#unsaved.clear();
        if (rows.length === 0) return;
        // a student may have been deleted meanwhile
        const sql = `INSERT INTO step_times SELECT id, ?2, ?3, ?4 FROM students WHERE id = ?1
                     ON CONFLICT DO UPDATE SET milliseconds = milliseconds + ?4 WHERE ?4 > 0`;
        await this.db
            .write(() => rows.forEach(row => this.db.run(sql, row.student, row.lesson, row.step, row.milliseconds)))
            .catch(() => rows.forEach(row => this.#add(row, row.milliseconds)));
    }

    #add({ student, lesson, step }: StepKey, milliseconds: number): void {
        const id = `${student} ${lesson} ${step}`;
        const earlier = this.#unsaved.get(id)?.milliseconds ?? 0;
        this.#unsaved.set(id, { student, lesson, step, milliseconds: earlier + milliseconds });
    }
}

/** Milliseconds, by each step that the student has opened. */
export const stepTimesOf = (db: ClassDatabase, { student, lesson }: WorkKey): Map<string, number> =>
    new Map(
        db
            .all<{ step: string; milliseconds: number }>(
                "SELECT step, milliseconds FROM step_times WHERE student = ? AND lesson = ?",
                student,
                lesson,
            )
            .map(({ step, milliseconds }) => [step, milliseconds]),
    );
