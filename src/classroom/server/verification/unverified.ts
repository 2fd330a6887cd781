/** Which of a student's passes need a replay. It follows from the database alone, so a restart loses no queue. */
import { versionsOf } from "../../../course/runner/progress/merge-progress";
import type { StoredProgress } from "../../../shared/storage/stores";
import { passKey } from "../../grades/marking/mark";
import { withStatus, type Verdicts } from "../../grades/marking/verdicts";
import type { CatalogLesson } from "../catalog";
import type { Classroom } from "../classroom";
import { acceptedPasses } from "../data/accepted-passes";
import { countedPasses } from "../data/counted-passes";
import { loadRecord, type WorkKey } from "../data/progress";
import { recordingHashes } from "../data/recordings";
import { studentById } from "../data/students";
import { loadVerdicts, type Replayed } from "../data/verdicts";
import { revisionOf } from "../secrets";

export interface Unverified {
    /** As students get it, which may be a revision of what the class marks by. */
    lesson: CatalogLesson;
    progress: StoredProgress;
    /** Changes with the passes and the recordings. */
    work: string;
    /** The verified steps. They stay so, even if their recording has since made way for newer ones. */
    kept: Verdicts;
    earlier: Replayed | undefined;
}

/** `sparesCounted`: as in `Verifier`. */
export function unverified({ db, catalog }: Classroom, key: WorkKey, sparesCounted = false): Unverified | undefined {
    const lesson = catalog.current(key.lesson);
    if (!lesson || !catalog.lesson(key.lesson)?.challenge) return undefined;
    const graded = studentById(db, key.student) && loadRecord(db, key);
    const progress = graded && versionsOf(graded.record).find(({ version }) => version === lesson.version);
    if (!progress) return undefined;
    const earlier = loadVerdicts(db, key, lesson.version);
    const counted = sparesCounted ? countedPasses(db, key) : [];
    // a refuted pass has no points to lose, and new work may lift its verdict
    const isSpared = (step: string): boolean =>
        counted.includes(passKey(lesson.version, step)) && earlier?.verdicts[step]?.status !== "failed";
    const passes = Object.entries(progress.passed).filter(
        ([step]) => lesson.steps.some(({ id }) => id === step) && !isSpared(step),
    );
    const steps = passes.map(([step]) => step).sort();
    const work = revisionOf(JSON.stringify([lesson.version, steps, recordingHashes(db, key)]));
    const kept = earlier?.work ? withStatus(earlier.verdicts, "verified") : {};
    const accepted = acceptedPasses(db, key);
    const isSettled = (step: string): boolean =>
        Object.hasOwn(kept, step) || accepted.includes(passKey(lesson.version, step));
    if (earlier?.work === work || steps.every(isSettled)) return undefined;
    return {
        lesson,
        progress: { ...progress, format: 1, lesson: lesson.id, passed: Object.fromEntries(passes) },
        work,
        kept,
        earlier,
    };
}
