/** Points from stored progress and a course's policy. Pure, so that a server can compute the same score. */
import type { Scoring } from "../../format/schema/course-schema";
import { helpCounts, helpUsed, totalHelp, type HelpSource, type HelpUsed } from "./help";

/** What a score is computed against. */
export interface ScoredLesson {
    steps: readonly { id: string; points: number; manual?: true }[];
    /** Without it, help costs nothing. */
    scoring?: Scoring | undefined;
}

export interface StepScore {
    /** Its points less the deductions so far. */
    worth: number;
    /** 0 until it has passed, and if staff give its points. */
    earned: number;
    help: HelpUsed;
}

export interface Score {
    earned: number;
    possible: number;
    /** In all steps, passed or not. */
    help: HelpUsed;
    /** By step id. */
    steps: Record<string, StepScore>;
}

/** Scores have two decimals; this drops what binary fractions add. */
export const sumPoints = (points: readonly number[]): number =>
    Math.round(100 * points.reduce((sum, one) => sum + one, 0)) / 100;

/** A step's points after the deductions for its help, to two decimals; never below 0. */
function worthOf(points: number, help: HelpUsed, scoring: Scoring | undefined): number {
    if (!scoring) return points;
    const percent =
        help.hints * scoring.hint + help.solutionsShown * scoring.solution + help.wrongGuesses * scoring.wrongGuess;
    return Math.round(points * Math.max(0, 100 - percent)) / 100;
}

export function scoreOf({ steps, scoring }: ScoredLesson, progress: HelpSource): Score {
    const scored = steps.map(({ id, points, manual }) => {
        const help = helpUsed(progress, id);
        const worth = worthOf(points, help, scoring);
        return { id, help, worth, earned: progress.passed[id] && !manual ? worth : 0 };
    });
    return {
        earned: sumPoints(scored.map(({ earned }) => earned)),
        possible: sumPoints(steps.map(({ points }) => points)),
        help: totalHelp(scored.map(({ help }) => help)),
        steps: Object.fromEntries(scored.map(({ id, ...score }) => [id, score])),
    };
}

/** The points that a step would lose by more help of each kind. */
export interface Prices {
    hint: number;
    solution: number;
    wrongGuess: number;
}

/** By step id. */
export function pricesOf({ steps, scoring }: ScoredLesson, progress: HelpSource): Record<string, Prices> {
    const prices = ({ id, points }: ScoredLesson["steps"][number]): Prices => {
        const help = helpUsed(progress, id);
        const policy = helpCounts(progress, id) ? scoring : undefined;
        const price = (more: Partial<HelpUsed>) =>
            sumPoints([worthOf(points, help, policy), -worthOf(points, { ...help, ...more }, policy)]);
        return {
            // after a reset fewer hints are open than are on the record, and opening those again is free
            hint: price({ hints: Math.max(help.hints, (progress.hintsShown[id] ?? 0) + 1) }),
            solution: price({ solutionsShown: 1 }),
            wrongGuess: price({ wrongGuesses: help.wrongGuesses + 1 }),
        };
    };
    return Object.fromEntries(steps.map(step => [step.id, prices(step)]));
}
