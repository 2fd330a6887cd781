import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { root } from "../../../src/shared/node/project";
import type { Job } from "../../suites/job";
import { goOutcome } from "../../suites/jobs/go";
import { solveOutcome } from "../../suites/jobs/lesson";
import { vitestOutcome } from "../../suites/jobs/vitest";
import { runJobs } from "../../suites/run-jobs";
import { summaryOf } from "../../suites/summary";

function vitest(code: number, status: string, ...statuses: string[]) {
    const assertionResults = statuses.map(one => ({ status: one, fullName: `is ${one}`, failureMessages: ["why"] }));
    const testResults = [{ name: join(root, "a.test.ts"), status, message: "", assertionResults }];
    return vitestOutcome(
        "unit",
        { code, text: "" },
        { testResults },
        () => 'describe.skipIf(!has("pip"))("pip", () => {});',
    );
}

test("Vitest: a skipped test is named with its condition", () => {
    expect(vitest(0, "passed", "passed", "skipped")).toEqual({
        passed: 1,
        failures: [],
        skipped: ['a.test.ts: skipIf(!has("pip"))\n      is skipped'],
    });
});

test("Vitest: a failed test, a failed hook and an error outside any test each count once", () => {
    expect(vitest(1, "failed", "failed").failures).toEqual(["a.test.ts: is failed\n    why"]);
    expect(vitest(1, "failed", "skipped").failures).toEqual(["a.test.ts: failed outside its tests"]);
    expect(vitest(1, "passed", "passed").failures).toEqual(["unit: Vitest exited with status 1"]);
});

test("Vitest: an error outside any test is quoted from the output", () => {
    const text =
        "⎯⎯ Unhandled Errors ⎯⎯\n\nCaught 1.\n\n\x1b[31m⎯⎯\x1b[39m Unhandled Rejection \x1b[31m⎯⎯\x1b[39m\nError: aborted";
    expect(vitestOutcome("unit", { code: 1, text }, { testResults: [] }, () => "").failures).toEqual([
        "unit: Vitest exited with status 1\n    Error: aborted",
    ]);
});

test("Go: a skipped test is named with its reason, and a failed build fails", () => {
    const text = [
        { Action: "pass", Test: "TestA" },
        { Action: "output", Test: "TestB", Output: "    b_test.go:7: set SLOW=1\n" },
        { Action: "skip", Test: "TestB" },
        { Action: "skip" },
    ]
        .map(event => JSON.stringify(event))
        .join("\n");
    expect(goOutcome("agent", { code: 1, text }, () => undefined)).toEqual({
        passed: 1,
        failures: ["agent: go test exited with status 1"],
        skipped: ["agent: TestB: set SLOW=1"],
    });
});

test("solve: a native failure that the VM passes is noted, and no report is a failure", () => {
    const solved = { ranIn: "vm", nativeFailure: "no cgroups", results: { tests: [{ name: "t", status: "pass" }] } };
    expect(solveOutcome("a/b", { code: 0, text: JSON.stringify({ lessons: [solved] }) })).toEqual({
        passed: 1,
        failures: [],
        ranIn: "vm",
        ownWork: [],
        notes: ["a/b passed in the VM but failed natively: no cgroups"],
    });
    expect(solveOutcome("a/b", { code: 1, text: "" }).failures).toHaveLength(1);
});

test("solve: a false claim in the text is a failure, and the steps that needed work are recorded", () => {
    const prose = [
        { step: "one", ownWork: true },
        { step: "two", ownWork: false, problem: "it is false" },
    ];
    const solved = { ranIn: "native", prose, results: { tests: [] } };
    expect(solveOutcome("a/b", { code: 1, text: JSON.stringify({ lessons: [solved] }) })).toMatchObject({
        passed: 1,
        failures: ["solve a/b: the text of two: it is false"],
        ownWork: ["one"],
    });
});

test("each job's output comes in one piece, and the summary names what failed, was skipped or did not run", async () => {
    const logs = mkdtempSync(join(tmpdir(), "drydock-logs-"));
    onTestFinished(() => rmSync(logs, { recursive: true }));
    const chatty = (name: string): Job => ({
        suite: "unit",
        name,
        seconds: 9,
        async run({ log }) {
            log(`${name} begins\n`);
            await setImmediate();
            log(`${name} ends\n`);
            return { passed: 2, failures: [], skipped: [`${name}: no pip`] };
        },
    });
    const jobs: Job[] = [
        chatty("a"),
        chatty("b"),
        { suite: "types", name: "tsc", seconds: 1, run: () => Promise.reject(new Error("not found")) },
        { ...chatty("eslint"), suite: "style", seconds: 1, after: ["tsc"] },
    ];
    let printed = "";
    const { finished, blocked } = await runJobs(jobs, {
        logs,
        print: text => void (printed += text),
        onFinished: () => undefined,
        signal: new AbortController().signal,
    });
    expect(printed).toContain("a begins\na ends\n");
    expect(printed).toContain("b begins\nb ends\n");
    const timed = finished.map(one => ({ ...one, seconds: 3 }));
    expect(summaryOf(timed, blocked, 6)).toMatchInlineSnapshot(`
      "
      Not run:
        style: tsc failed
            eslint

      Skipped:
        a: no pip
        b: no pip

      suite         passed   failed  seconds
      types              0        1        3
      unit               4        0        6
      6 s in all, two jobs at a time
        failed: tsc: not found

      4 passed, 1 failed"
    `);
});
