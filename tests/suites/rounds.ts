/**
 * Runs jobs within a time budget. The image must not change under a running job, so each round builds for the jobs that are
 * expected to fit, and runs them. Another follows if time is left.
 */
import type { Job, Omission } from "./job";
import type { Finished } from "./run-jobs";
import { fitting, secondsOf, type BuildCosts } from "./selection/budget";

export interface Rounds {
    /** undefined: no budget, and one round. */
    seconds: number | undefined;
    costs(): Promise<BuildCosts>;
    run(jobs: readonly Job[], signal: AbortSignal): Promise<{ finished: Finished[]; blocked: Omission[] }>;
    signal: AbortSignal;
}

export async function runRounds(
    jobs: readonly Job[],
    { seconds, costs, run, signal }: Rounds,
): Promise<{ finished: Finished[]; omitted: Omission[] }> {
    if (seconds === undefined) {
        const { finished, blocked } = await run(jobs, signal);
        return { finished, omitted: blocked };
    }
    const end = performance.now() + seconds * 1000;
    // not AbortSignal.timeout, which Node.js 20 may collect inside AbortSignal.any
    const timeUp = new AbortController();
    setTimeout(() => timeUp.abort(), Math.max(0, seconds * 1000)).unref();
    // a job that is stopped by it has neither passed nor failed
    const limited = AbortSignal.any([signal, timeUp.signal]);
    const finished: Finished[] = [];
    const omitted: Omission[] = [];
    for (;;) {
        const done = new Set([...finished.map(({ job }) => job.name), ...omitted.map(({ name }) => name)]);
        const waiting = jobs.filter(({ name }) => !done.has(name));
        if (waiting.length === 0) return { finished, omitted };
        const cost = await costs();
        const round = limited.aborted ? [] : fitting(waiting, (end - performance.now()) / 1000, cost);
        if (round.length === 0) return { finished, omitted: [...omitted, ...waiting.map(job => didNotFit(job, cost))] };
        const result = await run(round, limited);
        finished.push(...result.finished);
        omitted.push(...result.blocked);
    }
}

const didNotFit = (job: Job, costs: BuildCosts): Omission => ({
    suite: job.suite,
    name: `${job.name} (about ${Math.ceil(secondsOf(job, costs) / 60)} min)`,
    why: "did not fit the budget",
});
