/** Runs jobs through the queue and prints each one's output in one piece. */
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { messageOf } from "../../src/shared/errors";
import { readTrace, TRACE_VARIABLE, type Touched } from "../../src/image/trace/trace";
import { hasPassed, type Job, type Omission, type Outcome } from "./job";
import { runQueue } from "./queue";

/** A job runs one guest, or keeps one core busy. */
export const SLOTS = 2;

export interface Finished extends Outcome {
    job: Job;
    seconds: number;
    /** What its guests used. Empty without `traced`. */
    touched: Touched[];
}

export interface RunOptions {
    /** A folder for the output of each job, which is written while the job runs. */
    logs: string;
    print(text: string): void;
    traced?: boolean;
    onFinished(finished: Finished): Promise<void> | void;
    signal: AbortSignal;
}

export async function runJobs(
    jobs: readonly Job[],
    { logs, print, traced, onFinished, signal }: RunOptions,
): Promise<{ finished: Finished[]; blocked: Omission[] }> {
    const finished: Finished[] = [];
    const blocked: Omission[] = [];
    mkdirSync(logs, { recursive: true });

    async function run(job: Job): Promise<boolean> {
        const file = join(logs, `${job.name.replace(/[^\w.-]+/g, "-")}.log`);
        writeFileSync(file, "");
        const trace = file.replace(/log$/, "trace");
        if (traced) writeFileSync(trace, "");
        // an image build takes too long to stay silent
        const live = job.suite === "setup";
        const log = (text: string): void => {
            appendFileSync(file, text);
            if (live) print(text);
        };
        print(`--- started ${job.name}\n`);
        const started = performance.now();
        const outcome = await job
            .run({ log, signal, env: traced ? { [TRACE_VARIABLE]: trace } : {} })
            .catch((thrown: unknown): Outcome => ({ passed: 0, failures: [`${job.name}: ${messageOf(thrown)}`] }));
        if (signal.aborted) return false;
        const seconds = Math.round((performance.now() - started) / 1000);
        const result = { ...outcome, job, seconds, touched: traced ? readTrace(trace) : [] };
        finished.push(result);
        const verdict = `${hasPassed(result) ? "passed" : "FAILED"} in ${result.seconds} s`;
        const output = live ? "" : readFileSync(file, "utf8").trim();
        print(`\n=== [${finished.length}/${jobs.length}] ${job.suite}: ${job.name}: ${verdict}\n`);
        if (output !== "") print(`${output}\n\n`);
        await onFinished(result);
        return hasPassed(result);
    }

    await runQueue(jobs, {
        slots: SLOTS,
        run,
        onBlocked: ({ suite, name }, prerequisite) => blocked.push({ suite, name, why: `${prerequisite} failed` }),
        signal,
    });
    return { finished, blocked };
}
