/** What the server tells the pages about a class. Times are by the server's clock unless a comment says otherwise. */
import * as v from "valibot";
import { itemResultSchema } from "../../course/project/results";
import { flagSchema } from "../hand-in/copy-flags";
import { studentExamSchema } from "./exams/model";
import { count, lessonId, shortId, studentId, time } from "./fields";
import { STUCK_AFTER } from "./limits";
import { checkResultsSchema } from "./work";

/** Increased when a page of an older release could no longer use the server. */
export const PROTOCOL = 1;

/** Public. */
export const aboutSchema = v.object({
    protocol: v.number(),
    /** Random, and the same for the life of the data folder: another id at the same address is another class. */
    id: v.string(),
    title: v.string(),
    /** Who may join: anyone with a name, only those on the roster, or nobody. Resuming always works. */
    joining: v.picklist(["name", "roster", "closed"]),
    /** Ids of the courses that were published from its board; left out if there are none. */
    courses: v.optional(v.array(v.string())),
});
export type About = v.InferOutput<typeof aboutSchema>;

export const assignmentSchema = v.object({ lesson: lessonId, due: v.nullable(time) });
export type Assignment = v.InferOutput<typeof assignmentSchema>;

/** The instructor's decision on a step. It replaces the student's result in every score, until it is removed. */
export const overrideSchema = v.object({
    passed: v.boolean(),
    /** null: the step's points less the cost of help if `passed`, otherwise 0. */
    points: v.nullable(v.number()),
    /** The student sees it. */
    note: v.string(),
    at: time,
});
export type Override = v.InferOutput<typeof overrideSchema>;

/** `at`: when its push began. */
export const submissionSchema = v.object({ commit: v.string(), at: time, daysLate: count });

/** "teams": staff have yet to confirm the roster's. "confirmation": nobody has confirmed the student as a member. */
const waitingSchema = v.picklist(["teams", "confirmation"]);
export type Waiting = v.InferOutput<typeof waitingSchema>;

export const projectStatusSchema = v.object({
    lesson: lessonId,
    /** The team's. */
    due: v.nullable(time),
    submission: v.nullable(submissionSchema),
    /** `main` has a later push, which does not count. */
    hasLaterPush: v.boolean(),
    /** Its results have been released, so only staff can change the submission. */
    isLocked: v.boolean(),
    /** Why the student has no repository yet. */
    waitsFor: v.nullable(waitingSchema),
    /** Those who have claimed a teammate's name, and whom the student can confirm. */
    unconfirmed: v.array(v.object({ student: studentId, name: v.string() })),
});
export type ProjectStatus = v.InferOutput<typeof projectStatusSchema>;

/** What a student's page shows of the class. */
export const studentViewSchema = v.object({
    about: aboutSchema,
    student: studentId,
    name: v.string(),
    /** Replaces the browser's own seed while the student is signed in. */
    seed: v.string(),
    assignments: v.array(assignmentSchema),
    overrides: v.array(v.object({ lesson: lessonId, step: shortId, ...overrideSchema.entries })),
    /** Those that are assigned or begun; left out if there are none. */
    projects: v.exactOptional(v.array(projectStatusSchema)),
    /** The lessons whose feedback is there; left out if there are none. */
    feedback: v.exactOptional(v.array(lessonId)),
    /** Left out if the class has none. */
    exams: v.exactOptional(v.array(studentExamSchema)),
    /** Place in the queue of raised hands, from 1; null if the hand is down. */
    hand: v.nullable(count),
    /** The message of the raised hand; left out if it is empty. */
    question: v.exactOptional(v.string()),
    /** Who has claimed the raised hand. */
    helper: v.exactOptional(v.string()),
    /** Left out without messages and announcements. `revision` changes when there is a reason to load them again. */
    inbox: v.exactOptional(v.object({ revision: v.string(), unread: count })),
    now: time,
});
export type StudentView = v.InferOutput<typeof studentViewSchema>;

export const rosterChoiceSchema = v.object({
    entry: v.string(),
    name: v.string(),
    /** Only where two entries have the same name: the end of an identifier that tells them apart. */
    detail: v.exactOptional(v.string()),
});
export type RosterChoice = v.InferOutput<typeof rosterChoiceSchema>;

/** From the instructor's copy, in the course's order. */
export const boardLessonSchema = v.object({
    id: lessonId,
    title: v.string(),
    course: v.string(),
    part: v.string(),
    version: count,
    challenge: v.boolean(),
    project: v.optional(v.literal(true)),
    steps: v.array(
        v.object({
            id: shortId,
            title: v.string(),
            points: v.number(),
            manual: v.optional(v.literal(true)),
            /** The ids of the questions whose answers staff mark. */
            written: v.optional(v.array(shortId)),
        }),
    ),
});
export type BoardLesson = v.InferOutput<typeof boardLessonSchema>;

