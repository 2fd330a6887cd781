import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { Job, Outcome } from "../../suites/job";
import { lessonJob } from "../../suites/jobs/lesson";
import { TestRecords } from "../../suites/records";
import { findTestFiles } from "../../suites/selection/test-files";
import { statusOf } from "../../suites/status";

const docs = ["README.md", "docs/a.md"];
const shared = ["src/a.ts", "lessons/course.yaml", "lessons/p/a/x", "tests/machine/fixture.txt"];
const texts: Record<string, string> = {
    "tests/machine/script.ts": 'import "./of-script";',
    "tests/machine/of-script.ts": "",
    "tests/machine/a.test.ts": 'import "./of-a";',
    "tests/machine/of-a.ts": "",
    "tests/machine/b.test.ts": 'import "./of-b"; import "./of-script";',
    "tests/machine/of-b.ts": 'read("docs/a.md");',
};
const files = [...docs, ...shared, "lessons/p/b/x", ...Object.keys(texts)];
const jobOf = (path: string): Job => ({
    suite: "machine",
    name: path,
    files: findTestFiles([path], () => ""),
});
const origin = { commit: "abc", date: "2026-01-02", platform: "linux x64" };
const file = jobOf("tests/machine/a.test.ts");
const entry = { id: "p/a", folder: "lessons/p/a", lesson: undefined, vmOnly: false };
const [native, inVm] = [lessonJob(entry, false), lessonJob(entry, true)];

function newCache() {
    const folder = mkdtempSync(join(tmpdir(), "drydock-records-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const open = (changed?: string) =>
        new TestRecords(files, join(folder, "new/passes.json"), path => `${texts[path] ?? ""} // ${path === changed}`);
    const record = (job: Job, outcome: Partial<Outcome> = {}) =>
        open().record({ job, passed: 1, failures: [], seconds: 7.4, ...outcome }, origin);
    return { open, record, kindOf: (job: Job, changed?: string) => open(changed).standingOf(job).kind };
}

const script = ["tests/machine/script.ts", "tests/machine/of-script.ts"];

test.each([
    ["a test", file, [...shared, "lessons/p/b/x", ...script, "tests/machine/a.test.ts", "tests/machine/of-a.ts"]],
    [
        "a test that reads the docs",
        jobOf("tests/machine/b.test.ts"),
        [...docs, ...shared, "lessons/p/b/x", ...script, "tests/machine/b.test.ts", "tests/machine/of-b.ts"],
    ],
    ["a lesson", native, [...shared, ...script]],
    ["a whole suite", { suite: "style", name: "style", files: [] } satisfies Job, files],
])("the pass of %s goes stale only with what can affect it", (_, job, causes) => {
    const { record, kindOf } = newCache();
    record(job);
    expect(kindOf(job)).toBe("valid");
    expect(files.filter(path => kindOf(job, path) === "stale")).toEqual(causes);
});

test("a pass in the VM answers for a native run, but not the other way round", () => {
    const [one, other] = [newCache(), newCache()];
    one.record(inVm);
    other.record(native);
    expect([one.kindOf(native), other.kindOf(inVm)]).toEqual(["valid", "none"]);
});

test("a partial or skipped run gives no pass, and a failure removes one", () => {
    const { record, kindOf } = newCache();
    record({ ...file, partial: true });
    record(file, { passed: 0 });
    expect(kindOf(file)).toBe("none");
    record(file);
    record({ ...file, partial: true }, { failures: ["no"] });
    expect(kindOf(file)).toBe("none");
});

test("the status says what has passed, what is stale and why", () => {
    const { open, record } = newCache();
    for (const job of [file, native]) record(job);
    const records = open("tests/machine/of-a.ts");
    expect(statusOf([file, inVm], [native], job => records.standingOf(job)).split("\n")).toEqual([
        "Passed on today's content (1):",
        "  p/a                      2026-01-02 at abc in 7 s on linux x64",
        "",
        "Stale (1):",
        "  tests/machine/a.test.ts  changed since abc: tests/",
        "",
        "No pass (1):",
        "  p/a in the VM            has no recorded pass",
        "",
        "0 of 2 jobs have passed on this computer. `npm test -- --all` runs the rest.",
    ]);
});
