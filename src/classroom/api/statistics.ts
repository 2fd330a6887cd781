/** The routes for a lesson's statistics. They name no student. */
import * as v from "valibot";
import { count, lessonId, personName, shortId } from "./fields";
import { route } from "./route";

export const STATISTICS_RULES = {
    /** Students that a variant, and the other variants together, need before they are compared. */
    fewestStudents: 10,
    /** How much lower a variant's pass rate must be to count as harder. */
    gap: 0.15,
    /** The chance that a lesson whose variants are all alike has one reported as harder. */
    significance: 0.05,
    /** Students who must have typed a wrong answer before it is shown: a rare one could identify its author. */
    sharedAnswer: 2,
    /** Failed checks, and wrong answers, that are listed for a step. */
    listed: 5,
} as const;

/** In seconds, of the students for whom any was measured; null if there are none. */
const timesSchema = v.nullable(
    v.object({ students: count, lowerQuartile: v.number(), median: v.number(), upperQuartile: v.number() }),
);
export type Times = v.InferOutput<typeof timesSchema>;

/** Unless a comment says otherwise, each number counts students. */
const stepSchema = v.object({
    id: shortId,
    title: v.string(),
    reached: count,
    passed: count,
    /** Of those who passed. */
    time: timesSchema,
    usedHints: count,
    /** Hints that were opened, in all. */
    hints: count,
    sawSolution: count,
    /** The commonest first. `reason`: what `code` means. `presses`: of Check, in all. */
    failures: v.array(
        v.object({ describes: v.string(), code: v.string(), reason: v.string(), students: count, presses: count }),
    ),
    wrongAnswers: v.array(v.object({ question: v.string(), answer: v.string(), students: count })),
});
export type StepStatistics = v.InferOutput<typeof stepSchema>;

const variantSchema = v.object({
    variable: v.string(),
    /** Its place in the lesson's list, from 1. */
    number: count,
    began: count,
    finished: count,
    /** In the order of the steps. */
    passed: v.array(count),
    comparison: v.variant("kind", [
        v.object({ kind: v.picklist(["too-few", "not-harder"]) }),
        /** `step`: the title of the one with the clearest difference; null for finishing the lesson. Rates are 0 to 1. */
        v.object({ kind: v.literal("harder"), step: v.nullable(v.string()), rate: v.number(), othersRate: v.number() }),
    ]),
});
export type VariantStatistics = v.InferOutput<typeof variantSchema>;

const statisticsSchema = v.object({
    students: count,
    began: count,
    finished: count,
    /** The author's, in minutes; null if the course no longer has the lesson. */
    estimate: v.nullable(v.number()),
    /** Of those who finished. */
    time: timesSchema,
    steps: v.array(stepSchema),
    variants: v.array(variantSchema),
});
export type LessonStatistics = v.InferOutput<typeof statisticsSchema>;

/** They cover the students whom the caller may see, or those of them in `section`. */
const request = v.object({ lesson: lessonId, section: v.optional(personName) });

export const statisticsRoutes = {
    "board/statistics": route("staff", request, statisticsSchema),

    /** A download, with a row for each figure. */
    "board/statistics-csv": route("staff", request, "stream"),
};
