/** A student's mark in a lesson as the board shows it, with their failed checks. */
import type { RubricRun } from "../../../course/project/results";
import { hadHelp } from "../../../course/runner/scoring/help";
import type { Lateness, Result, StepResult } from "../../api/model";
import { countsAsPassed, markLesson, type StepMark } from "../../grades/marking/mark";
import { shownVerdict } from "../../grades/marking/verdicts";
import type { Catalog, CatalogLesson } from "../catalog";
import type { ClassDatabase } from "../data/database";
import { overridesOf } from "../data/overrides";
import { lessonsOf } from "../data/progress";
import { failuresOf } from "../data/transcripts";
import { evidenceOf } from "../evidence";
import { assessedWork } from "../projects/assessed-work";
import { regradesOf } from "../projects/data/regrades";
import { alone } from "../projects/data/teams";

const WORST_FIRST: readonly Lateness[] = ["late", "reported-on-time"];

export const worstLateness = (steps: readonly StepMark[]): Lateness =>
    WORST_FIRST.find(kind => steps.some(({ lateness }) => lateness === kind)) ?? "on-time";

/** Points by hand pass an item unless they are 0. After a failed test, only its full points do. */
const isMarkedDown = ({ marked, possible, verdict }: StepMark): boolean =>
    marked !== undefined && marked < possible && (marked === 0 || verdict?.status === "failed");

/** `countsAsPassed` takes work that staff mark as passed once it is handed in. This goes by their mark. */
export function isPassedAsMarked(step: StepMark): boolean {
    if (step.override || step.marked === undefined) return !step.unmarked && countsAsPassed(step);
    return !isMarkedDown(step) && countsAsPassed({ ...step, verdict: undefined });
}

/** By item id; empty unless the lesson is a project whose tests have run. */
export const testsOf = (db: ClassDatabase, student: number, lesson: CatalogLesson): RubricRun["items"] =>
    (lesson.project && assessedWork(db, student, lesson).run?.items) ?? {};

export function resultOf(db: ClassDatabase, student: number, lesson: CatalogLesson): Result {
    const key = { student, lesson: lesson.id };
    const evidence = evidenceOf(db, student, lesson);
    const mark = markLesson(lesson, evidence, { late: "count" });
    const failures = failuresOf(db, key);
    const tests = new Map(Object.entries(testsOf(db, student, lesson)));
    const regrades = evidence.assessment && regradesOf(db, alone(key));

    const steps: Record<string, StepResult> = {};
    for (const step of mark.steps) {
        const { id, points: earned, help, timing, lateness = "on-time", verdict, unverified, copy, override } = step;
        const failure = failures.get(id);
        const test = tests.get(id);
        const regrade = regrades?.get(id);
        if (!timing && !failure && !regrade && !override && !hadHelp(help)) continue;
        const first = timing?.counted !== timing?.first && timing?.first;
        steps[id] = {
            earned,
            help,
            failedChecks: failure?.count ?? 0,
            ...(failure && { lastFailure: failure.last }),
            ...(timing && { pass: { ...timing.counted, lateness, ...(first && { first }) } }),
            ...(verdict && { verdict: shownVerdict(verdict) }),
            ...(unverified && { unverified }),
            ...(copy && { copy }),
            ...(step.unmarked && { unmarked: true }),
            ...(step.marked !== undefined && { isMarked: true }),
            ...(isMarkedDown(step) && { isMarkedDown: true }),
            ...(regrade?.answer === null && { disputed: { at: regrade.at, request: regrade.request } }),
            ...(test && { test: { status: test.status, ...(test.title !== undefined && { title: test.title }) } }),
            ...(override && { override: evidence.overrides[id]! }),
        };
    }
    return {
        ...key,
        earned: mark.points,
        possible: mark.possible,
        lateness: worstLateness(mark.steps),
        steps,
        predictions: mark.predictions,
        ...(evidence.flags.length > 0 && { flags: [...evidence.flags] }),
        ...(mark.held && { held: true }),
    };
}

/** The board's lessons in which the student has work or an override. */
export function begunLessons(db: ClassDatabase, catalog: Catalog, student: number): CatalogLesson[] {
    const ids = new Set([...lessonsOf(db, student), ...overridesOf(db, student).map(one => one.lesson)]);
    return catalog.lessons.filter(lesson => ids.has(lesson.id));
}
