/** Between the browser's progress records and what the LMS stores. */
import { mergeProgress } from "../../course/runner/progress/merge-progress";
import { noProgress, type ProgressSubject } from "../../course/runner/progress/progress";
import { hadHelp, helpUsed } from "../../course/runner/scoring/help";
import { scoreOf, sumPoints } from "../../course/runner/scoring/score";
import type { StepHelp, StoredProgress } from "../../shared/storage/stores";
import type { Report } from "./protocol";
import { stepKey, writeSuspendData, type StepResult, type Suspended } from "./suspend-data";

export interface CountedLesson extends ProgressSubject {
    /** Its course has no points. */
    practice: boolean;
}

/** The LMS has only the number of wrong guesses. They go on the record under this id, which no question can have. */
const UNKNOWN_QUESTION = "(LMS)";

/** Adds the passes and the help that the LMS knows. Returns `progress` itself if it lacks nothing. */
export function withResults(
    progress: StoredProgress,
    lesson: ProgressSubject,
    results: Suspended["steps"],
    now: number,
): StoredProgress {
    const passed: StoredProgress["passed"] = {};
    const help: Record<string, StepHelp> = {};
    for (const { id } of lesson.steps) {
        const result = results.get(stepKey(lesson, id));
        if (!result) continue;
        const here = resultOf(progress, id);
        const guesses = Array.from(
            { length: result.wrongGuesses - here.wrongGuesses },
            (_, index) => `#${here.wrongGuesses + index + 1}`,
        );
        const moreSolution =
            result.solution !== undefined && here.solution !== result.solution && here.solution !== "applied";
        if (guesses.length > 0 || moreSolution || result.hints > here.hints) {
            const wrong: Record<string, string[]> = guesses.length > 0 ? { [UNKNOWN_QUESTION]: guesses } : {};
            help[id] = { hints: result.hints, solution: result.solution, wrong };
        }
        if (result.passed && !here.passed) passed[id] = { at: now, attempts: 1 };
    }
    if (Object.keys({ ...passed, ...help }).length === 0) return progress;
    return mergeProgress(progress, { ...noProgress(lesson), passed, help }, "saved");
}

function resultOf(progress: StoredProgress, step: string): StepResult {
    const { hints, solutionsShown, solutionsApplied, wrongGuesses } = helpUsed(progress, step);
    const solution = solutionsApplied > 0 ? "applied" : solutionsShown > 0 ? "shown" : undefined;
    return { passed: progress.passed[step] !== undefined, hints, solution, wrongGuesses };
}

/** What the LMS should have next. Passes that it has already stay, also after a reset of the lesson. */
export function reportOf(
    lessons: readonly { lesson: CountedLesson; progress: StoredProgress }[],
    before: Suspended,
): { report: Report; suspended: Suspended } {
    const merged = lessons.map(({ lesson, progress }) => ({
        lesson,
        progress: withResults(progress, lesson, before.steps, 0),
    }));
    const steps = new Map<string, StepResult>();
    for (const { lesson, progress } of merged)
        for (const { id } of lesson.steps)
            if (progress.passed[id] || hadHelp(helpUsed(progress, id)))
                steps.set(stepKey(lesson, id), resultOf(progress, id));
    // results of other versions of a lesson count again if that version comes back
    for (const [key, result] of before.steps) if (!steps.has(key)) steps.set(key, result);

    const scores = merged.flatMap(({ lesson, progress }) => (lesson.practice ? [] : [scoreOf(lesson, progress)]));
    const possible = sumPoints(scores.map(score => score.possible));
    const earned = sumPoints(scores.map(score => score.earned));
    const suspended = { seed: before.seed, steps };
    const report = {
        suspendData: writeSuspendData(suspended),
        ...(possible > 0 && { score: Math.round((10_000 * earned) / possible) / 100 }),
        completed: merged.every(({ lesson, progress }) => lesson.steps.every(({ id }) => progress.passed[id])),
    };
    return { report, suspended };
}
