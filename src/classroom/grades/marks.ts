/** A hand-in's evidence for one lesson, and its mark in the words of the report. */
import type { Comment } from "../api/feedback";
import type { RubricRun } from "../../course/project/results";
import { submittedEvidence } from "./marking/assessment";
import { isExamLesson } from "../../course/format/lesson-address";
import { readProgress } from "../../course/runner/progress/progress";
import type { HelpUsed } from "../../course/runner/scoring/help";
import type { Outline } from "../outline/outline";
import type { Adjustment, Adjustments } from "./adjustments";
import { isDropped, type Arrivals, type LatePolicy } from "./marking/lateness";
import {
    countedIn,
    isHeld,
    markLesson,
    passKeysIn,
    reviewLabel,
    type CopyState,
    type Evidence,
    type ReviewLabel,
    type StepMark,
    type UnverifiedState,
} from "./marking/mark";
import { shownVerdict } from "./marking/verdicts";
import { tidy } from "./roster/names";
import type { Submission } from "./submissions/submissions";

/** Its id has its course in front, unless that is Drydock's own: "@my-course/images/flask". */
export type GradedLesson = Outline;

export interface Mark {
    lesson: GradedLesson;
    submission: Submission;
    /** The lesson's id in the hand-in. */
    handedAs: string;
    evidence: Evidence<string>;
    /** From a board's export. */
    arrivals: Arrivals | undefined;
    late: LatePolicy;
    /** Of a project's tests. */
    run?: RubricRun;
    /** Staff's, by step id. */
    comments?: Record<string, Comment[]>;
}

export type Label =
    | "tested"
    | "self-reported"
    | "verified"
    | "failed verification"
    | "self-reported, could not be verified"
    | ReviewLabel;

export interface StepPoints extends Adjustment {
    id: string;
    title: string;
    possible: number;
    /** Milliseconds since 1970, by the student's clock; undefined if they do not report it as passed. */
    passedAt: number | undefined;
    reported: number;
    points: number;
    help: HelpUsed;
    verdict: ReturnType<typeof shownVerdict> | undefined;
    unverified: UnverifiedState | undefined;
    copy: CopyState | undefined;
    marked?: number;
    unmarked?: true;
}

export interface MarkPoints {
    /** Without the steps that are held. */
    points: number;
    /** Before verification, lateness and overrides. */
    reported: number;
    possible: number;
    label: Label;
    /** It is in no total and no gradebook until the instructor decides on its flags, or on its unverified steps. */
    held: boolean;
    help: HelpUsed;
    steps: StepPoints[];
}

type Handed = Submission["lessons"][number];

/** Without the board's evidence, the flags are still to be found. */
function evidenceIn(
    lesson: GradedLesson,
    submission: Submission,
    { id: handedAs, versions }: Handed,
    board?: Adjustments,
): Evidence<string> {
    const exported = board?.evidence?.[submission.digest];
    const isExam = isExamLesson(handedAs);
    const outages = board?.outages ?? [{ since: -Infinity, until: Infinity }];
    const isOfEarlierRelease = exported ? !exported.counted : board !== undefined && !board.evidence;
    const counted = isOfEarlierRelease ? passKeysIn(versions) : (exported?.counted ?? []);
    if (exported) return { ...exported, versions, isExam, outages, accepted: exported.accepted ?? [], counted };
    // Canvas tells only that a whole upload was late
    const stated: [string, Adjustment][] = submission.submitter.late
        ? lesson.steps.map(({ id }) => [id, { lateness: "late" }])
        : Object.entries(board?.handIns?.[submission.digest] ?? {});
    const overrides = stated.flatMap(([id, { override }]) =>
        override ? [[id, { ...override, passed: override.points > 0 }] as const] : [],
    );
    return {
        versions,
        verdicts: {},
        ...(lesson.project && submittedEvidence(lesson, undefined, submission.at)),
        received: {},
        outages,
        due: null,
        lateness: Object.fromEntries(stated.map(([id, { lateness }]) => [id, lateness])),
        overrides: Object.fromEntries(overrides),
        flags: [],
        decisions: {},
        isExam,
        accepted: [],
        counted,
    };
}

