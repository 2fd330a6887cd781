/** `npm test`: selects jobs, sets up what they need, and runs them two at a time. */
import { join } from "node:path";
import type { Command } from "../../src/cli/command";
import { interrupted } from "../../src/host/interrupted";
import { root } from "../../src/host/project";
import { readDurations, recordDuration } from "./durations";
import { hasPassed } from "./job";
import { installTools, withSetup } from "./jobs/set-up";
import { testOptions, type TestOptions } from "./options";
import { runJobs, type Finished } from "./run-jobs";
import { planRun } from "./selection/plan";
import { readProject } from "./selection/project";
import { suiteNames, suites } from "./suites";
import { omissionLines, summaryOf } from "./summary";

export const test: Command = {
    name: "test",
    summary: "set up what is missing, then run the tests",
    help: `npm test [-- [--all | --changed | --since REVISION] [--only SUITE,…] [--record] [--list] [file | folder | lesson]…]

Tests the core, and every pack and lesson that has changed since its recorded pass. Installs and builds what those tests need, runs
two jobs at a time, names what it left out, and ends with "N passed, N failed". Each job's output is also in tests/output/logs.

What needs a cluster runs only when named, or with --record or --all. Otherwise it fails at once if its recorded pass is not valid.

  --all              everything: all packs, promises, courses, deployments, endurance, and every lesson natively and in the VM
  --changed          only what your changes can affect: the working tree, and commits that are not on main
  --since REVISION   as --changed, against another git revision
  --only SUITE,…     only these suites
  --record           write each pass at once to lessons/passes.json or tests/suites/pack-passes.json, and each job's duration to
                     tests/suites/durations.json; commit them. Partial runs add up. A failure removes the recorded pass
  --list             print the jobs and what they need; run nothing
  file, lesson       only these test files, folders of test files and lessons (images/flask), whether or not they have changed

Suites:
${suiteNames.map(name => `  ${name.padEnd(12)} ${suites[name]}`).join("\n")}

A test file says what it needs in comments above its first import:
  // @packs redis nginx      tests the core and uses these packs: always runs
  // @tests-packs postgres   tests these packs: runs when they, the core or the file have changed since the recorded pass
  // @cached                 a slow test of the VM: runs when anything that it loads has changed since the recorded pass
  // @prebuilt LESSON        starts from the prebuilt checkpoint of this lesson or playground
  // @alone                  needs both cores: no other job runs beside it`,

    async run(argv) {
        const started = performance.now();
        const options = testOptions(argv);
        const plan = planRun(options, await readProject(options));
        const durations = readDurations();
        const jobs = withSetup(plan.jobs).map(job => ({ ...job, seconds: durations[job.name] ?? job.seconds }));
        if (options.list) {
            for (const { suite, name, needs } of jobs)
                console.log(`${suite.padEnd(12)} ${name}${needs?.packs?.length ? `  (${needs.packs.join(" ")})` : ""}`);
            if (plan.omitted.length > 0) console.log(["\nNot run:", ...omissionLines(plan.omitted)].join("\n  "));
            return 0;
        }

        await installTools(jobs);
        const stop = new AbortController();
        void interrupted().then(() => stop.abort());
        const { finished, blocked } = await runJobs(jobs, {
            logs: join(root, "tests/output/logs"),
            print: text => void process.stdout.write(text),
            onFinished: one => (options.record ? record(one, options) : undefined),
            signal: stop.signal,
        });
        if (stop.signal.aborted) {
            console.error(`\nInterrupted after ${finished.length} of ${jobs.length} jobs.`);
            return 1;
        }

        const seconds = Math.round((performance.now() - started) / 1000);
        console.log(summaryOf(finished, [...plan.omitted, ...blocked], seconds));
        const nothingAffected = options.since !== undefined && jobs.length === 0;
        return finished.every(hasPassed) && (nothingAffected || finished.some(({ passed }) => passed > 0)) ? 0 : 1;
    },
};

function record(finished: Finished, { since }: TestOptions): void {
    const { job, seconds } = finished;
    job.record?.(hasPassed(finished) && finished.passed > 0);
    // the setup's duration depends on the cache, and with --changed a job may read only a few files
    if (hasPassed(finished) && job.suite !== "setup" && since === undefined) recordDuration(job.name, seconds);
}
