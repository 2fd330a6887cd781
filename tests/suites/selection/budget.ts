/** Which jobs fit into the time that is left. */
import type { Job, JobNeeds } from "../job";
import { SLOTS } from "../run-jobs";

/** What must still be built for these needs: seconds by the name of each part, which several jobs may share. */
export type BuildCosts = (needs: JobNeeds) => ReadonlyMap<string, number>;

const total = (seconds: Iterable<number>): number => [...seconds].reduce((sum, one) => sum + one, 0);

/** With what it needs built. */
export const secondsOf = (job: Job, costs: BuildCosts): number => job.seconds + total(costs(job.needs ?? {}).values());

/** The most affected first, and among equals the cheapest. One that does not fit makes room for those after it. */
export function fitting(jobs: readonly Job[], seconds: number, costs: BuildCosts): Job[] {
    const ordered = jobs.toSorted(
        (one, other) => (other.priority ?? 0) - (one.priority ?? 0) || secondsOf(one, costs) - secondsOf(other, costs),
    );
    const chosen: Job[] = [];
    let built: ReadonlyMap<string, number> = new Map();
    for (const job of ordered) {
        const builds = new Map([...built, ...costs(job.needs ?? {})]);
        const all = [...chosen, job];
        const shared = total(all.map(one => one.seconds / (one.alone ? 1 : SLOTS)));
        if (total(builds.values()) + Math.max(shared, ...all.map(one => one.seconds)) > seconds) continue;
        chosen.push(job);
        built = builds;
    }
    return chosen;
}
