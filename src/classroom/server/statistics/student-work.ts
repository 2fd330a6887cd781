/** What the statistics take from one student's work in a lesson. */
import type { ItemResult } from "../../../course/project/results";
import { hadHelp, type HelpUsed } from "../../../course/runner/scoring/help";
import { countedIn, markLesson } from "../../grades/marking/mark";
import { isPassedAsMarked, testsOf } from "../board/results";
import type { CatalogLesson } from "../catalog";
import type { ClassDatabase } from "../data/database";
import { lessonsOf } from "../data/progress";
import type { Student } from "../data/students";
import { allFailures, type StepFailure } from "../data/transcripts";
import { evidenceOf } from "../evidence";
import { stepTimesOf } from "./step-times";

export interface StepWork {
    isReached: boolean;
    isPassed: boolean;
    /** 0 if none was measured. */
    milliseconds: number;
    help: HelpUsed;
    failures: StepFailure[];
    /** Of a project's item, once the tests have run. */
    test?: ItemResult | undefined;
    /** By question id. */
    wrong: Record<string, string[]>;
}

export interface StudentWork {
    seed: string;
    /** In the lesson's order. */
    steps: StepWork[];
}

export const hasFinished = ({ steps }: StudentWork): boolean => steps.every(({ isPassed }) => isPassed);

/** undefined if the student has not begun the lesson. */
export function workOf(db: ClassDatabase, { id, seed }: Student, lesson: CatalogLesson): StudentWork | undefined {
    const key = { student: id, lesson: lesson.id };
    const evidence = evidenceOf(db, id, lesson);
    const times = stepTimesOf(db, key);
    const hasWork = lessonsOf(db, id).includes(lesson.id) || Object.keys(evidence.overrides).length > 0;
    if (!hasWork && times.size === 0) return undefined;
    const marks = markLesson(lesson, evidence, { late: "count" }).steps;
    const { help } = countedIn(lesson, evidence).progress;
    const failed = allFailures(db, key);
    const tests = new Map(Object.entries(testsOf(db, id, lesson)));
    const steps = marks.map((mark, index): StepWork => {
        const failures = failed.filter(({ step }) => step === mark.id);
        const isPassed = isPassedAsMarked(mark);
        const isTouched =
            times.has(mark.id) || mark.passedAt !== undefined || failures.length > 0 || hadHelp(mark.help);
        // a submission reaches all of a project's items at once
        const isReached = lesson.project
            ? mark.passedAt !== undefined
            : isTouched || index === 0 || marks[index - 1]!.passedAt !== undefined;
        return {
            isReached: isPassed || isReached,
            isPassed,
            milliseconds: times.get(mark.id) ?? 0,
            help: mark.help,
            failures,
            test: tests.get(mark.id),
            wrong: help?.[mark.id]?.wrong ?? {},
        };
    });
    return { seed, steps };
}
