/** The routes for projects, and for marking by hand. git has its own; see server/projects/git-endpoint.ts. */
import * as v from "valibot";
import { itemResultSchema } from "../../course/project/results";
import { feedbackSchema, regradeSchema } from "./feedback";
import { count, lessonId, note, nothing, revision, shortId, studentId, time } from "./fields";
import { LIMITS } from "./limits";
import { projectStatusSchema, submissionSchema } from "./model";
import { route } from "./route";

const points = v.pipe(v.number(), v.minValue(0, "must be 0 or more"), v.maxValue(1e6));
const text = v.pipe(note, v.nonEmpty("must not be empty"));
const path = v.pipe(v.string(), v.maxLength(400));
const work = v.object({ student: studentId, lesson: lessonId });

const commit = v.pipe(v.string(), v.maxLength(64));

/** Percent of the earned points that lateness costs. */
const cost = v.number();

const days = v.pipe(count, v.maxValue(LIMITS.days, `must be at most ${LIMITS.days}`));

const lateDaysSchema = v.object({
    /** On this project. Its due date includes them. */
    spent: count,
    /** Of the student's own budget. */
    left: count,
    /** The highest value that `spent` can have, by the project's limit and every member's budget. */
    most: count,
});
export type LateDays = v.InferOutput<typeof lateDaysSchema>;

