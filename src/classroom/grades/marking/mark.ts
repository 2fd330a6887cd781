/**
 * The one way from evidence to a mark. The board, its exports, the LMS and `drydock grades` gather the evidence in their
 * own ways, and all get their points from here.
 */
import { assessedTotal, type Assessment } from "./assessment";
import type { HelpUsed } from "../../../course/runner/scoring/help";
import { scoreOf, sumPoints } from "../../../course/runner/scoring/score";
import type { VersionProgress } from "../../../shared/storage/stores";
import { holdsMark, type CopyFlag, type Decision } from "../../hand-in/copy-flags";
import { countedWork, type CountedWork, type StepKey } from "../../outline/counted-work";
import type { Outline } from "../../outline/outline";
import {
    countedTiming,
    doneAt,
    isDropped,
    latenessOf,
    type Late,
    type LatePolicy,
    type Outage,
    type Timing,
} from "./lateness";
import type { Verdict, Verdicts } from "./verdicts";

/** The key of a step in one version of a lesson. */
export const passKey = (version: number, step: string): string => `${version}/${step}`;

export const passKeysIn = (versions: readonly VersionProgress[]): string[] =>
    versions.flatMap(({ version, passed }) => Object.keys(passed).map(step => passKey(version, step)));

export interface StepOverride {
    passed: boolean;
    /** null: the step's points less the cost of help if `passed`, otherwise 0. */
    points: number | null;
    note: string;
}

/** All that is known of one student's work in one lesson. Unless a comment says otherwise, records are by step id. */
export interface Evidence<Who> {
    versions: readonly VersionProgress[];
    /** By version of the lesson. */
    verdicts: Readonly<Record<number, Verdicts>>;
    /** When a class server first got each pass, by `passKey`. */
    received: Readonly<Record<string, number>>;
    outages: readonly Outage[];
    due: number | null;
    /** For passes without a time in `received`, as an LMS or an older export states it. */
    lateness?: Readonly<Record<string, Late | undefined>>;
    overrides: Readonly<Record<string, StepOverride>>;
    flags: readonly CopyFlag<Who>[];
    decisions: Readonly<Record<string, Decision>>;
    isExam: boolean;
    /** The passes that an instructor has accepted without verification, by `passKey`. */
    accepted: readonly string[];
    /**
     * A challenge's mark is held until each pass is verified, overridden or accepted. Outside exams, these passes need none
     * of that: staff have turned verification off, or an earlier release has counted them. By `passKey`.
     */
    counted?: readonly string[];
    assessment?: Assessment | undefined;
}

export interface MarkRules {
    /** A pass earns nothing until a replay or an override confirms it. */
    verifiedOnly?: boolean;
    late: LatePolicy;
}

/** "held": it waits for the instructor's decision. "other-variant": an exam's step, which no decision can make count. */
export type CopyState = "held" | Decision | "other-variant";

/** Of a challenge's pass that no replay has confirmed. "counted": it is among `Evidence.counted`. */
export type UnverifiedState = "held" | "accepted" | "counted";

export interface StepMark {
    id: string;
    title: string;
    possible: number;
    /** Of the first pass, by the student's clock; undefined if they do not report it as passed. */
    passedAt: number | undefined;
    /** Of the first pass, and of the work that counts; only with a class server's times. Lateness goes by `doneAt`. */
    timing: { first: Timing; counted: Timing; doneAt: number } | undefined;
    lateness: Late | undefined;
    help: HelpUsed;
    /** After the cost of help, and before everything below. */
    reported: number;
    verdict: Verdict | undefined;
    unverified: UnverifiedState | undefined;
    copy: CopyState | undefined;
    override: StepOverride | undefined;
    /** The points that staff gave it. */
    marked?: number;
    /** It earns nothing until staff have marked it. */
    unmarked?: true;
    points: number;
}

export interface LessonMark {
    points: number;
    reported: number;
    possible: number;
    help: HelpUsed;
    steps: StepMark[];
    /** Why `points` must not be passed on yet. They leave out the steps in question. */
    held: "copy" | "unmarked" | "not-verified" | null;
    /** The student's first answers, by question id. */
    predictions: Record<string, string>;
}

const own = <T>(record: Readonly<Record<string, T>> | undefined, key: string): T | undefined =>
    record && Object.hasOwn(record, key) ? record[key] : undefined;

/** Which pass counts for each step of the lesson. */
export const countedIn = (
    lesson: Outline,
    { versions, verdicts }: Pick<Evidence<unknown>, "versions" | "verdicts">,
): CountedWork<Verdict> => countedWork(lesson, versions, ({ version, step }) => own(verdicts[version], step));

export const possibleIn = ({ steps }: Pick<Outline, "steps">): number => sumPoints(steps.map(({ points }) => points));

interface Flagged extends Pick<StepMark, "copy" | "unverified" | "unmarked"> {
    override: object | undefined;
    verdict?: Pick<Verdict, "status"> | undefined;
}

export const isHeld = ({ copy, override }: Flagged): boolean => copy === "held" && !override;

const isRejected = (copy: CopyState | undefined): boolean => copy === "refused" || copy === "other-variant";

/** Whatever it earns: a late pass counts, and one that is held, refused or refuted by a replay does not. */
export const countsAsPassed = ({ passedAt, override, verdict, copy }: StepMark): boolean =>
    override?.passed ??
    (passedAt !== undefined && verdict?.status !== "failed" && copy !== "held" && !isRejected(copy));

/** Only the student's browser vouches for this pass, and a replay could still change its points. */
export const isSelfReported = ({ passedAt, override, verdict, copy, marked, unmarked }: StepMark): boolean =>
    passedAt !== undefined &&
    !override &&
    marked === undefined &&
    !unmarked &&
    !isRejected(copy) &&
    (!verdict || verdict.status === "not-verified");