/** `problem`: a sentence. Without a mark, the cell stays empty: a record that we cannot read is not a zero. */
export function readMark(
    lesson: GradedLesson,
    submission: Submission,
    handed: Handed,
    { board, late }: { board: Adjustments | undefined; late: LatePolicy },
): { mark?: Mark; problem?: string } {
    const { unreadable, savedIn } = readProgress(handed.progress, { ...lesson, id: handed.id });
    const about = `${lesson.id} in ${submission.path}`;
    if (unreadable === "newer") return { problem: `No mark for ${about}: a newer Drydock saved it. Update Drydock.` };
    if (savedIn === undefined) return { problem: `No mark for ${about}: its results are damaged.` };
    const evidence = evidenceIn(lesson, submission, handed, board);
    const arrivals = board?.evidence?.[submission.digest]?.arrivals;
    const mark = { lesson, submission, handedAs: handed.id, evidence, arrivals, late };
    const isOtherVersion = ![lesson, ...(lesson.revisions ?? [])].some(({ version }) => version === savedIn);
    if (isOtherVersion && Object.keys(countedIn(lesson, evidence).progress.passed).length === 0) {
        const why = `it is for version ${savedIn}, and yours is version ${lesson.version}.`;
        // the board has given this work a mark, perhaps by overrides
        return arrivals
            ? { mark, problem: `No pass counts for ${about}: ${why}` }
            : { problem: `No mark for ${about}: ${why}` };
    }
    return unreadable ? { mark, problem: `Some results for ${about} are damaged and do not count.` } : { mark };
}

function labelOf(steps: readonly StepMark[], isReplayed: boolean): Label {
    const has = (status: string | undefined) =>
        steps.some(({ passedAt, verdict }) => passedAt !== undefined && verdict?.status === status);
    if (has("not-verified")) return "self-reported, could not be verified";
    if (has("failed")) return "failed verification";
    return isReplayed && !has(undefined) ? "verified" : "self-reported";
}

export function pointsOf({ lesson, evidence, late }: Mark): MarkPoints {
    const { points, reported, possible, help, steps, held } = markLesson(lesson, evidence, { late });
    return {
        points,
        reported,
        possible,
        label:
            reviewLabel(steps) ??
            (lesson.project ? "tested" : labelOf(steps, Object.keys(evidence.verdicts).length > 0)),
        held: held !== null,
        help,
        steps: steps.map(({ timing: _, verdict, lateness, override, ...step }) => ({
            ...step,
            verdict: verdict && shownVerdict(verdict),
            ...(lateness && { lateness }),
            ...(override && { override: { points: step.points, note: override.note } }),
        })),
    };
}

const sentenceOn = ({ id }: GradedLesson, steps: readonly { id: string }[], text: string): string[] =>
    steps.length === 0 ? [] : [`${id}, ${steps.map(step => step.id).join(", ")}: ${text}`];

/** The overrides, decisions on flags and late passes, as sentences. */
export function adjustmentsOf(mark: Mark): string[] {
    const { lesson, late } = mark;
    const { steps } = pointsOf(mark);
    const where = (test: (step: StepPoints) => boolean, text: string) =>
        sentenceOn(
            lesson,
            steps.filter(step => !step.override && test(step)),
            text,
        );
    return [
        ...steps.flatMap(({ id, override, points, possible }) =>
            override ? `${lesson.id}, ${id}: overridden to ${points} of ${possible} (${tidy(override.note)}).` : [],
        ),
        ...where(({ copy }) => copy === "accepted", "accepted as the student's own work."),
        ...where(({ unverified }) => unverified === "accepted", "accepted without verification."),
        ...where(({ copy }) => copy === "refused", "refused as a copy, no points."),
        ...where(({ lateness }) => isDropped(lateness, late), "received late, no points."),
        ...where(({ lateness }) => lateness !== undefined && !isDropped(lateness, late), "received late, counted."),
    ];
}

/** Why steps are held, failed or could not be verified, one sentence or more for each reason. */
export function reasonsOf({ lesson, evidence, late, arrivals }: Mark): string[] {
    const { steps } = markLesson(lesson, evidence, { late });
    const byReason = new Map<string, StepMark[]>();
    for (const step of steps) {
        const { verdict } = step;
        // a project's failing test needs no decision
        if (!verdict || verdict.status === "verified" || (lesson.project && !step.unmarked)) continue;
        const reason = `${verdict.status === "failed" ? "failed" : lesson.project ? "needs review" : "could not be verified"}. ${tidy(verdict.why)}`;
        byReason.set(reason, [...(byReason.get(reason) ?? []), step]);
    }
    const advice = arrivals ? "Decide on the board, and export again." : "Decide with --accept or --refuse.";
    return [
        ...sentenceOn(lesson, steps.filter(isHeld), `the mark is held, because this may be a copy. ${advice}`),
        ...sentenceOn(
            lesson,
            steps.filter(({ unverified }) => unverified === "held"),
            "the mark is held, because this work is not verified. Replay it, decide on the board and export again, or count it with --accept-unverified.",
        ),
        ...[...byReason].flatMap(([reason, found]) => sentenceOn(lesson, found, reason)),
    ];
}
