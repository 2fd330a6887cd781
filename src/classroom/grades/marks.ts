/** A hand-in's evidence for one lesson, and its mark in the words of the report. */
import type { SchemeComment } from "../../course/format/lesson";
import type { Comment, Regrade } from "../api/feedback";
import type { RubricRun } from "../../course/project/results";
import { assess, type Assessed, type GivenMark } from "./marking/assess";
import { submittedEvidence, withLateDays, type Terms } from "./marking/assessment";
import { isExamLesson } from "../../course/format/lesson-address";
import { readProgress } from "../../course/runner/progress/progress";
import type { HelpUsed } from "../../course/runner/scoring/help";
import { english } from "../../shared/i18n/translate";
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
export interface GradedLesson extends Outline {
    /** `revealed`: a hidden item as staff know it. */
    steps: (Outline["steps"][number] & {
        revealed?: { title: string } | undefined;
        scheme?: SchemeComment[] | undefined;
    })[];
}

export interface Mark {
    lesson: GradedLesson;
    submission: Submission;
    /** The lesson's id in the hand-in. */
    handedAs: string;
    evidence: Evidence<string>;
    /** From a board's export. */
    arrivals: Arrivals | undefined;
    late: LatePolicy;
    /** For a project whose submission has a time. */
    terms?: Terms | undefined;
    /** What staff gave on the board. Exports of release 1.2 have no comments. */
    onBoard?: (Partial<Assessed> & Pick<Mark, "regrades">) | undefined;
    /** Of a project's tests. */
    run?: RubricRun | undefined;
    /** Staff's, by step id. */
    comments?: Record<string, Comment[]> | undefined;
    /** By step id. */
    regrades?: Record<string, Regrade> | undefined;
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
    const stated: [string, Adjustment][] =
        submission.submitter.late || submission.project?.commit?.isLate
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
    { board, late, terms }: { board: Adjustments | undefined; late: LatePolicy; terms?: Terms | undefined },
): { mark?: Mark; problem?: string } {
    const { unreadable, savedIn } = readProgress(handed.progress, { ...lesson, id: handed.id });
    const about = `${lesson.id} in ${submission.path}`;
    if (unreadable === "newer") return { problem: `No mark for ${about}: a newer Drydock saved it. Update Drydock.` };
    if (savedIn === undefined) return { problem: `No mark for ${about}: its results are damaged.` };
    const evidence = evidenceIn(lesson, submission, handed, board);
    const { arrivals, assessment, comments, run, regrades } = board?.evidence?.[submission.digest] ?? {};
    const onBoard = assessment && { assessment, regrades, ...(comments && { comments }) };
    const mark: Mark = {
        lesson,
        submission,
        handedAs: handed.id,
        evidence,
        arrivals,
        late,
        terms,
        onBoard,
        run,
        comments,
        regrades,
    };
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

/** Sets what staff add to the mark. `marks`: by item id, each for the present work. They replace the board's. */
export function assessMark(mark: Mark, marks: ReadonlyMap<string, GivenMark>): void {
    const { lesson, submission, run, terms, onBoard } = mark;
    const commit = submission.project?.commit;
    const { assessment, comments } = assess(lesson, {
        revisionOf: item => marks.get(item)!.revision,
        marks,
        reusable: item =>
            lesson.steps.find(({ id }) => id === item)!.scheme?.map((comment, id) => ({ ...comment, id })) ?? [],
        run,
        submitted: commit && terms && { at: commit.at, terms: withLateDays(terms, commit.lateDays?.spent ?? 0) },
        adjustment: undefined,
    });
    const given = { ...onBoard?.assessment?.marks, ...assessment.marks };
    mark.evidence.assessment = { ...assessment, ...onBoard?.assessment, marks: given };
    mark.comments = { ...onBoard?.comments };
    for (const [id, own] of Object.entries(comments)) mark.comments[id] = [...(onBoard?.comments?.[id] ?? []), ...own];
}

/** Students know a hidden item only by its number, and nobody by its id. */
export function titleOf({ lesson, run }: Pick<Mark, "lesson" | "run">, id: string): string {
    const step = lesson.steps.find(one => one.id === id)!;
    return run?.items[id]?.title ?? step.revealed?.title ?? step.title;
}

/** A sentence on the commit that was marked, if the work is a repository's. */
export function commitNote({ submission }: Mark): string | undefined {
    const commit = submission.project?.commit;
    if (!commit) return undefined;
    const later = english("The repository has {count} later {count, plural, one {commit} other {commits}}.", {
        count: commit.later,
    });
    const left = commit.lateDays && ` Late days left: ${commit.lateDays.left}.`;
    return `Commit ${commit.id.slice(0, 12)} was marked.${commit.later > 0 ? ` ${later}` : ""}${left ?? ""}`;
}

function labelOf(steps: readonly StepMark[], isReplayed: boolean): Label {
    const has = (status: string | undefined) =>
        steps.some(({ passedAt, verdict }) => passedAt !== undefined && verdict?.status === status);
    if (has("not-verified")) return "self-reported, could not be verified";
    if (has("failed")) return "failed verification";
    return isReplayed && !has(undefined) ? "verified" : "self-reported";
}

export function pointsOf({ lesson, evidence, late, run }: Mark): MarkPoints {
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
            title: titleOf({ lesson, run }, step.id),
            verdict: verdict && shownVerdict(verdict),
            ...(lateness && { lateness }),
            ...(override && { override: { points: step.points, note: override.note } }),
        })),
    };
}

