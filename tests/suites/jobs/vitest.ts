/** Runs test files with Vitest and reads its report. */
import { randomUUID } from "node:crypto";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { root } from "../../../src/shared/node/project";
import type { JobContext, Outcome } from "../job";
import { npmProgram, runProgram, type ProgramResult } from "../program";
import type { ProjectName } from "../projects";

export interface VitestReport {
    testResults: {
        name: string;
        status: string;
        message: string;
        assertionResults: { status: string; fullName: string; failureMessages: string[] }[];
    }[];
}

/** With one worker: a job has one slot. */
export async function runVitest(project: ProjectName, files: readonly string[], context: JobContext): Promise<Outcome> {
    const file = join(tmpdir(), `drydock-vitest-${randomUUID()}.json`);
    // --update=none: a missing snapshot fails instead of being written into the tree
    const options = [
        `--project=${project === "unit" ? "unit:*" : project}`,
        "--maxWorkers=1",
        "--update=none",
        "--reporter=default",
        "--reporter=json",
    ];
    let output = "";
    const log = (text: string): void => {
        output += text;
        context.log(text);
    };
    const { code } = await runProgram(
        [npmProgram("vitest"), "run", ...options, `--outputFile.json=${file}`, ...files.map(path => join(root, path))],
        { ...context, log },
    );
    const name = files.length === 1 ? files[0]! : project;
    if (!existsSync(file)) return { passed: 0, failures: [`${name}: Vitest exited with status ${code} and no report`] };
    const report = JSON.parse(readFileSync(file, "utf8")) as VitestReport;
    rmSync(file);
    return vitestOutcome(name, { code, text: output }, report, path => readFileSync(path, "utf8"));
}

/** `code` and `text`: Vitest's exit status and output. `sourceOf` reads a test file. */
export function vitestOutcome(
    name: string,
    { code, text }: ProgramResult,
    { testResults }: VitestReport,
    sourceOf: (path: string) => string,
): Outcome {
    const outcome = { passed: 0, failures: [] as string[], skipped: [] as string[] };
    for (const { name: path, status, message, assertionResults: tests } of testResults) {
        const file = relative(root, path);
        const failed = tests.filter(test => test.status === "failed");
        const skipped = tests.filter(test => test.status !== "failed" && test.status !== "passed");
        outcome.passed += tests.length - failed.length - skipped.length;
        for (const test of failed)
            outcome.failures.push(`${file}: ${test.fullName}\n${beginningOf(test.failureMessages)}`);
        // a file that does not load, or whose beforeAll throws, has no failed test
        if (status === "failed" && failed.length === 0)
            outcome.failures.push(`${file}: ${message.split("\n")[0] || "failed outside its tests"}`);
        if (skipped.length === 0) continue;
        const why = status === "failed" && failed.length === 0 ? "its setup failed" : skipConditions(sourceOf(path));
        outcome.skipped.push([`${file}: ${why}`, ...skipped.map(test => `      ${test.fullName}`)].join("\n"));
    }
    // an error outside any test is not in the report
    if (code !== 0 && outcome.failures.length === 0) {
        const error = /⎯ (?:Unhandled (?:Rejection|Error)|Uncaught Exception) ⎯+\n(.*)/s.exec(
            stripVTControlCharacters(text),
        );
        outcome.failures.push(
            `${name}: Vitest exited with status ${code}${error ? `\n${beginningOf([error[1]!])}` : ""}`,
        );
    }
    return outcome;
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