/** Without choices, the student types the answer. */
export const questionSchema = v.object({
    step: shortId,
    id: shortId,
    ask: v.string(),
    choices: v.array(v.string()),
    named: v.optional(v.array(v.object({ id: v.string(), text: v.string(), formerly: v.array(v.string()) }))),
    several: v.optional(v.boolean()),
});
export type BoardQuestion = v.InferOutput<typeof questionSchema>;

/** A question that is asked before the command that settles it. */
export type Prediction = BoardQuestion;

export const presenceSchema = v.object({
    /** A page of the student was heard from within `OFFLINE_SECONDS`. */
    online: v.boolean(),
    /** null: on no lesson's page. It stays when the student goes offline. */
    place: v.nullable(v.object({ lesson: lessonId, step: shortId, since: time })),
});
export type Presence = v.InferOutput<typeof presenceSchema>;

/** The queue is in the order of `at`. */
export const handSchema = v.object({
    at: time,
    lesson: v.nullable(lessonId),
    step: v.nullable(shortId),
    message: v.string(),
    /** Who is answering it. `staff` is null for the operator. */
    claim: v.exactOptional(v.object({ staff: v.nullable(count), name: v.string() })),
});
export type Hand = v.InferOutput<typeof handSchema>;

export const boardStudentSchema = v.object({
    id: studentId,
    /** Not unique. */
    name: v.string(),
    /** The roster entry that the student claimed. */
    entry: v.nullable(v.string()),
    joinedAt: time,
    presence: presenceSchema,
    hand: v.nullable(handSchema),
    /** The id of the conversation's latest message, and how many of the student's are unread. Left out without any. */
    messages: v.exactOptional(v.object({ latest: count, unread: count })),
    section: v.exactOptional(v.string()),
    /** Its name. */
    team: v.exactOptional(v.string()),
    teamId: v.exactOptional(count),
    /** They reach none of their team's work until staff or a teammate confirm them. */
    unconfirmed: v.exactOptional(v.literal(true)),
    extensions: v.exactOptional(v.array(v.object({ lesson: lessonId, due: time }))),
});
export type BoardStudent = v.InferOutput<typeof boardStudentSchema>;

/** The first failing check of a pressed Check. Group a class's failures by step and `code`. */
export const failureSchema = v.object({
    code: v.string(),
    describes: v.string(),
    message: v.string(),
    /** By the student's clock. */
    at: time,
});
export type Failure = v.InferOutput<typeof failureSchema>;

/**
 * "reported-on-time": the pass arrived after the due date, just after an outage of the server that began before
 * it, and the student's clock puts it before too.
 */
export const latenessSchema = v.picklist(["on-time", "reported-on-time", "late"]);
export type Lateness = v.InferOutput<typeof latenessSchema>;

export const verdictSchema = v.object({
    status: v.picklist(["verified", "failed", "not-verified"]),
    why: v.exactOptional(v.string()),
});

export const stepResultSchema = v.object({
    /**
     * The first pass that the server received; a reset does not remove it. `at` is by the student's clock. If a replay
     * verified only later work, these are that work's, and `first` has the times of the first pass.
     */
    pass: v.exactOptional(
        v.object({
            at: time,
            receivedAt: time,
            lateness: latenessSchema,
            first: v.exactOptional(v.object({ at: time, receivedAt: time })),
        }),
    ),
    /** After the cost of help and the override. */
    earned: v.number(),
    help: v.object({ hints: count, solutionsShown: count, solutionsApplied: count, wrongGuesses: count }),
    /** Counted by the server from the transcript, which records only pressed Checks. Wrong predictions do not count. */
    failedChecks: count,
    lastFailure: v.exactOptional(failureSchema),
    override: v.exactOptional(overrideSchema),
    /** From the server's replay of a challenge. A pass that "failed" earns nothing. */
    verdict: v.exactOptional(verdictSchema),
    /** Of a challenge's pass that no replay has confirmed. An exam's is "held", and earns nothing, until it is "accepted". */
    unverified: v.exactOptional(v.picklist(["held", "accepted", "counted"])),
    /** Of a flagged pass. Only "accepted" earns points, unless the step is overridden. */
    copy: v.exactOptional(v.picklist(["held", "accepted", "refused", "other-variant"])),
    /** It earns nothing until staff have marked it. */
    unmarked: v.exactOptional(v.literal(true)),
    /** Staff gave its points. */
    isMarked: v.exactOptional(v.literal(true)),
    /** With those points, it does not count as passed. */
    isMarkedDown: v.exactOptional(v.literal(true)),
    /** An open regrade request that this student made. */
    disputed: v.exactOptional(v.object({ at: time, request: v.string() })),
    /** Of a project's item, once the tests have run. */
    test: v.exactOptional(v.pick(itemResultSchema, ["status", "title"])),
});
export type StepResult = v.InferOutput<typeof stepResultSchema>;

