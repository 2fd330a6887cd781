/** A student's result in a lesson: the graded record, scored against the instructor's copy, with the overrides. */
import { versionsOf } from "../../../course/runner/progress/merge-progress";
import type { Lateness, Result, StepResult } from "../../api/model";
import { noProgress } from "../../../course/runner/progress/progress";
import { hadHelp } from "../../../course/runner/scoring/help";
import { scoreOf, sumPoints } from "../../../course/runner/scoring/score";
import type { Catalog, CatalogLesson } from "../catalog";
import type { ClassDatabase } from "../data/database";
import { dueOf } from "../data/due-dates";
import { overridesOf } from "../data/overrides";
import { lessonsOf, loadRecord, passKey } from "../data/progress";
import { failuresOf } from "../data/transcripts";
import { loadVerdicts } from "../data/verdicts";

const WORST_FIRST: readonly Lateness[] = ["late", "reported-on-time", "on-time"];

function latenessOf(at: number, receivedAt: number, due: number | null): Lateness {
    if (due === null || receivedAt <= due) return "on-time";
    return at <= due ? "reported-on-time" : "late";
}

export function resultOf(db: ClassDatabase, student: number, lesson: CatalogLesson): Result {
    const key = { student, lesson: lesson.id };
    const graded = loadRecord(db, key);
    const progress =
        (graded && versionsOf(graded.record).find(({ version }) => version === lesson.version)) ?? noProgress(lesson);
    const score = scoreOf(lesson, progress);
    const failures = failuresOf(db, key);
    const overrides = overridesOf(db, student).filter(one => one.lesson === lesson.id);
    const due = dueOf(db, key);
    const verdicts = new Map(Object.entries(loadVerdicts(db, key, lesson.version)?.verdicts ?? {}));

    const steps: Record<string, StepResult> = {};
    for (const { id, points } of lesson.steps) {
        const { earned, worth, help } = score.steps[id]!;
        const failure = failures.get(id);
        const step: StepResult = { earned, help, failedChecks: failure?.count ?? 0 };
        if (failure) step.lastFailure = failure.last;
        const passed = progress.passed[id];
        if (passed) {
            const receivedAt = graded!.received[passKey(lesson.version, id)]!;
            step.pass = { at: passed.at, receivedAt, lateness: latenessOf(passed.at, receivedAt, due) };
            const verdict = verdicts.get(id);
            if (verdict) step.verdict = verdict;
            if (verdict?.status === "failed") step.earned = 0;
        }
        const override = overrides.find(one => one.step === id);
        if (override) {
            step.override = { passed: override.passed, points: override.points, note: override.note, at: override.at };
            step.earned = Math.min(points, override.points ?? (override.passed ? worth : 0));
        }
        if (passed || failure || override || hadHelp(help)) steps[id] = step;
    }
    const all = Object.values(steps);
    return {
        ...key,
        earned: sumPoints(all.map(step => step.earned)),
        possible: score.possible,
        lateness: WORST_FIRST.find(kind => all.some(step => step.pass?.lateness === kind)) ?? "on-time",
        steps,
        predictions: progress.predictions ?? {},
    };
}

/** The board's lessons in which the student has work or an override. */
export function begunLessons(db: ClassDatabase, catalog: Catalog, student: number): CatalogLesson[] {
    const ids = new Set([...lessonsOf(db, student), ...overridesOf(db, student).map(one => one.lesson)]);
    return catalog.lessons.filter(lesson => ids.has(lesson.id));
}
