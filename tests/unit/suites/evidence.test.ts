/** What real changes to this project make stale. No committed record is read. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { codeInputs } from "../../../src/authoring/passes/code-inputs";
import { repositoryPins, sourceInputs } from "../../../src/authoring/passes/image-inputs";
import { PassRecords } from "../../../src/authoring/passes/records";
import { root } from "../../../src/shared/node/project";
import type { Touched } from "../../../src/image/trace/trace";
import { copyProject } from "../../suites/copy-project";
import { Evidence, type AllInputs } from "../../suites/evidence/evidence";
import { statusOf } from "../../suites/evidence/status";
import type { Job } from "../../suites/job";
import { lessonJob, smokeJob } from "../../suites/jobs/lesson";
import { testFileJob } from "../../suites/jobs/test-files";
import { readProject } from "../../suites/selection/project";

const LONG = { timeout: 600_000 };
const project = await readProject({});
const [image, code] = [await sourceInputs(await repositoryPins()), codeInputs()];
const copy = copyProject();
symlinkSync(join(root, "node_modules"), join(copy, "node_modules"));
afterAll(() => rmSync(copy, { recursive: true }));

/** The inputs of the project with these replacements in its files. */
function inputsWith(...edits: [path: string, from: string | RegExp, to: string][]): AllInputs {
    for (const [path, from, to] of edits) {
        const text = readFileSync(join(root, path), "utf8");
        expect(text).toMatch(from);
        writeFileSync(join(copy, path), text.replace(from, to));
        onTestFinished(() => writeFileSync(join(copy, path), text));
    }
    const argv = ["--import=tsx", "tests/suites/evidence/inputs-main.ts"];
    return JSON.parse(
        execFileSync(process.execPath, argv, { cwd: copy, encoding: "utf8", maxBuffer: Infinity }),
    ) as AllInputs;
}

function withoutRecords(other?: AllInputs) {
    const course = mkdtempSync(join(tmpdir(), "drydock-records-"));
    onTestFinished(() => rmSync(course, { recursive: true }));
    const lessons = project.lessons.map(entry => ({ ...entry, chosen: { ...entry.chosen!, course } }));
    const open = (change = {}) =>
        new Evidence(
            { ...project, lessons },
            new PassRecords({ ...image, ...change }, code),
            other,
            join(course, "tests.json"),
        );
    const evidence = open();
    return {
        open,
        evidence,
        lessons,
        entry: (id: string) => lessons.find(one => one.id === id)!,
        async finish(job: Job, touched: Touched[], failures: string[] = []) {
            const ranIn = job.subject?.kind === "lesson" ? job.subject.ranIn : undefined;
            await (
                await evidence.recorder(job)
            )({ job, passed: 1, failures, seconds: 3, touched, ranIn });
        },
    };
}

const fileJob = (path: string): Job => testFileJob(project.tests.find(file => file.path === path)!);
const NATIVE: Touched = { kind: "guest", native: true };
const IN_VM: Touched = { kind: "guest", native: false };
const PYTHON: Touched = { kind: "preloaded", ref: "python:3.13-slim" };