function copyStateOf({ flags, decisions }: Evidence<unknown>, step: string): CopyState | undefined {
    const kinds = flags.flatMap(({ kind, steps }) => (steps.includes(step) ? kind : []));
    const decision = own(decisions, step);
    // a flag can go, as when the classmate is deleted, and that must not give the points back
    if (kinds.length === 0) return decision === "refused" ? decision : undefined;
    if (!decision && kinds.some(holdsMark)) return "held";
    return decision !== "refused" && kinds.includes("variant") ? "other-variant" : decision;
}

function unverifiedStateOf(
    { isExam, accepted, counted }: Evidence<unknown>,
    { version, step }: StepKey,
): UnverifiedState {
    const key = passKey(version, step);
    if (!isExam && counted?.includes(key)) return "counted";
    return accepted.includes(key) ? "accepted" : "held";
}

function timingOf(evidence: Evidence<unknown>, counted: CountedWork<Verdict>, id: string): StepMark["timing"] {
    const source = own(counted.sources, id);
    const receivedAt = source && evidence.received[passKey(source.version, source.step)];
    if (!source || receivedAt === undefined) return undefined;
    const first = { at: counted.progress.passed[id]!.at, receivedAt };
    // they differ if several steps of a revised lesson earn this one
    const verdicts = [own(counted.verdicts, id), own(evidence.verdicts[source.version], source.step)];
    const works = verdicts.flatMap(verdict => (verdict?.status === "verified" && verdict.work) || []);
    const last = works.reduce<Timing>(countedTiming, first);
    return { first, counted: last, doneAt: doneAt(last, evidence.outages) };
}

const awaitsVerification = (step: StepMark, { verifiedOnly }: MarkRules): boolean =>
    step.unverified === "held" || (verifiedOnly === true && isSelfReported(step));

/** An override stands whatever else is known of the step. */
function pointsFor(step: StepMark, worth: number, rules: MarkRules): number {
    const { override, verdict, copy } = step;
    if (override) return Math.min(step.possible, override.points ?? (override.passed ? worth : 0));
    if (copy === "held" || isRejected(copy) || isDropped(step.lateness, rules.late)) return 0;
    if (step.marked !== undefined) return Math.min(step.possible, step.marked);
    return verdict?.status === "failed" || step.unmarked || awaitsVerification(step, rules) ? 0 : step.reported;
}

/** In a project, a test without a usable result is left to staff too. */
const awaitsStaff = (
    { passedAt, override, verdict, copy, marked }: StepMark,
    isManual: boolean,
    { project }: Outline,
): boolean =>
    passedAt !== undefined &&
    !override &&
    marked === undefined &&
    !isRejected(copy) &&
    (isManual ? verdict?.status !== "failed" : project === true && verdict?.status === "not-verified");

export function markLesson(lesson: Outline, evidence: Evidence<unknown>, rules: MarkRules): LessonMark {
    const counted = countedIn(lesson, evidence);
    const score = scoreOf(lesson, counted.progress);
    const steps = lesson.steps.map(({ id, title, points: possible, manual = false }): StepMark => {
        const { earned: reported, worth, help } = score.steps[id]!;
        const passedAt = own(counted.progress.passed, id)?.at;
        const timing = timingOf(evidence, counted, id);
        const stated = passedAt === undefined ? undefined : own(evidence.lateness, id);
        const step: StepMark = {
            id,
            title,
            possible,
            passedAt,
            timing,
            lateness: timing ? latenessOf({ ...timing.counted, doneAt: timing.doneAt }, evidence.due) : stated,
            help,
            reported,
            verdict: own(counted.verdicts, id),
            unverified: undefined,
            copy: copyStateOf(evidence, id),
            override: own(evidence.overrides, id),
            points: 0,
        };
        const marked = own(evidence.assessment?.marks, id);
        if (marked !== undefined) step.marked = marked;
        if (awaitsStaff(step, manual, lesson)) step.unmarked = true;
        if (lesson.project && step.verdict?.status !== "verified") step.reported = 0;
        if (lesson.challenge && isSelfReported(step))
            step.unverified = unverifiedStateOf(evidence, counted.sources[id]!);
        return { ...step, points: pointsFor(step, worth, rules) };
    });
    const isPending = steps.some(step => awaitsVerification(step, rules));
    return {
        points: assessedTotal(sumPoints(steps.map(({ points }) => points)), score.possible, evidence.assessment ?? {}),
        reported: sumPoints(steps.map(({ reported }) => reported)),
        possible: score.possible,
        help: score.help,
        steps,
        held: steps.some(isHeld)
            ? "copy"
            : steps.some(({ unmarked }) => unmarked)
              ? "unmarked"
              : isPending
                ? "not-verified"
                : null,
        predictions: counted.progress.predictions ?? {},
    };
}

export type ReviewLabel =
    "held: possible copy" | "held: needs review" | "held: not marked" | "held: not verified" | "refused: not own work";

/** What a gradebook says instead of a verdict, since "verified" would make a copy look like the student's own work. */
export function reviewLabel(steps: readonly Flagged[]): ReviewLabel | undefined {
    if (steps.some(isHeld)) return "held: possible copy";
    const unmarked = steps.filter(step => step.unmarked);
    if (unmarked.length > 0)
        return unmarked.some(({ verdict }) => verdict?.status === "not-verified")
            ? "held: needs review"
            : "held: not marked";
    if (steps.some(({ unverified }) => unverified === "held")) return "held: not verified";
    return steps.some(({ copy, override }) => isRejected(copy) && !override) ? "refused: not own work" : undefined;
}
