/** Runs jobs on two cores: first the tools and the tests without a guest, then the tests with one, then the slow lessons. */
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { messageOf } from "../../src/shared/errors";
import {
    hasPassed,
    type Finished,
    type Job,
    type JobContext,
    type Omission,
    type ProgramJob,
    type VitestJob,
} from "./job";
import { runVitest } from "./jobs/vitest";
import { runQueue, type Task } from "./queue";

/** A program runs one guest, or keeps one core busy. */
const SLOTS = 2;

export interface RunOptions {
    /** A folder for the output of each program, which is written while it runs. */
    logs: string;
    print(text: string): void;
    onFinished(finished: Finished): void;
    /** A job that it stops has neither passed nor failed. */
    signal: AbortSignal;
}

async function runProgramJob(job: ProgramJob, context: JobContext): Promise<Finished[]> {
    const started = performance.now();
    const outcome = await job.run(context);
    return context.signal.aborted ? [] : [{ ...outcome, job, seconds: (performance.now() - started) / 1000 }];
}

/** Resolves to the jobs that did not start because a prerequisite failed. */
export async function runJobs(
    jobs: readonly Job[],
    { logs, print, onFinished, signal }: RunOptions,
): Promise<Omission[]> {
    const failed = new Set<string>();
    const blocked: Omission[] = [];
    mkdirSync(logs, { recursive: true });

    /** `live`: its output is printed as it comes, and not in one piece at its end. */
    const task = (
        name: string,
        own: readonly Job[],
        live: boolean,
        run: (context: JobContext) => Promise<Finished[]>,
    ): Task => {
        const after = own.flatMap(job => job.after ?? []);
        return {
            name,
            after,
            async run() {
                const prerequisite = after.find(one => failed.has(one));
                if (prerequisite !== undefined) {
                    blocked.push(
                        ...own.map(job => ({ suite: job.suite, name: job.name, why: `${prerequisite} failed` })),
                    );
                    return;
                }
                const file = join(logs, `${name.replace(/[^\w.-]+/g, "-")}.log`);
                writeFileSync(file, "");
                const log = (text: string): void => {
                    appendFileSync(file, text);
                    if (live) print(text);
                };
                print(`--- started ${name}\n`);
                const started = performance.now();
                const results = await run({ log, signal }).catch((thrown: unknown): Finished[] =>
                    signal.aborted
                        ? []
                        : [{ job: own[0]!, passed: 0, failures: [`${name}: ${messageOf(thrown)}`], seconds: 0 }],
                );
                if (!results.every(hasPassed)) failed.add(name);
                const verdict = failed.has(name) ? "FAILED" : signal.aborted ? "stopped" : "passed";
                print(`\n=== ${name}: ${verdict} after ${Math.round((performance.now() - started) / 1000)} s\n`);
                const output = live ? "" : readFileSync(file, "utf8").trim();
                if (output !== "") print(`${output}\n\n`);
                for (const result of results) onFinished(result);
            },
        };
    };
    // an image build takes too long to stay silent
    const ofProgram = (job: ProgramJob): Task =>
        task(job.name, [job], job.suite === "setup", context => runProgramJob(job, context));
    const ofVitest = (name: string, own: readonly VitestJob[], live: boolean): Task[] =>
        own.length === 0 ? [] : [task(name, own, live, context => runVitest(own, context))];

    const programs = jobs.filter(job => "run" in job);
    const tests = jobs.filter(job => "files" in job);
    const alone = tests.filter(({ files }) => files.some(file => file.alone));
    const shared = tests.filter(job => !alone.includes(job));
    const [withGuest, without] = [
        shared.filter(({ needs }) => needs?.packs),
        shared.filter(({ needs }) => !needs?.packs),
    ];

    // Vitest has two workers. Only these tests put up with a third process, and they use what a long build leaves idle.
    await runQueue(
        [...programs.filter(({ slow }) => !slow).map(ofProgram), ...ofVitest("tests without a guest", without, false)],
        SLOTS,
        signal,
    );
    await runQueue(
        [...ofVitest("tests with a guest", withGuest, true), ...alone.flatMap(job => ofVitest(job.name, [job], true))],
        1,
        signal,
    );
    await runQueue(programs.filter(({ slow }) => slow).map(ofProgram), SLOTS, signal);
    return blocked;
}