const ownWorkSchema = v.object({
    /** null unless the lesson is a project. */
    repository: v.nullable(
        v.object({
            ...v.omit(projectStatusSchema, ["lesson"]).entries,
            team: v.nullable(v.string()),
            members: v.array(v.string()),
            latePercent: v.number(),
            /** null if none can be spent on it, and none are. */
            lateDays: v.nullable(lateDaysSchema),
            /** Who chose the submission, by their push or otherwise. */
            chosenBy: v.nullable(v.string()),
            /** Of the submission. */
            cost,
            /** The last push to `main`, if the team may still `submit` it. */
            offer: v.nullable(v.object({ ...submissionSchema.entries, cost })),
            /** What would become of a push now. "later-day": it adds a late day, so it counts only after a `submit`. */
            nextPush: v.object({ outcome: v.picklist(["submitted", "later-day", "locked"]), daysLate: count, cost }),
        }),
    ),
    /** null until it is released. */
    feedback: v.nullable(feedbackSchema),
    /** Until when which items of the feedback can be disputed; null if none can. */
    disputable: v.nullable(v.object({ until: time, items: v.array(shortId) })),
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

const adjustmentSchema = v.object({ points: v.pipe(v.number(), v.minValue(-1e6), v.maxValue(1e6)), note: text });

/** One submission's part in one item. */
const markingRowSchema = v.object({
    /** Those whom the caller may see. */
    students: v.array(studentId),
    team: v.nullable(v.string()),
    /** Of a project. */
    submission: v.nullable(submissionSchema),
    /** `main` has a later push, which does not count. */
    hasLaterPush: v.boolean(),
    /** The team's. Its mark cannot be released before. */
    due: v.nullable(time),
    /** Identifies the commit or the answers that a mark is for. */
    revision,
    answers: v.array(v.object({ ask: v.string(), text: v.string() })),
    result: v.optional(itemResultSchema),
    /** `isOutdated`: it does not count, because it was given for other work, or `outOf` other points. */
    mark: v.nullable(
        v.object({
            ...handMarkSchema.entries,
            by: v.string(),
            version: count,
            isOutdated: v.boolean(),
            outOf: v.optional(v.number()),
        }),
    ),
    /** null: it is still to be marked. */
    points: v.nullable(v.number()),
    isReleased: v.boolean(),
    /** `points`: what the item earned when it was disputed. */
    regrade: v.nullable(v.object({ ...regradeSchema.entries, at: time, points: v.number() })),
    adjustments: v.array(v.object({ student: studentId, ...adjustmentSchema.entries })),
});
export type MarkingRow = v.InferOutput<typeof markingRowSchema>;

const projectSettingsSchema = v.object({
    /** For each day. */
    latePercent: v.pipe(points, v.maxValue(100, "must be at most 100")),
    /** Teams do not apply. */
    isIndividual: v.boolean(),
    /** Each student's, for all projects of the class together. */
    lateDayBudget: days,
    /** That can be spent on this project; null: the whole budget. */
    mostLateDays: v.nullable(days),
    /** For which a released item can be disputed. */
    regradeDays: days,
});
export type ProjectSettings = v.InferOutput<typeof projectSettingsSchema>;

const settings = projectSettingsSchema.entries;

const markingSchema = v.object({
    rows: v.array(markingRowSchema),
    comments: v.array(reusableSchema),
    settings: projectSettingsSchema,
});
export type Marking = v.InferOutput<typeof markingSchema>;

export const commitSchema = v.object({ commit: v.string(), author: v.string(), subject: v.string() });

const submittedSchema = v.object({
    files: v.array(v.object({ path: v.string(), size: count })),
    /** Why there are no files, or what was left out; sentences. */
    notes: v.array(v.string()),
    /** Oldest first, each with the commits that were new. `student` is null if they were deleted, or the caller may not see them. */
    pushes: v.array(
        v.object({
            student: v.nullable(studentId),
            at: time,
            /** The new commit of `main`, which staff can choose as the submission; null if the push left `main` alone. */
            head: v.nullable(v.string()),
            /** As the submission. */
            daysLate: count,
            cost,
            commits: v.array(commitSchema),
        }),
    ),
});
export type Submitted = v.InferOutput<typeof submittedSchema>;

export const projectRoutes = {
    "own-work": route("student", v.object({ lesson: lessonId }), ownWorkSchema),

    /** Replaces the team's submission with a later push. Refused unless `cost` is what that costs, so the student has seen it. */
    submit: route("student", v.object({ lesson: lessonId, commit, cost }), nothing),

    /** Sets how many the team spends on the project, which every member pays. Fewer than before gives the rest back. */
    "spend-late-days": route("student", v.object({ lesson: lessonId, days }), nothing),

    /** Once for each item and team. */
    "request-regrade": route("student", v.object({ lesson: lessonId, step: shortId, request: text }), nothing),

    /** Replaces an earlier answer. The points are changed with `board/mark-item`. */
    "board/answer-regrade": route("staff", v.object({ ...work.entries, step: shortId, answer: text }), nothing),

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

    /** The `head` of any of the team's pushes, also after a release. It is as late as that push was. */
    "board/choose-submission": route("instructor", v.object({ ...work.entries, commit }), nothing),

    /** Those that are left out stay. Released marks keep the late percentage that they had. */
    "board/project-settings": route(
        "instructor",
        v.object({
            lesson: lessonId,
            latePercent: v.exactOptional(settings.latePercent),
            isIndividual: v.exactOptional(settings.isIndividual),
            lateDayBudget: v.exactOptional(settings.lateDayBudget),
            mostLateDays: v.exactOptional(settings.mostLateDays),
            regradeDays: v.exactOptional(settings.regradeDays),
        }),
        nothing,
    ),

    /** null removes it. */
    "board/adjust-member": route(
        "instructor",
        v.object({ ...work.entries, adjustment: v.nullable(adjustmentSchema) }),
        nothing,
    ),

    /**
     * Releases the marks of these students' teams, or of all, except those that are held or not yet due. False withdraws
     * them. `waiting`: how many of the students are left, and `notDue` how many of those for their due date.
     */
    "board/release": route(
        "instructor",
        v.object({
            lesson: lessonId,
            released: v.boolean(),
            students: v.optional(v.pipe(v.array(studentId), v.maxLength(LIMITS.students))),
        }),
        v.object({ released: count, waiting: count, notDue: count }),
    ),
};
