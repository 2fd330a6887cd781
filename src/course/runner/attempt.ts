/** What a step's checks have shown so far, and how new results change it. */
import type { ExpectationResult } from "../checks/check";
import type { RunningCheck } from "../checks/runner/run";
import type { Step } from "../format/lesson";
import type { StepResult, StepState } from "./runner";

/** A check that runs only on request goes on saying what was missing at the last request. */
const lately = (result: ExpectationResult, before: StepResult | undefined): StepResult =>
    result.result.status === "waiting" && before?.result.status === "fail" ? { ...before, stale: true } : result;

const passes = (result: ExpectationResult | undefined) => result?.result.status === "pass";

export class StepRecord {
    results: StepResult[] = [];
    attempts = 0;
    /** Milliseconds since 1970; undefined until passed. */
    passedAt: number | undefined;
    /**
     * When the checks that made it pass began: from then on the student may have worked on the next step. undefined until
     * passed, and if that was before the page was loaded.
     */
    provenAt: number | undefined;
    /** A check that the student asked for is running. */
    checking = false;
    running: RunningCheck | undefined;
    /** Edge steps: the first pass of each expectation but answers, by its index. */
    #held: (ExpectationResult | undefined)[] = [];

    constructor(readonly step: Step) {}

    state(waitsFor: string[]): StepState {
        const { results, attempts, running } = this;
        if (this.checking) return { kind: "checking", results, attempts, ...(running && { running }) };
        if (this.passedAt !== undefined) return { kind: "passed", results, attempts, at: this.passedAt };
        return waitsFor.length > 0 ? { kind: "locked", waitsFor } : { kind: "open", results, attempts };
    }

    /**
     * Adds results; returns true when they make the step pass. A step that has passed stays passed; even so, a level
     * step shows what holds now, and an edge step what once held.
     *
     * Results that nobody asked for are shown only if they pass, if everything else waits for the student to ask, or if
     * the student has asked before: a red list after every `ls` would teach nobody anything.
     *
     * `began`: when the checks began.
     */
    take(results: ExpectationResult[], asked: boolean, now: number, began = now): boolean {
        const { mode, expect } = this.step;
        let effective = results.map((result, index) => lately(result, this.results[index]));
        if (mode === "edge") {
            results.forEach((result, index) => {
                // what the student answers is what they say now
                if (passes(result) && result.kind !== "answer") this.#held[index] ??= result;
            });
            effective = expect
                .map((_, index) => this.#held[index] ?? effective[index])
                .filter(result => result !== undefined);
        }
        const whole = effective.length === expect.length;
        const passed = whole && effective.every(passes);
        const waits = whole && effective.every(one => passes(one) || one.result.status === "waiting");
        // if nothing could be checked, it was not an attempt
        if (asked && !results.some(result => result.result.status === "error")) this.attempts++;
        if (asked || waits || (whole && this.attempts > 0)) this.results = effective;
        if (!passed || this.passedAt !== undefined) return false;
        this.passedAt = now;
        this.provenAt = began;
        return true;
    }

    /** Shows new results of some expectations, by their index, and leaves whether the step has passed as it is. */
    correct(results: ReadonlyMap<number, ExpectationResult>): void {
        this.results = this.results.map((result, index) => results.get(index) ?? result);
    }
}

/**
 * When the student could begin with a step: when those that it needs, and the one before it, had passed. What somebody did
 * earlier belongs to those. 0: with the lesson.
 */
export function beganAt(step: Step, records: readonly StepRecord[]): number {
    const place = records.findIndex(record => record.step.id === step.id);
    const before = records.filter(({ step: { id } }, index) => index === place - 1 || step.needs.includes(id));
    return Math.max(0, ...before.map(record => record.provenAt ?? 0));
}
