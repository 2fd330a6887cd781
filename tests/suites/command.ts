/** `npm test`: selects jobs, sets up what they need, and runs them two at a time. */
import { join } from "node:path";
import type { Command } from "../../src/cli/command";
import { interrupted } from "../../src/shared/node/interrupted";
import { root } from "../../src/shared/node/project";
import { buildCosts } from "./build-costs";
import { readDurations, recordDuration } from "./durations";
import type { Evidence } from "./evidence/evidence";
import { openEvidence } from "./evidence/open";
import { statusOf } from "./evidence/status";
import { hasPassed, type Job } from "./job";
import { installTools, withSetup } from "./jobs/set-up";
import { testOptions, type TestOptions } from "./options";
import { runRounds } from "./rounds";
import { runJobs, type Finished } from "./run-jobs";
import { planRun, type Known } from "./selection/plan";
import { readProject, type Project } from "./selection/project";
import { suiteNames, suites } from "./suites";
import { omissionLines, summaryOf } from "./summary";

/** For a selection that reads no record. */
const NOTHING_KNOWN: Known = { standingOf: () => ({ kind: "none", why: "" }), changesOf: () => [] };

export const test: Command = {
    name: "test",
    summary: "set up what is missing, then run the tests",
    help: `npm test [-- [--all | --changed | --since REVISION | --due] [--only SUITE,…] [--budget MINUTES] [--record] [--list]
            [--status] [file | folder | lesson]…]

Runs a fixed set of tests, the same on every computer and on every day. Installs and builds what they need, runs two jobs at a time,
names the slow jobs that it left out, and ends with "N passed, N failed". Each job's output is also in tests/output/logs.

  --changed          what your changes can affect, slow jobs included: the working tree, and commits that are not on main
  --since REVISION   as --changed, against another git revision
  --due              the slow jobs whose inputs have changed since their recorded pass. CI runs them after the fixed set
  --all              the release run: every suite, and every lesson in the VM. It records each pass, and leaves out what has passed
                     on today's content, so partial runs add up
  --budget MINUTES   stop after this time. The most affected jobs go first, and those that did not fit are listed
  --only SUITE,…     only these suites. A slow suite that is named runs whole
  --record           write each pass at once to lessons/passes.json or tests/suites/passes.json, and each job's duration to
                     tests/suites/durations.json; commit them. A failure removes the recorded pass. Alone, it adds the jobs of --due
  --status           print what has passed on today's content, what is stale and why; run nothing
  --list             print the jobs and what they need; run nothing
  file, lesson       only these test files, folders of test files and lessons (images/flask); with --all, lessons run in the VM

Suites:
${suiteNames.map(name => `  ${name.padEnd(12)} ${suites[name]}`).join("\n")}

A test file says what it needs in comments above its first import:
  // @slow                   is not in the fixed set
  // @packs redis nginx      uses these packs
  // @tests-packs postgres   tests these packs, and is slow
  // @prebuilt LESSON        starts from the prebuilt checkpoint of this lesson or playground
  // @debian firefox-esr     needs these Debian packages
  // @alone                  needs both cores: no other job runs beside it`,

    async run(argv) {
        const options = testOptions(argv);
        const project = await readProject(options);
        if (options.status) return printStatus(options, project);
        const { since, due, record, budget } = options;
        const evidence = since !== undefined || due || record ? await openEvidence(project, since) : undefined;
        const plan = planRun(options, project, evidence ?? NOTHING_KNOWN);
        const durations = readDurations();
        const jobs = plan.jobs.map(job => ({ ...job, seconds: durations[job.name] ?? job.seconds }));
        if (options.list) {
            for (const { suite, name, needs } of withSetup(jobs))
                console.log(`${suite.padEnd(12)} ${name}${needs?.packs?.length ? `  (${needs.packs.join(" ")})` : ""}`);
            if (plan.omitted.length > 0) console.log(["\nNot run:", ...omissionLines(plan.omitted)].join("\n  "));
            return 0;
        }

        const onFinished = record ? await recording(jobs, evidence!, options) : () => undefined;
        const stop = new AbortController();
        void interrupted().then(() => stop.abort());
        const { finished, omitted } = await runRounds(jobs, {
            // since this process started
            seconds: budget === undefined ? undefined : budget - process.uptime(),
            costs: buildCosts,
            signal: stop.signal,
            async run(round, signal) {
                await installTools(round);
                const print = (text: string): void => void process.stdout.write(text);
                const logs = join(root, "tests/output/logs");
                return runJobs(withSetup(round), { logs, print, traced: record, onFinished, signal });
            },
        });
        if (stop.signal.aborted) {
            console.error(`\nInterrupted after ${finished.length} jobs.`);
            return 1;
        }

        console.log(summaryOf(finished, [...plan.omitted, ...omitted], Math.round(process.uptime())));
        const mayRunNothing = finished.length === 0 && (evidence !== undefined || budget !== undefined);
        const hasTested = finished.some(({ passed }) => passed > 0) || (budget !== undefined && omitted.length > 0);
        return finished.every(hasPassed) && (mayRunNothing || hasTested) ? 0 : 1;
    },
};

async function printStatus(options: TestOptions, project: Project): Promise<number> {
    const jobsWith = (all: boolean): Job[] => planRun({ ...options, all, record: true }, project, NOTHING_KNOWN).jobs;
    const native = jobsWith(false).filter(({ subject }) => subject?.kind === "lesson" && subject.ranIn === "native");
    console.log(statusOf(jobsWith(true), native, await openEvidence(project)));
    return 0;
}

async function recording(
    jobs: readonly Job[],
    evidence: Evidence,
    { since }: TestOptions,
): Promise<(finished: Finished) => Promise<void>> {
    // with --changed, a tool reads only some of the files
    const whole = jobs.filter(({ subject }) => subject ?? since === undefined);
    const recorders = new Map(
        await Promise.all(whole.map(async job => [job.name, await evidence.recorder(job)] as const)),
    );
    return async finished => {
        const record = recorders.get(finished.job.name);
        await record?.(finished);
        if (record && hasPassed(finished)) recordDuration(finished.job.name, finished.seconds);
    };
}
