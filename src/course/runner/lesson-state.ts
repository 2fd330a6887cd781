/** What the page shows of a lesson, derived from its progress and the records of its steps. */
import type { Lesson, Step } from "../format/lesson";
import type { StoredProgress } from "../../shared/storage/stores";
import type { StepRecord } from "./attempt";
import { earlierResults } from "./earlier-results";
import type { LessonState } from "./runner";
import { pricesOf, scoreOf } from "./scoring/score";

type Records = ReadonlyMap<string, StepRecord>;

export interface StateSources {
    lesson: Lesson;
    progress: StoredProgress;
    records: Records;
    /** The step that the student has opened, if any. */
    chosen: string | undefined;
    explanations: LessonState["explanations"];
    lost: (step: Step) => LessonState["lost"];
}

/** Ids of the steps that it needs and that have not passed. */
export const waitsFor = (step: Step, records: Records): string[] =>
    step.needs.filter(need => records.get(need)?.passedAt === undefined);

export function lessonState({ lesson, progress, records, chosen, explanations, lost }: StateSources): LessonState {
    const all = [...records.values()];
    // nothing in the page can pass these items of a project
    const isTested = ({ step }: StepRecord): boolean => !lesson.project || !(step.manual ?? step.hiddenItem);
    const open = all.filter(record => record.passedAt === undefined && isTested(record));
    const current = chosen === undefined ? (open[0] ?? all.at(-1)) : records.get(chosen);
    const score = scoreOf(lesson, progress);
    return {
        lesson,
        current: current?.step.id ?? "",
        steps: Object.fromEntries(all.map(record => [record.step.id, record.state(waitsFor(record.step, records))])),
        hintsShown: progress.hintsShown,
        solutionShown: lesson.challenge ? {} : progress.solutionShown,
        answers: progress.answers,
        predictions: progress.predictions ?? {},
        explanations,
        scenesSet: progress.scenes ?? {},
        points: { earned: score.earned, possible: score.possible },
        score,
        prices: pricesOf(lesson, progress),
        earlier: earlierResults(progress),
        finished: all.length > 0 && open.length === 0,
        lost: current && current.passedAt === undefined ? lost(current.step) : [],
    };
}
