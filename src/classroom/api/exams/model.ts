/** What the server tells the pages about exams. Times are by the server's clock. */
import * as v from "valibot";
import { count, lessonId, personName, studentId, time } from "../fields";

export const EXAM_LIMITS = {
    /** Challenges in one exam. */
    lessons: 20,
    /** An exam's duration, and a student's extra time. */
    minutes: 7 * 24 * 60,
    /** An exam's challenges with their pictures and handouts. A whole class fetches them at the same moment. */
    bytes: 5 << 20,
    /** A longer outage is not added to running attempts: the server was probably stopped because the exam was over. */
    outageMinutes: 60,
} as const;

export const examId = v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/));

export const minutes = v.pipe(count, v.maxValue(EXAM_LIMITS.minutes));

/** What the instructor enters. */
export const examPlanSchema = v.object({
    id: examId,
    title: personName,
    lessons: v.pipe(v.array(lessonId), v.maxLength(EXAM_LIMITS.lessons)),
    opens: time,
    closes: time,
    minutes: v.pipe(minutes, v.minValue(1)),
});
export type ExamPlan = v.InferOutput<typeof examPlanSchema>;

export const examSchema = v.object({ ...examPlanSchema.entries, released: v.boolean() });
export type Exam = v.InferOutput<typeof examSchema>;

export const attemptSchema = v.object({
    startedAt: time,
    /** With extra time and outages. */
    deadline: time,
    /** When the student finished early. */
    finishedAt: v.nullable(time),
    /** When their work last arrived. */
    savedAt: v.nullable(time),
    /** Milliseconds that were added because the server was down. */
    outage: count,
});
export type Attempt = v.InferOutput<typeof attemptSchema>;

/** `closes` and `minutes` include the student's extra time. */
export const studentExamSchema = v.object({
    ...v.pick(examSchema, ["id", "title", "opens", "closes", "released"]).entries,
    minutes: count,
    extraMinutes: count,
    attempt: v.nullable(attemptSchema),
    /** Empty until the student starts. */
    lessons: v.array(v.object({ id: lessonId, title: v.string() })),
    /** The student has left the course since they started. Their clock keeps running. */
    hasLeft: v.exactOptional(v.literal(true)),
});
export type StudentExam = v.InferOutput<typeof studentExamSchema>;

export const boardExamSchema = v.object({
    ...examSchema.entries,
    /** Those who have started or have extra time. */
    students: v.array(v.object({ student: studentId, extraMinutes: count, attempt: v.nullable(attemptSchema) })),
});
export type BoardExam = v.InferOutput<typeof boardExamSchema>;

export const examResultSchema = v.object({
    title: v.string(),
    earned: v.number(),
    possible: v.number(),
    /** It awaits verification or the instructor's decision, and `earned` leaves the steps in question out. */
    isPending: v.boolean(),
    /** No replay has confirmed some of its passes. */
    isUnverified: v.boolean(),
    /** Of the instructor's overrides. `step` is a title. */
    notes: v.array(v.object({ step: v.string(), note: v.string() })),
});
export type ExamResult = v.InferOutput<typeof examResultSchema>;

export type ExamPhase = "upcoming" | "open" | "missed" | "running" | "ended";

/** The server and the countdown share this rule. */
export function phaseOf(
    exam: Pick<StudentExam, "opens" | "closes" | "released" | "attempt" | "hasLeft">,
    now: number,
): ExamPhase {
    const { opens, closes, released, attempt, hasLeft } = exam;
    if (hasLeft) return "ended";
    if (attempt) return !released && attempt.finishedAt === null && now < attempt.deadline ? "running" : "ended";
    if (released || now >= closes) return "missed";
    return now < opens ? "upcoming" : "open";
}
