/** The routes for the history of a mark, and for decisions on flagged work. */
import * as v from "valibot";
import { decisionSchema } from "../hand-in/copy-flags";
import { lessonId, note, nothing, shortId, studentId, time } from "./fields";
import { sentScoreSchema } from "./lti";
import { overrideSchema, verdictSchema } from "./model";
import { route } from "./route";

const markChangeSchema = v.variant("kind", [
    /** null: it was removed. */
    v.object({ kind: v.literal("override"), step: shortId, override: v.nullable(v.omit(overrideSchema, ["at"])) }),
    /** null: it was withdrawn. */
    v.object({
        kind: v.literal("decision"),
        steps: v.array(shortId),
        decision: v.nullable(decisionSchema),
        note: v.string(),
    }),
    v.object({ kind: v.literal("verdict"), step: shortId, verdict: verdictSchema }),
    v.object({ kind: v.literal("verify-again") }),
    /** null: the mark was removed. */
    v.object({ kind: v.literal("marked"), step: shortId, points: v.nullable(v.number()) }),
    v.object({ kind: v.literal("adjustment"), points: v.number(), note: v.string() }),
    /** `pushedAt`: when the commit was pushed, which decides whether it is late. */
    v.object({ kind: v.literal("submission"), commit: v.string(), pushedAt: time }),
    /** `days`: all that are now spent on the project. `isReturn`: the release has given back those that were not needed. */
    v.object({ kind: v.literal("late-days"), days: v.number(), isReturn: v.optional(v.literal(true)) }),
    /** `points`: what the item earned then. */
    v.object({
        kind: v.picklist(["regrade-request", "regrade-answer"]),
        step: shortId,
        text: v.string(),
        points: v.number(),
    }),
    v.object({ kind: v.literal("release"), released: v.boolean() }),
    /** Of an exam's unverified passes. */
    v.object({ kind: v.literal("acceptance"), accepted: v.boolean() }),
    /** null: it was removed. */
    v.object({ kind: v.literal("extension"), due: v.nullable(time) }),
]);
export type MarkChange = v.InferOutput<typeof markChangeSchema>;

const markEventSchema = v.object({
    at: time,
    /** The name that the member of staff had then, or the student's who chose a submission. null for a replay, and for an override from before names were saved. */
    by: v.nullable(v.string()),
    change: markChangeSchema,
});
export type MarkEvent = v.InferOutput<typeof markEventSchema>;

const markHistorySchema = v.object({
    /** The student's own, with their section's and any extension. */
    due: v.nullable(time),
    /** By step id: the points of each pass after the cost of help, and before anything else. */
    reported: v.record(v.string(), v.number()),
    /** Oldest first. */
    events: v.array(markEventSchema),
    /** To an LMS, oldest first. */
    sent: v.array(sentScoreSchema),
});
export type MarkHistory = v.InferOutput<typeof markHistorySchema>;

export const markRoutes = {
    /** What a `Result` does not say about how its points came about. */
    "board/mark-history": route("staff", v.object({ student: studentId, lesson: lessonId }), markHistorySchema),

    /**
     * Accepts or refuses flagged steps; null withdraws the decision. `steps` defaults to those that are flagged now,
     * as in `stepsToDecide`. A step that is flagged later needs a decision of its own.
     */
    "board/decide-copy": route(
        "instructor",
        v.object({
            student: studentId,
            lesson: lessonId,
            steps: v.optional(v.array(shortId)),
            decision: v.nullable(decisionSchema),
            note: v.optional(note, ""),
        }),
        nothing,
    ),
};