test("the Python image affects what uses it and no JVM; comments, sentences and the date, nothing", LONG, async () => {
    const { evidence, entry, lessons, finish } = withoutRecords(
        inputsWith(
            ["vm-images/hub/python/Dockerfile", /$/, "ENV CHANGED=1\n"],
            ["vm-images/image.lock.json", /"date": "\d{4}/, '"date": "2001'],
            ["src/machine/agent/yamux.ts", /^/, "// A comment.\n"],
            ["src/image/builder/stages/kernel/kernel.ts", "apt downloaded no kernel source.", "No source."],
            ["src/course/checks/kinds/container/state.ts", /`The container /, "`Your container "],
        ),
    );
    const [flask, lifecycle] = [
        lessonJob(entry("images/flask"), "native"),
        lessonJob(entry("containers/lifecycle"), "vm"),
    ];
    const redis = fileJob("tests/machine/packs/redis.test.ts");
    // before there is a record, by what their texts name
    const inBrowser = ["flask", "notices"].map(name => fileJob(`tests/e2e/${name}.test.ts`));
    const affected = [flask, lifecycle, ...inBrowser].map(job => evidence.changesOf(job).includes("image python"));
    expect(affected).toEqual([true, false, true, false]);

    await finish(flask, [NATIVE, PYTHON]);
    for (const job of [lifecycle, redis]) await finish(job, [IN_VM]);
    expect([flask, lifecycle, redis].map(job => evidence.changesOf(job))).toEqual([["image python"], [], []]);

    const jvms = [
        ...lessons.filter(({ id }) => id.startsWith("data/")).map(lesson => lessonJob(lesson, "vm")),
        ...project.tests.filter(({ prebuilt }) => /kafka|cassandra|hdfs|spark/.test(String(prebuilt))).map(testFileJob),
    ];
    expect(jvms.length).toBeGreaterThanOrEqual(8);
    // the page counts with its comments and sentences
    for (const job of jvms) expect(evidence.changesOf(job), job.name).toEqual(job.suite === "e2e" ? ["page"] : []);
});

test("v86's patch affects every lesson in the VM, and none that runs natively", LONG, () => {
    const { evidence, lessons } = withoutRecords(
        inputsWith(["src/machine/v86/image/patch-emulator.ts", /$/, "Math.random();\n"]),
    );
    for (const lesson of lessons) {
        expect(evidence.changesOf(lessonJob(lesson, "vm"))).toContain("VM emulator");
        expect(evidence.changesOf(lessonJob(lesson, "native"))).toEqual([]);
    }
});

test("the emulator's code counts only for a test that has used the emulator", LONG, async () => {
    const { evidence, finish } = withoutRecords();
    const job = fileJob("tests/machine/packs/npm.test.ts");
    const inputsAfter = async (guest: Touched) => {
        await finish(job, [guest]);
        const standing = evidence.standingOf(job);
        return standing.kind === "valid" ? Object.keys(standing.pass.inputs) : expect.fail("no pass");
    };
    expect(await inputsAfter(IN_VM)).toContain("VM code");
    expect((await inputsAfter(NATIVE)).filter(name => name.startsWith("VM"))).toEqual([]);
});

test("a failure removes a pass, and a smoke test gives none", LONG, async () => {
    const { evidence, entry, finish } = withoutRecords();
    const [inVm, smoke] = [lessonJob(entry("containers/data"), "vm"), smokeJob(entry("containers/data"))];
    await finish(smoke, [IN_VM]);
    expect(evidence.standingOf(inVm).kind).toBe("none");
    const redis = fileJob("tests/machine/packs/redis.test.ts");
    for (const [job, refuting] of [
        [inVm, smoke],
        [redis, redis],
    ] as const) {
        await finish(job, [IN_VM]);
        expect(evidence.standingOf(job).kind).toBe("valid");
        await finish(refuting, [IN_VM], ["it broke"]);
        expect(evidence.standingOf(job).kind).toBe("none");
    }
});

test("the status says what has passed, what is stale and why", LONG, async () => {
    const { open, finish } = withoutRecords();
    const jobs = ["npm", "redis", "nats"].map(name => fileJob(`tests/machine/packs/${name}.test.ts`));
    await finish(jobs[0]!, [NATIVE]);
    await finish(jobs[1]!, [IN_VM]);
    expect(statusOf(jobs, [], open({ "VM emulator": "patched" })).split("\n")).toEqual([
        "Passed on today's content (1):",
        expect.stringMatching(/npm\.test\.ts +\d{4}-\d\d-\d\d at .* in 3 s on .*Node\.js/),
        "",
        "Stale (1):",
        expect.stringMatching(/redis\.test\.ts +changed since .*: VM emulator$/),
        "",
        "No pass (1):",
        expect.stringMatching(/nats\.test\.ts +has no recorded pass$/),
        "",
        "1 of the release run's 3 jobs have passed. `npm test -- --all` runs the rest.",
    ]);
});
