/** Runs the files of several jobs in one Vitest run, and reads each job's outcome from its report. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { root } from "../../../src/shared/node/project";
import type { Finished, JobContext, Outcome, VitestJob } from "../job";
import { runProgram, script } from "../program";
import { readText } from "../selection/project";
import type { FileResult, RunResult, VitestRequest } from "./vitest-main";

export interface VitestReport {
    lines: readonly (FileResult | RunResult)[];
    /** Vitest's exit status; undefined if it was stopped. */
    code: number | undefined;
}

export async function runVitest(jobs: readonly VitestJob[], context: JobContext): Promise<Finished[]> {
    const files = jobs.flatMap(job => job.files);
    const absolute = (path: string): string => join(root, path);
    const request: VitestRequest = {
        projects: [...new Set(files.map(({ project }) => (project === "unit" ? "unit:*" : project)))],
        files: files.map(({ path }) => absolute(path)),
        related: jobs.some(job => job.related)
            ? jobs.flatMap(job => job.related ?? job.files.map(({ path }) => path)).map(absolute)
            : undefined,
    };
    const folder = mkdtempSync(join(tmpdir(), "drydock-vitest-"));
    try {
        writeFileSync(join(folder, "request.json"), JSON.stringify(request));
        const { code } = await runProgram(script("tests/suites/jobs/vitest-main.ts", folder), context);
        // what follows the last line break is empty, or was cut off
        const written = readFileSync(join(folder, "results.jsonl"), { encoding: "utf8", flag: "a+" }).split("\n");
        const lines = written.slice(0, -1).map(line => JSON.parse(line) as FileResult | RunResult);
        return vitestOutcomes(jobs, { lines, code: context.signal.aborted ? undefined : code }, readText);
    } finally {
        rmSync(folder, { recursive: true });
    }
}

/** After a stop, a job whose files have not all finished is left out, unless one of them has failed. */
export function vitestOutcomes(
    jobs: readonly VitestJob[],
    { lines, code }: VitestReport,
    read: (path: string) => string,
): Finished[] {
    const results = new Map(lines.filter(line => "path" in line).map(line => [relative(root, line.path), line]));
    const finished = jobs.flatMap((job): Finished[] => {
        const own = job.files.flatMap(({ path }) => results.get(path) ?? []);
        const outcomes = own.map(result => fileOutcome(result, read));
        const failures = outcomes.flatMap(outcome => outcome.failures);
        const missing = job.related ? [] : job.files.filter(({ path }) => !results.has(path));
        if (code !== undefined) failures.push(...missing.map(({ path }) => `${path}: Vitest reported no result`));
        else if (failures.length === 0 && own.length < job.files.length) return [];
        return [
            {
                job,
                passed: outcomes.reduce((sum, { passed }) => sum + passed, 0),
                failures,
                skipped: outcomes.flatMap(({ skipped }) => skipped),
                seconds: own.reduce((sum, { seconds }) => sum + seconds, 0),
            },
        ];
    });

    const unhandled = lines.flatMap(line => ("unhandled" in line ? line.unhandled : []));
    const failures = unhandled.map(error => `an error outside any test\n${beginningOf([error])}`);
    if (code && failures.length === 0 && finished.every(one => one.failures.length === 0))
        failures.push(`Vitest exited with status ${code}`);
    if (failures.length === 0) return finished;
    // any file may be the cause, so none gets a recorded pass
    return finished.map((one, index) => ({
        ...one,
        job: { ...one.job, partial: true },
        failures: index === 0 ? [...one.failures, ...failures] : one.failures,
    }));
}

function fileOutcome({ path, errors, tests }: FileResult, read: (path: string) => string): Required<Outcome> {
    const file = relative(root, path);
    const failed = tests.filter(({ state }) => state === "failed");
    const skipped = tests.filter(({ state }) => state === "skipped");
    const unfinished = tests.filter(({ state }) => state === "pending");
    const why = (): string => (errors.length > 0 ? "its setup failed" : skipConditions(read(file)));
    return {
        passed: tests.filter(({ state }) => state === "passed").length,
        failures: [
            ...(errors.length > 0 ? [`${file}: failed outside its tests\n${beginningOf(errors)}`] : []),
            ...failed.map(test => `${file}: ${test.name}\n${beginningOf(test.errors)}`),
            ...unfinished.map(test => `${file}: ${test.name}: did not finish`),
        ],
        skipped:
            skipped.length === 0
                ? []
                : [[`${file}: ${why()}`, ...skipped.map(({ name }) => `      ${name}`)].join("\n")],
    };
}

/** Vitest's report gives no reason for a skip, so the conditions are quoted from the source. */
function skipConditions(source: string): string {
    const calls = source.matchAll(/\b(?:skipIf|runIf|skip|todo)\((?:[^()\n]|\([^()\n]*\))*\)/g);
    return [...new Set([...calls].map(([call]) => call))].join(", ") || "no condition found in the file";
}

/** Whoever sees only the end of a long log must still learn why a test failed. */
const beginningOf = (messages: string[]): string =>
    messages
        .join("\n")
        .split("\n", 6)
        .map(line => `    ${line.slice(0, 300)}`)
        .join("\n");
