/**
 * The routes below /class/. A class server's config.json has `"class": true`.
 *
 * `GET /class/about[?class=ID]` and `GET /class/health` are public.
 * Every route in the table is a POST with a JSON body, the class's id in `CLASS_HEADER`,
 * and, unless it is open to anyone, `Authorization: Bearer` with a student's token or a board's secret. There
 * are no cookies. A write is on disk before its response is sent, and a student's requests are all idempotent: after
 * an error that `isTemporary`, send the same request again.
 *
 * A browser opens six connections to a host, shared by all its tabs and the VM's disk. So students hold none open:
 * they send one request at a time and learn of changes from `presence`. A board holds one, for its feed.
 * WebSockets do not count towards the six; see live/protocol.ts.
 */
import * as v from "valibot";
import { projectRoutes } from "./projects";
import { recordingSchema } from "../hand-in/recording";
import {
    code,
    latePolicy,
    lessonId,
    note,
    nothing,
    personName,
    revision,
    shortId,
    studentId,
    time,
    token,
} from "./fields";
import { courseRoutes } from "./course-routes";
import { revisionsSchema } from "./feed";
import { LIMITS } from "./limits";
import { liveRoutes } from "./live/routes";
import { ltiRoutes } from "./lti";
import { markRoutes } from "./marks";
import { messageRoutes } from "./messages";
import { questionSchema, rosterChoiceSchema, studentViewSchema } from "./model";
import { practiceRoutes } from "./practice";
import { route } from "./route";
import { statisticsRoutes } from "./statistics";
import { teamRoutes } from "./teams";
import { termRoutes } from "./term-routes";
import {
    checkResultsSchema,
    entrySchema,
    fileChangeSchema,
    fileOutcomeSchema,
    lessonWorkSchema,
    loadedFilesSchema,
    progressSchema,
    savedProgressSchema,
    wantedPaths,
} from "./work";
import { examRoutes } from "./exams/routes";

/** Below the site. */
export const CLASS_PATH = "class/";
export const CLASS_HEADER = "drydock-class";

/** What the instructor should know about a download: a JSON array of sentences, percent-encoded. */
export const NOTES_HEADER = "drydock-notes";

const personalCode = v.object({ personalCode: v.string() });

const gradebookRequest = v.object({
    format: v.optional(v.picklist(["csv", "roster"]), "csv"),
    lessons: v.optional(v.pipe(v.array(lessonId), v.maxLength(LIMITS.lessons))),
    late: v.optional(latePolicy, "count"),
    /** For "roster": as `--column` and `--out-of` of `drydock grades`. */
    column: v.optional(v.string()),
    outOf: v.optional(v.pipe(v.number(), v.minValue(0.01), v.maxValue(1e6))),
});

