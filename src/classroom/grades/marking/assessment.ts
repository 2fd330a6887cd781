/** What staff add to a mark, and how a run of a project's rubric becomes evidence like any other. */
import * as v from "valibot";
import type { RubricRun } from "../../../course/project/results";
import { sumPoints } from "../../../course/runner/scoring/score";
import type { VersionProgress } from "../../../shared/storage/stores";
import type { Outline } from "../../outline/outline";
import type { Verdict, Verdicts } from "./verdicts";

export const assessmentSchema = v.object({
    /** By step id: the points that staff gave. */
    marks: v.record(v.string(), v.number()),
    /** Percent of the earned points, for all late days together. */
    latePenalty: v.optional(v.number()),
    /** Spent from a budget. They cost no points. */
    lateDays: v.optional(v.number()),
    /** Points added for one member of a team; negative to deduct. */
    adjustment: v.optional(v.object({ points: v.number(), note: v.string() })),
});
export type Assessment = v.InferOutput<typeof assessmentSchema>;

export const DAY = 24 * 60 * 60_000;

/** A day that has begun counts. */
export const daysLate = (at: number, due: number | null): number =>
    due === null ? 0 : Math.max(0, Math.ceil((at - due) / DAY));

/** What lateness is judged by. */
export interface Terms {
    due: number | null;
    /** For each late day. */
    latePercent: number;
    /** Spent from a budget. `due` includes them. */
    lateDays?: number;
}

/** Each late day that is spent moves the due date by 24 hours. */
export const withLateDays = (terms: Terms, days: number): Terms =>
    terms.due === null || days === 0 ? terms : { ...terms, due: terms.due + days * DAY, lateDays: days };

/** Percent of the earned points, for work that was handed in at this time. */
export const latePenalty = (at: number, { due, latePercent }: Terms): number =>
    Math.min(100, sumPoints([daysLate(at, due) * latePercent]));

export function assessedTotal(
    earned: number,
    possible: number,
    { latePenalty: percent = 0, adjustment }: Omit<Assessment, "marks">,
): number {
    const total = sumPoints([earned * (1 - Math.min(100, percent) / 100), adjustment?.points ?? 0]);
    return Math.min(possible, Math.max(0, total));
}

export const needsStaff = ({ project, steps }: Pick<Outline, "project" | "steps">): boolean =>
    project === true || steps.some(({ manual }) => manual);

function verdictOf(run: RubricRun | undefined, item: string): Verdict {
    if (!run) return { status: "not-verified", why: "The tests have not run yet." };
    if (!Object.hasOwn(run.items, item))
        return { status: "not-verified", why: "The project has no test for this item." };
    const { status, why = "" } = run.items[item]!;
    return status === "passed"
        ? { status: "verified" }
        : { status: status === "review" ? "not-verified" : "failed", why };
}

/** A submission claims every item at the time `at`, and the run decides each claim. What the student's page reported plays no part. */
export function submittedEvidence(
    { version, steps }: Outline,
    run: RubricRun | undefined,
    at: number,
): { versions: VersionProgress[]; verdicts: Record<number, Verdicts> } {
    const passed = Object.fromEntries(steps.map(({ id }) => [id, { at, attempts: 1 }]));
    const verdicts = Object.fromEntries(steps.flatMap(({ id, manual }) => (manual ? [] : [[id, verdictOf(run, id)]])));
    return {
        versions: [{ version, passed, answers: {}, hintsShown: {}, solutionShown: {} }],
        verdicts: { [version]: verdicts },
    };
}

/** For a submission whose files cannot be read: every test needs review. */
export const untestable = ({ steps }: Pick<Outline, "steps">, why: string): RubricRun => ({
    items: Object.fromEntries(
        steps.flatMap(({ id, manual }) => (manual ? [] : [[id, { status: "review", why } as const]])),
    ),
    notes: [],
});
