/** A student's points in a lesson, from their results and the instructor's copy of that lesson. */
import { readProgress } from "../../course/runner/progress/progress";
import type { HelpUsed } from "../../course/runner/scoring/help";
import { scoreOf, sumPoints, type ScoredLesson } from "../../course/runner/scoring/score";
import type { StoredProgress } from "../../shared/storage/stores";
import { adjusted, isDropped, type Adjustment, type LatePolicy } from "./adjustments";
import { tidy } from "./roster/names";
import type { Submission } from "./submissions/submissions";

export interface GradedLesson extends ScoredLesson {
    /** With its course in front, unless that is Drydock's own: "@my-course/images/flask". */
    id: string;
    title: string;
    version: number;
    challenge: boolean;
    steps: readonly { id: string; title: string; points: number }[];
}

/** What `--verify` found for a step that the student reports as passed. */
export type Verdict =
    | { status: "verified" }
    /** The work does not pass the checks: no points. */
    | { status: "failed"; why: string }
    /** The replay proves nothing either way: the reported points stand. */
    | { status: "not-verified"; why: string };

/** By step id. */
export type Verdicts = Readonly<Record<string, Verdict>>;

export interface Mark {
    lesson: GradedLesson;
    submission: Submission;
    /** The lesson's id in the hand-in. */
    handedAs: string;
    progress: StoredProgress;
    verdicts?: Verdicts;
    /** By step id. */
    adjustments?: Readonly<Record<string, Adjustment>>;
    late?: LatePolicy;
}

export type Label = "self-reported" | "verified" | "failed verification" | "self-reported, could not be verified";

export interface StepPoints extends Adjustment {
    id: string;
    title: string;
    possible: number;
    /** Milliseconds since 1970, by the student's clock; undefined if they do not report it as passed. */
    passedAt: number | undefined;
    reported: number;
    points: number;
    help: HelpUsed;
    verdict: Verdict | undefined;
}

export interface MarkPoints {
    points: number;
    /** Before verification, lateness and overrides. */
    reported: number;
    possible: number;
    label: Label;
    help: HelpUsed;
    steps: StepPoints[];
}

export const possibleIn = ({ steps }: GradedLesson): number => sumPoints(steps.map(({ points }) => points));

/** `problem`: a sentence. Without a mark, the cell stays empty: a record that we cannot read is not a zero. */
export function readMark(
    lesson: GradedLesson,
    submission: Submission,
    { id, progress: stored }: Submission["lessons"][number],
): { mark?: Mark; problem?: string } {
    const { progress, unreadable, savedIn } = readProgress(stored, { ...lesson, id });
    const about = `${lesson.id} in ${submission.path}`;
    if (unreadable === "newer") return { problem: `No mark for ${about}: a newer Drydock saved it. Update Drydock.` };
    if (savedIn === undefined) return { problem: `No mark for ${about}: its results are damaged.` };
    if (savedIn !== lesson.version && Object.keys(progress.passed).length === 0)
        return {
            problem: `No mark for ${about}: it is for version ${savedIn}, and yours is version ${lesson.version}.`,
        };
    const mark = { lesson, submission, handedAs: id, progress };
    return unreadable ? { mark, problem: `Some results for ${about} are damaged and do not count.` } : { mark };
}

export function pointsOf({ lesson, progress, verdicts, adjustments, late = "count" }: Mark): MarkPoints {
    const score = scoreOf(lesson, progress);
    const steps = lesson.steps.map(({ id, title, points: possible }): StepPoints => {
        const { earned, help } = score.steps[id]!;
        const verdict = verdicts?.[id];
        const adjustment = adjustments?.[id] ?? {};
        const points = Math.min(possible, adjusted(verdict?.status === "failed" ? 0 : earned, adjustment, late));
        return {
            id,
            title,
            possible,
            passedAt: progress.passed[id]?.at,
            reported: earned,
            points,
            help,
            verdict,
            ...adjustment,
        };
    });
    const has = (status: Verdict["status"]) => steps.some(({ verdict }) => verdict?.status === status);
    const label = !verdicts
        ? "self-reported"
        : has("not-verified")
          ? "self-reported, could not be verified"
          : has("failed")
            ? "failed verification"
            : "verified";
    const points = sumPoints(steps.map(step => step.points));
    return { points, reported: score.earned, possible: score.possible, label, help: score.help, steps };
}

/** The overrides and late passes, as sentences. */
export function adjustmentsOf(mark: Mark): string[] {
    const { lesson, late = "count" } = mark;
    const { steps } = pointsOf(mark);
    const lateSteps = (dropped: boolean, outcome: string) => {
        const found = steps.filter(step => step.lateness && !step.override && isDropped(step, late) === dropped);
        return found.length === 0
            ? []
            : [`${lesson.id}, ${found.map(({ id }) => id).join(", ")}: received late, ${outcome}.`];
    };
    return [
        ...steps.flatMap(({ id, override, points, possible }) =>
            override ? `${lesson.id}, ${id}: overridden to ${points} of ${possible} (${tidy(override.note)}).` : [],
        ),
        ...lateSteps(true, "no points"),
        ...lateSteps(false, "counted"),
    ];
}

/** Why steps failed or could not be verified, one sentence or more for each reason. */
export function reasonsOf(mark: Mark): string[] {
    const steps = new Map<string, string[]>();
    for (const [step, verdict] of Object.entries(mark.verdicts ?? {})) {
        if (verdict.status === "verified") continue;
        const reason = `${verdict.status === "failed" ? "failed" : "could not be verified"}. ${verdict.why}`;
        steps.set(reason, [...(steps.get(reason) ?? []), step]);
    }
    return [...steps].map(([reason, ids]) => `${mark.lesson.id}, ${ids.join(", ")}: ${reason}`);
}
