import { expect, test, vi } from "vitest";
import type { Job } from "../../suites/job";
import { runRounds, type Rounds } from "../../suites/rounds";
import { fitting, type BuildCosts } from "../../suites/selection/budget";

const job = (name: string, seconds: number, more: Partial<Job> = {}): Job => ({
    suite: "machine",
    name,
    seconds,
    run: async () => ({ passed: 1, failures: [] }),
    ...more,
});
const costs: BuildCosts = ({ packs = [] }) => new Map(packs.map(name => [name, 50]));
const chosen = (jobs: Job[], seconds: number) => fitting(jobs, seconds, costs).map(({ name }) => name);

test("the most affected job goes first, and one that is too long makes room", () => {
    const jobs = [job("a", 60), job("b", 90, { priority: 1 }), job("huge", 101, { priority: 2 }), job("c", 55)];
    expect(chosen(jobs, 100)).toEqual(["b", "c"]);
});

test("a build counts once for all jobs that need it, and a job that runs alone takes both slots", () => {
    const needs = (name: string) => ({ needs: { packs: [name] } });
    const jobs = [job("a", 40, needs("php")), job("b", 41, needs("php")), job("c", 42, needs("gcc"))];
    expect(chosen(jobs, 100)).toEqual(["a", "b"]);
    expect(chosen([job("a", 60, { alone: true }), job("b", 61, { alone: true })], 100)).toEqual(["a"]);
});

const finish = (jobs: readonly Job[]) => ({
    finished: jobs.map(one => ({ job: one, passed: 1, failures: [], seconds: 0, touched: [] })),
    blocked: [],
});
const rounds = (jobs: Job[], seconds: number, run: Rounds["run"]) =>
    runRounds(jobs, { seconds, run, costs: async () => costs, signal: new AbortController().signal });

test("time that a round leaves goes to the next, and what never fits is listed", async () => {
    const run = vi.fn(async (jobs: readonly Job[]) => finish(jobs));
    const { finished, omitted } = await rounds(
        [job("a", 900), job("b", 900), job("c", 900), job("d", 6000)],
        1000,
        run,
    );
    expect(run).toHaveBeenCalledTimes(2);
    expect(finished.map(one => one.job.name)).toEqual(["a", "b", "c"]);
    expect(omitted).toEqual([{ suite: "machine", name: "d (about 100 min)", why: "did not fit the budget" }]);
});

test("a job that overruns the budget is stopped and listed, and has not failed", async () => {
    const { finished, omitted } = await rounds([job("a", 0)], 0.05, async (_jobs, signal) => {
        await vi.waitUntil(() => signal.aborted, { timeout: 30_000 });
        return finish([]);
    });
    expect(finished).toEqual([]);
    expect(omitted).toMatchObject([{ why: "did not fit the budget" }]);
});