function sentenceOn(mark: Mark, steps: readonly { id: string }[], text: string): string[] {
    const names = steps.map(({ id }) => (mark.lesson.project ? `"${titleOf(mark, id)}"` : id));
    return steps.length === 0 ? [] : [`${mark.lesson.id}, ${names.join(", ")}: ${text}`];
}

/** As sentences. */
export const regradeNotes = (mark: Mark, state: "open" | "answered"): string[] =>
    mark.lesson.steps.flatMap(step => {
        const { request, answer } = new Map(Object.entries(mark.regrades ?? {})).get(step.id) ?? {};
        if (answer === undefined || (answer === null) !== (state === "open")) return [];
        return sentenceOn(
            mark,
            [step],
            answer === null ? tidy(request!) : `regrade request answered (${tidy(answer)}).`,
        );
    });

/** The overrides, decisions on flags and late passes, as sentences. */
export function adjustmentsOf(mark: Mark): string[] {
    const { lesson, late } = mark;
    const { steps } = pointsOf(mark);
    const { latePenalty: penalty, lateDays } = mark.evidence.assessment ?? {};
    const where = (test: (step: StepPoints) => boolean, text: string) =>
        sentenceOn(
            mark,
            steps.filter(step => !step.override && test(step)),
            text,
        );
    return [
        ...steps.flatMap((step, at) => {
            const { override, marked, points, possible } = step;
            if (override)
                return sentenceOn(mark, [step], `overridden to ${points} of ${possible} (${tidy(override.note)}).`);
            return marked === undefined || lesson.steps[at]!.manual
                ? []
                : sentenceOn(mark, [step], `marked by hand, ${marked} of ${possible}.`);
        }),
        ...regradeNotes(mark, "answered"),
        ...(lateDays
            ? [
                  `${lesson.id}: ${english("{lateDays, plural, one {# late day} other {# late days}}", { lateDays })} spent.`,
              ]
            : []),
        ...(penalty ? [`${lesson.id}: late, ${penalty} % deducted.`] : []),
        ...where(({ copy }) => copy === "accepted", "accepted as the student's own work."),
        ...where(({ unverified }) => unverified === "accepted", "accepted without verification."),
        ...where(({ copy }) => copy === "refused", "refused as a copy, no points."),
        ...where(({ lateness }) => isDropped(lateness, late), "received late, no points."),
        ...where(
            ({ lateness }) => lateness !== undefined && !isDropped(lateness, late) && !penalty,
            "received late, counted.",
        ),
    ];
}

/** Why steps are held, failed or could not be verified, one sentence or more for each reason. */
export function reasonsOf(mark: Mark): string[] {
    const { lesson, evidence, late, arrivals } = mark;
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
        ...sentenceOn(mark, steps.filter(isHeld), `the mark is held, because this may be a copy. ${advice}`),
        ...sentenceOn(
            mark,
            steps.filter(({ unverified }) => unverified === "held"),
            "the mark is held, because this work is not verified. Replay it, decide on the board and export again, or count it with --accept-unverified.",
        ),
        ...[...byReason].flatMap(([reason, found]) => sentenceOn(mark, found, reason)),
    ];
}
