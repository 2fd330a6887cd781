/** One queue for the jobs of all suites. The longest start first, so that both slots finish at about the same time. */

export interface Queued {
    name: string;
    /** Expected duration. It decides the order, and what fits a budget. */
    seconds: number;
    /** Higher ones start first, whatever their duration. */
    priority?: number;
    /** Names of jobs that must pass first. Those that are not in the queue are ignored. */
    after?: readonly string[];
    /** Takes all slots. */
    alone?: boolean;
}

export interface QueueOptions<Job> {
    slots: number;
    /** Resolves to whether the job passed. */
    run(job: Job): Promise<boolean>;
    /** Called instead of `run` for a job whose prerequisite did not pass. */
    onBlocked(job: Job, prerequisite: string): void;
    /** No job starts after it is aborted. */
    signal?: AbortSignal;
}

/** Resolves when every job has finished or is blocked. Rejects if `run` does. */
export async function runQueue<Job extends Queued>(
    jobs: readonly Job[],
    { slots, run, onBlocked, signal }: QueueOptions<Job>,
): Promise<void> {
    const waiting = new Set(inOrder(jobs));
    const running = new Map<Job, Promise<void>>();
    const unfinished = new Set(jobs.map(({ name }) => name));
    const failed = new Set<string>();
    const finish = ({ name }: Job, passed: boolean): void => {
        unfinished.delete(name);
        if (!passed) failed.add(name);
    };
    const canStart = (job: Job): boolean =>
        !job.after?.some(name => unfinished.has(name)) &&
        running.size < (job.alone ? 1 : slots) &&
        ![...running.keys()].some(({ alone }) => alone);

    for (;;) {
        const job = signal?.aborted ? undefined : [...waiting].find(canStart);
        if (job === undefined) {
            if (running.size === 0) return;
            await Promise.race(running.values());
            continue;
        }
        waiting.delete(job);
        const prerequisite = job.after?.find(name => failed.has(name));
        if (prerequisite !== undefined) {
            finish(job, false);
            onBlocked(job, prerequisite);
            continue;
        }
        const done = run(job).then(passed => {
            running.delete(job);
            finish(job, passed);
        });
        running.set(job, done);
    }
}

/**
 * By the longest chain that a job starts, so a short prerequisite of a long job goes early. Jobs that run alone go last:
 * at any other time a slot would idle until the other one is free.
 */
function inOrder<Job extends Queued>(jobs: readonly Job[]): Job[] {
    const chain = (job: Job): number =>
        job.seconds + Math.max(0, ...jobs.filter(({ after }) => after?.includes(job.name)).map(chain));
    const rank = new Map(jobs.map(job => [job, job.alone ? -1 : chain(job)]));
    const priority = (job: Job): number => (job.alone ? -1 : (job.priority ?? 0));
    return jobs.toSorted((one, other) => priority(other) - priority(one) || rank.get(other)! - rank.get(one)!);
}