/** One student in one of the board's lessons, in the instructor's version of it. */
export const resultSchema = v.object({
    student: studentId,
    lesson: lessonId,
    earned: v.number(),
    possible: v.number(),
    /** The worst of its passes. */
    lateness: latenessSchema,
    /** By step id. Steps in which nothing has happened are left out. */
    steps: v.record(v.string(), stepResultSchema),
    /** The student's first answers, by question id. */
    predictions: v.record(v.string(), v.string()),
    /** Signs of copying; left out if there are none. Classmates are numbers, since an assistant may not see them all. */
    flags: v.exactOptional(v.array(flagSchema(studentId))),
    /** The mark is in no gradebook while a step's `copy` or `unverified` is held, or it is `unmarked`. `earned` leaves those steps out. */
    held: v.exactOptional(v.literal(true)),
});
export type Result = v.InferOutput<typeof resultSchema>;

/** "This check is wrong?" */
export const reportSchema = v.object({
    id: v.string(),
    student: studentId,
    lesson: lessonId,
    step: shortId,
    message: v.string(),
    results: checkResultsSchema,
    at: time,
    resolved: v.boolean(),
});
export type Report = v.InferOutput<typeof reportSchema>;

/** A null student is not in this class: they were deleted, or another class shares the sandboxes. */
export const boardSandboxesSchema = v.object({
    /** `name`: of the container or Pod. */
    claimed: v.array(v.object({ student: v.nullable(studentId), name: v.string(), since: time })),
    /** First to last. A further gateway has a queue of its own, which is not listed. */
    waiting: v.array(v.nullable(studentId)),
    /** In the pool. */
    ready: count,
    max: count,
    /** Why sandboxes do not start. */
    problem: v.nullable(v.string()),
});
export type BoardSandboxes = v.InferOutput<typeof boardSandboxesSchema>;

export const staffSchema = v.object({
    name: v.string(),
    role: v.picklist(["instructor", "assistant"]),
    /** The only ones that an assistant sees; empty for the whole class. */
    sections: v.array(v.string()),
});
export type StaffMember = v.InferOutput<typeof staffSchema>;

export const verifyingSchema = v.object({
    /** This class's part of the server's queue, first to last. */
    queue: v.array(v.object({ student: studentId, lesson: lessonId, running: v.boolean() })),
    /** Estimated, until the last of these is done; null before the server's first replay. */
    minutes: v.nullable(count),
    /** Why a replay of this class could not run. It will be tried again. */
    problem: v.nullable(v.string()),
});
export type Verifying = v.InferOutput<typeof verifyingSchema>;

export const settingsSchema = v.object({
    about: aboutSchema,
    /** Formatted. */
    joinCode: v.string(),
    /** Where students reach the server, the likeliest first. Each ends in a slash. */
    addresses: v.array(v.string()),
    assignments: v.array(assignmentSchema),
    /** All entries, claimed or not; empty without a roster. */
    roster: v.array(rosterChoiceSchema),
    /** Why the server cannot save at present, such as a full disk. */
    problem: v.nullable(v.string()),
    /** Only if the server offers them. */
    sandboxes: v.exactOptional(boardSandboxesSchema),
    /** Only for a course of an LMS, which signs its students in. */
    lms: v.exactOptional(v.object({ failedGrades: count })),
    /** Only if the server replays challenges. */
    verifying: v.exactOptional(verifyingSchema),
    sectionDues: v.exactOptional(v.array(v.object({ section: v.string(), lesson: lessonId, due: time }))),
    /** Lessons and parts in use that the course has changed, and that are still marked as before; left out if none. */
    courseChanges: v.exactOptional(count),
    /** Students whose group on the roster waits for an instructor; left out if none. */
    undecidedTeams: v.exactOptional(count),
    /** Whose board this is, unless the operator's. */
    viewer: v.exactOptional(staffSchema),
    viewerId: v.exactOptional(count),
});
export type Settings = v.InferOutput<typeof settingsSchema>;

export const hasPassed = (step: StepResult | undefined): boolean => step?.override?.passed ?? step?.pass !== undefined;

/** `isHere`: the student is online and at this step. */
export function stepStatus(step: StepResult | undefined, isHere: boolean): "passed" | "stuck" | "working" | "open" {
    if (hasPassed(step)) return "passed";
    if (step && step.failedChecks >= STUCK_AFTER) return "stuck";
    return isHere ? "working" : "open";
}