export const coreRoutes = {
    /** Verifies the join code, and lists the roster entries that nobody has claimed. */
    roster: route("anyone", v.object({ joinCode: code }), v.object({ entries: v.array(rosterChoiceSchema) })),

    /**
     * Creates a student. The page makes `token` with `randomToken` and stores it first: a repeated request then returns
     * the same student and personal code. The server keeps only hashes of both, so it cannot show the code again.
     * The student keeps the browser's `seed` unless a classmate has it.
     */
    join: route(
        "anyone",
        v.object({
            joinCode: code,
            token,
            seed: v.optional(v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/))),
            as: v.union([v.object({ entry: shortId }), v.object({ name: personName })]),
            /** Refuses a typed name that a student has already, who is probably the same person. */
            uniqueName: v.optional(v.boolean()),
        }),
        v.object({ view: studentViewSchema, ...personalCode.entries }),
    ),

    /** Signs a browser in with a new `token`. The student's other browsers stay signed in. */
    resume: route("anyone", v.object({ personalCode: code, token }), v.object({ view: studentViewSchema })),

    /** Forgets this browser's token. The student's work stays on the server. */
    "sign-out": route("student", nothing, nothing),

    /**
     * Sent every `PRESENCE_SECONDS` and when the step changes. `seconds` is the time on the step so far. A hidden
     * page does not replace the place of a visible one.
     */
    presence: route(
        "student",
        v.object({
            place: v.nullable(
                v.object({
                    lesson: lessonId,
                    step: shortId,
                    seconds: v.pipe(v.number(), v.minValue(0), v.maxValue(1e8)),
                }),
            ),
            visible: v.boolean(),
            /** The student is using the page, and has not passed the step. The time until the next report then counts. */
            active: v.optional(v.boolean()),
        }),
        v.object({ view: studentViewSchema }),
    ),

    /** Progress in all lessons, and the ids of the lessons with any saved work. */
    overview: route(
        "student",
        nothing,
        v.object({ progress: v.array(savedProgressSchema), lessons: v.array(lessonId) }),
    ),

    load: route("student", v.object({ lesson: lessonId }), lessonWorkSchema),

    files: route("student", v.object({ lesson: lessonId, paths: wantedPaths }), loadedFilesSchema),

    /**
     * Saves any part of a lesson's work in one transaction; at most `LIMITS.saveBytes`.
     *
     * Progress whose `base` is the server's revision replaces it, so a reset reaches other computers (send
     * `noProgress` for a cleared lesson). With any other base the two are merged. The response has the outcome, which
     * the page adopts, with its revision as the next base. Grades come from a separate record that only grows.
     *
     * A transcript entry that the server has already is ignored. Failed Checks reach the board by these entries.
     */
    save: route(
        "student",
        v.object({
            lesson: lessonId,
            progress: v.optional(v.object({ progress: progressSchema, base: v.nullable(revision) })),
            files: v.optional(v.pipe(v.array(fileChangeSchema), v.maxLength(LIMITS.filesPerRequest)), []),
            transcript: v.optional(v.pipe(v.array(entrySchema), v.maxLength(LIMITS.entriesPerRequest)), []),
        }),
        v.object({
            /** null if the request had none. */
            progress: v.nullable(savedProgressSchema),
            /** In the request's order. */
            files: v.array(fileOutcomeSchema),
        }),
    ),

    /**
     * Saves the recording of a challenge in one VM, without which `drydock grades --verify` cannot regrade it. Sent,
     * through `fitRecording`, when a step has passed. It replaces the shorter recording that it continues.
     */
    recording: route("student", v.object({ lesson: lessonId, recording: recordingSchema }), nothing),

    /** Raises the hand, or lowers it with null. Raising it again changes the message and keeps the place in the queue. */
    hand: route(
        "student",
        v.object({
            hand: v.nullable(v.object({ lesson: v.nullable(lessonId), step: v.nullable(shortId), message: note })),
        }),
        v.object({ view: studentViewSchema }),
    ),

    /** "This check is wrong?", with the results that the student saw. The page makes `id` with `randomToken`. */
    report: route(
        "student",
        v.object({ id: token, lesson: lessonId, step: shortId, message: note, results: checkResultsSchema }),
        nothing,
    ),

    /** For a further gateway: whose sandbox this token opens. */
    sandboxOwner: route("student", nothing, v.object({ owner: v.string() })),

    /**
     * Lines of `FeedMessage`, until either side closes. The effects of the routes below arrive here. `revisions`: of the
     * results that the board still has from an earlier connection.
     */
    "board/feed": route("staff", v.object({ revisions: v.optional(revisionsSchema, []) }), "stream"),

    "board/predictions": route(
        "staff",
        v.object({ lesson: lessonId }),
        v.object({
            predictions: v.array(questionSchema),
            /** Those of the lesson, for removing names from answers; left out for an exam. */
            words: v.exactOptional(v.array(v.string())),
        }),
    ),

    "board/load": route(
        "staff",
        v.object({ student: studentId, lesson: lessonId }),
        v.object({
            ...lessonWorkSchema.entries,
            /** Those that the transcript has answers to, worded with this student's values; left out if there are none. */
            questions: v.exactOptional(v.array(questionSchema)),
        }),
    ),

    "board/files": route(
        "staff",
        v.object({ student: studentId, lesson: lessonId, paths: wantedPaths }),
        loadedFilesSchema,
    ),

    /** null removes the override. `points` is at most the step's. */
    "board/override": route(
        "instructor",
        v.object({
            student: studentId,
            lesson: lessonId,
            step: shortId,
            override: v.nullable(
                v.object({
                    passed: v.boolean(),
                    points: v.optional(v.nullable(v.pipe(v.number(), v.minValue(0))), null),
                    note: v.pipe(note, v.nonEmpty("must say why")),
                }),
            ),
        }),
        nothing,
    ),

    /** Assigns a lesson, or changes its due date. */
    "board/assign": route("instructor", v.object({ lesson: lessonId, due: v.nullable(time) }), nothing),

    "board/unassign": route("instructor", v.object({ lesson: lessonId }), nothing),

    "board/lower-hand": route("staff", v.object({ student: studentId }), nothing),

    "board/resolve-report": route("staff", v.object({ report: shortId, resolved: v.boolean() }), nothing),

    /** Makes a new personal code, and signs the student out everywhere. Their work stays. */
    "board/reset-code": route("instructor", v.object({ student: studentId }), personalCode),

    "board/rename": route("instructor", v.object({ student: studentId, name: personName }), nothing),

    /** Erases the student and their work from the database file. Their roster entry can be claimed again. */
    "board/delete-student": route("instructor", v.object({ student: studentId }), nothing),

    /** Ends the student's sandbox. Their page starts a fresh one, with their files. */
    "board/restart-sandbox": route("staff", v.object({ student: studentId }), nothing),

    /** Opens or closes the class to new students. `newCode` also replaces the join code. */
    "board/joining": route(
        "instructor",
        v.object({ open: v.boolean(), newCode: v.optional(v.boolean(), false) }),
        nothing,
    ),

    /**
     * A download. "csv": a row per student and a column per lesson. "roster": the LMS export that was given as the
     * roster, filled in. `lessons` defaults to the assigned ones, or without any to those that someone has begun.
     * `late` says which passes earn nothing: none, the "late" ones, or the "reported-on-time" ones too.
     */
    "board/gradebook": route("instructor", gradebookRequest, "stream"),

    /** The same file in base64, with all of its notes. A download's header has room for only the first few. */
    "board/gradebook-file": route(
        "instructor",
        gradebookRequest,
        v.object({ name: v.string(), content: v.string(), notes: v.array(v.string()) }),
    ),

    /** The roster's columns that can take points. */
    "board/roster-columns": route(
        "instructor",
        nothing,
        v.object({
            /** How the roster was understood; sentences. */
            layout: v.array(v.string()),
            columns: v.array(v.object({ heading: v.string(), outOf: v.nullable(v.number()) })),
            /** The heading of the one column that the LMS imports; null if columns can be added. */
            only: v.nullable(v.string()),
        }),
    ),

    /**
     * A download: a zip of hand-in files for `drydock grades --verify`, of one student or of all. One more file in it
     * holds `late` and the rest of the server's evidence, if there is any: due dates, verdicts, overrides and flags.
     * One student's zip of all lessons also has their practice history.
     */
    "board/hand-ins": route(
        "instructor",
        v.object({
            student: v.optional(studentId),
            late: v.optional(latePolicy),
            lessons: v.optional(v.pipe(v.array(lessonId), v.maxLength(LIMITS.lessons))),
        }),
        "stream",
    ),
};

export const routes = {
    ...coreRoutes,
    ...ltiRoutes,
    ...termRoutes,
    ...markRoutes,
    ...courseRoutes,
    ...examRoutes,
    ...messageRoutes,
    ...liveRoutes,
    ...statisticsRoutes,
    ...practiceRoutes,
    ...projectRoutes,
    ...teamRoutes,
};

type Routes = typeof routes;
export type RouteName = keyof Routes;
export type StreamRoute = { [R in RouteName]: Routes[R]["response"] extends "stream" ? R : never }[RouteName];
export type JsonRoute = Exclude<RouteName, StreamRoute>;
export type AccessOf<R extends RouteName> = Routes[R]["access"];

/** As a page sends it. */
export type RequestOf<R extends RouteName> = v.InferInput<Routes[R]["request"]>;
/** As the server's handler gets it. */
export type ParsedRequest<R extends RouteName> = v.InferOutput<Routes[R]["request"]>;
export type ResponseOf<R extends RouteName> = Routes[R]["response"] extends infer S extends v.GenericSchema
    ? v.InferOutput<S>
    : never;
