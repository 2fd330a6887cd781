/** The routes for projects, teams, and marking by hand. git has its own; see server/projects/git-endpoint.ts. */
import * as v from "valibot";
import { itemResultSchema } from "../../course/project/results";
import { feedbackSchema } from "./feedback";
import { count, lessonId, note, nothing, personName, revision, shortId, studentId, time } from "./fields";
import { LIMITS } from "./limits";
import { route } from "./route";

const points = v.pipe(v.number(), v.minValue(0, "must be 0 or more"), v.maxValue(1e6));
const text = v.pipe(note, v.nonEmpty("must not be empty"));
const path = v.pipe(v.string(), v.maxLength(400));
const work = v.object({ student: studentId, lesson: lessonId });

const submissionSchema = v.object({ commit: v.string(), at: time, daysLate: count });

const ownWorkSchema = v.object({
    /** null unless the lesson is a project. */
    repository: v.nullable(
        v.object({
            team: v.nullable(v.string()),
            members: v.array(v.string()),
            due: v.nullable(time),
            latePercent: v.number(),
            submission: v.nullable(submissionSchema),
            /** `main` has a later push, which does not count. */
            hasLaterPush: v.boolean(),
        }),
    ),
    /** null until it is released. */
    feedback: v.nullable(feedbackSchema),
});
export type OwnWork = v.InferOutput<typeof ownWorkSchema>;

const handMarkSchema = v.object({
    /** null: the item's points less the deductions. */
    points: v.nullable(points),
    /** Ids of reusable comments. */
    reused: v.pipe(v.array(count), v.maxLength(LIMITS.comments)),
    comments: v.pipe(
        v.array(v.object({ text, at: v.optional(v.object({ path, line: count })) })),
        v.maxLength(LIMITS.commentsPerMark, `must be at most ${LIMITS.commentsPerMark}`),
    ),
});
export type HandMark = v.InferOutput<typeof handMarkSchema>;

const reusableSchema = v.object({ id: count, text: v.string(), deduction: v.number() });
export type ReusableComment = v.InferOutput<typeof reusableSchema>;

/** One submission's part in one item. */
const markingRowSchema = v.object({
    /** Those whom the caller may see. */
    students: v.array(studentId),
    team: v.nullable(v.string()),
    /** Of a project. */
    submission: v.nullable(submissionSchema),
    /** Identifies the commit or the answers that a mark is for. */
    revision,
    answers: v.array(v.object({ ask: v.string(), text: v.string() })),
    result: v.optional(itemResultSchema),
    /** `isOutdated`: it was given for earlier work, and does not count. */
    mark: v.nullable(v.object({ ...handMarkSchema.entries, by: v.string(), version: count, isOutdated: v.boolean() })),
    /** null: it is still to be marked. */
    points: v.nullable(v.number()),
    isReleased: v.boolean(),
});
export type MarkingRow = v.InferOutput<typeof markingRowSchema>;

const projectSettingsSchema = v.object({
    /** For each day. */
    latePercent: v.pipe(points, v.maxValue(100, "must be at most 100")),
    /** Teams do not apply. */
    isIndividual: v.boolean(),
});
export type ProjectSettings = v.InferOutput<typeof projectSettingsSchema>;

const markingSchema = v.object({
    rows: v.array(markingRowSchema),
    comments: v.array(reusableSchema),
    settings: projectSettingsSchema,
});
export type Marking = v.InferOutput<typeof markingSchema>;

export const commitSchema = v.object({ commit: v.string(), author: v.string(), subject: v.string() });

const adjustmentSchema = v.object({ points: v.pipe(v.number(), v.minValue(-1e6), v.maxValue(1e6)), note: text });

const submittedSchema = v.object({
    files: v.array(v.object({ path: v.string(), size: count })),
    /** Why there are no files, or what was left out; sentences. */
    notes: v.array(v.string()),
    /** Oldest first, each with the commits that were new. `student` is null if they were deleted, or the caller may not see them. */
    pushes: v.array(v.object({ student: v.nullable(studentId), at: time, commits: v.array(commitSchema) })),
    adjustments: v.array(v.object({ student: studentId, ...adjustmentSchema.entries })),
});
export type Submitted = v.InferOutput<typeof submittedSchema>;

export const projectRoutes = {
    "own-work": route("student", v.object({ lesson: lessonId }), ownWorkSchema),

    /** Replaces the student's earlier one. It opens only their repositories, and the server keeps only its hash. */
    "git-password": route("student", nothing, v.object({ password: v.string() })),

    "board/marking": route("staff", v.object({ lesson: lessonId, step: shortId }), markingSchema),

    /** A project's submission, or the workspace of another lesson. */
    "board/submitted": route("staff", work, submittedSchema),

    /** In base64. */
    "board/submitted-file": route("staff", v.object({ ...work.entries, path }), v.object({ content: v.string() })),

    /**
     * For the student's whole team; null removes the mark. Refused if the work is no longer at `revision`, or the
     * mark at `version`, which is 0 for none.
     */
    "board/mark-item": route(
        "staff",
        v.object({ ...work.entries, step: shortId, revision, version: count, mark: v.nullable(handMarkSchema) }),
        nothing,
    ),

    "board/add-comment": route(
        "staff",
        v.object({ lesson: lessonId, step: shortId, text, deduction: points }),
        v.object({ id: count }),
    ),

    /** It changes every mark that uses the comment. null removes it. */
    "board/change-comment": route(
        "instructor",
        v.object({ id: count, comment: v.nullable(v.object({ text, deduction: points })) }),
        nothing,
    ),

    "board/project-settings": route(
        "instructor",
        v.object({ lesson: lessonId, ...projectSettingsSchema.entries }),
        nothing,
    ),

    /** null removes it. */
    "board/adjust-member": route(
        "instructor",
        v.object({ ...work.entries, adjustment: v.nullable(adjustmentSchema) }),
        nothing,
    ),

    /** Releases each mark that is not held, unless an extension is running. `waiting`: how many students are left. False withdraws all. */
    "board/release": route(
        "instructor",
        v.object({ lesson: lessonId, released: v.boolean() }),
        v.object({ released: count, waiting: count }),
    ),

    /** null takes them out of their team. Projects that are due or released keep their teams, unless it is `retroactive`. */
    "board/team": route(
        "instructor",
        v.object({
            students: v.pipe(v.array(studentId), v.maxLength(LIMITS.students)),
            team: v.nullable(personName),
            retroactive: v.optional(v.boolean(), false),
        }),
        nothing,
    ),
};
