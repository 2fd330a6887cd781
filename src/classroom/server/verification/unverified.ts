/** Which of a student's passes need a replay. It follows from the database alone, so a restart loses no queue. */
import { versionsOf } from "../../../course/runner/progress/merge-progress";
import type { StoredProgress } from "../../../shared/storage/stores";
import type { Verdicts } from "../../grades/marks";
import type { CatalogLesson } from "../catalog";
import type { Classroom } from "../classroom";
import { loadRecord, type WorkKey } from "../data/progress";
import { recordingHashes } from "../data/recordings";
import { loadVerdicts } from "../data/verdicts";
import { revisionOf } from "../secrets";

export interface Unverified {
    lesson: CatalogLesson;
    progress: StoredProgress;
    /** Changes with the passes and the recordings. */
    work: string;
    /** The verified steps. They stay so, even if their recording has since made way for newer ones. */
    kept: Verdicts;
}

export function unverified({ db, catalog }: Classroom, key: WorkKey): Unverified | undefined {
    const lesson = catalog.lesson(key.lesson);
    if (!lesson?.challenge) return undefined;
    const graded = loadRecord(db, key);
    const progress = graded && versionsOf(graded.record).find(({ version }) => version === lesson.version);
    if (!progress) return undefined;
    const passes = Object.entries(progress.passed).filter(([step]) => lesson.steps.some(({ id }) => id === step));
    const steps = passes.map(([step]) => step).sort();
    const work = revisionOf(JSON.stringify([lesson.version, steps, recordingHashes(db, key)]));
    const earlier = loadVerdicts(db, key, lesson.version);
    const kept = Object.fromEntries(
        Object.entries(earlier?.work ? earlier.verdicts : {}).filter(([, { status }]) => status === "verified"),
    );
    if (earlier?.work === work || steps.every(step => Object.hasOwn(kept, step))) return undefined;
    return {
        lesson,
        progress: { ...progress, format: 1, lesson: lesson.id, passed: Object.fromEntries(passes) },
        work,
        kept,
    };
}
