/** What the manual says one student's mark is, for a challenge with two steps. It shares no code with the server. */
import type { LatePolicy } from "../../../../../src/classroom/grades/marking/lateness";

export interface Setting {
    isExam: boolean;
    grading: "points" | "completion";
    late: LatePolicy;
}

export interface ModelPass {
    /** By the student's clock. */
    at: number;
    receivedAt: number;
    doneAt: number;
    isCopy: boolean;
    isAccepted: boolean;
    verdict?: "verified" | "failed" | "not-verified";
}

export interface ModelStep {
    /** By version. */
    passes: Partial<Record<1 | 2, ModelPass>>;
    decision?: "accepted" | "refused" | undefined;
    override?: { passed: boolean; points: number | null } | undefined;
}

/** Version 2 replaces the second step by one with another id and 4 points. */
export class MarkModel {
    /** "revised": students get version 2, and the class marks by version 1. */
    stage: "original" | "revised" | "accepted" = "original";
    readonly steps: [ModelStep, ModelStep] = [{ passes: {} }, { passes: {} }];
    due: number | null = null;

    constructor(readonly setting: Setting) {}

    get allPasses(): ModelPass[] {
        return this.steps.flatMap(({ passes }) => Object.values(passes));
    }

    /** Those that can earn the step, oldest version first. */
    passesFor({ passes }: ModelStep): ModelPass[] {
        const versions = ({ original: [1], revised: [1, 2], accepted: [2] } as const)[this.stage];
        return versions.flatMap(version => passes[version] ?? []);
    }

    acceptChange(): void {
        this.stage = "accepted";
        this.steps[1].override = undefined;
        for (const step of this.steps) if (!step.passes[2]) step.decision = undefined;
    }

    markWith(late: LatePolicy): { points: number; isHeld: boolean; awaitsReplay: boolean; isComplete: boolean } {
        const worth = [2, this.stage === "accepted" ? 4 : 3];
        const steps = this.steps.map((step, at) => this.#outcomeOf(step, worth[at]!, late));
        return {
            points: steps.reduce((sum, { points }) => sum + points, 0),
            isHeld: steps.some(({ isCopyHeld, awaitsReplay }) => isCopyHeld || awaitsReplay),
            awaitsReplay: steps.some(({ awaitsReplay }) => awaitsReplay),
            isComplete: steps.every(({ isDone }) => isDone),
        };
    }

    #outcomeOf(step: ModelStep, worth: number, late: LatePolicy) {
        const { override, decision } = step;
        const nothing = { points: 0, isDone: false, isCopyHeld: false, awaitsReplay: false };
        if (override)
            return { ...nothing, points: override.points ?? (override.passed ? worth : 0), isDone: override.passed };
        const passes = this.passesFor(step);
        const pass = passes.find(({ verdict }) => verdict === "verified") ?? passes[0];
        const isOtherVariant = this.setting.isExam && passes.every(({ isCopy }) => isCopy);
        if (!pass || decision === "refused" || (decision && isOtherVariant)) return nothing;
        const isDecided = pass.verdict === "verified" || pass.verdict === "failed" || pass.isAccepted;
        const awaitsReplay = !isDecided;
        if (!decision && passes.some(({ isCopy }) => isCopy)) return { ...nothing, isCopyHeld: true, awaitsReplay };
        if (pass.verdict === "failed") return nothing;
        const time = { count: -Infinity, "drop-late": pass.doneAt, "drop-received-late": pass.receivedAt }[late];
        const earns = !awaitsReplay && time <= (this.due ?? Infinity);
        return { ...nothing, points: earns ? worth : 0, isDone: true, awaitsReplay };
    }
}
