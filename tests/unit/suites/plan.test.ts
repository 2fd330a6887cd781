import { describe, expect, test } from "vitest";
import { buildNeeds, withSetup } from "../../suites/jobs/set-up";
import { testOptions } from "../../suites/options";
import { changesOf } from "../../suites/selection/changes";
import { planRun, SMOKE_LESSONS, type Plan } from "../../suites/selection/plan";
import type { LessonEntry, TestEntry } from "../../suites/selection/project";

const pass = (valid: boolean): TestEntry["pass"] => ({ valid, record: () => undefined });
const file = (project: TestEntry["project"], name: string, more: Partial<TestEntry> = {}): TestEntry => ({
    path: `tests/${project}/${name}.test.ts`,
    project,
    uses: [],
    tests: [],
    alone: false,
    ...more,
});
const tests = [
    file("unit", "a"),
    file("machine", "core", { uses: ["redis"] }),
    file("machine", "php", { tests: ["php"], pass: pass(true) }),
    file("machine", "ruby", { tests: ["ruby"], pass: pass(false) }),
    file("promises", "gcc", { tests: ["gcc"], pass: pass(true) }),
    file("promises", "ruby", { tests: ["ruby"], pass: pass(false) }),
    file("courses", "db", { tests: ["postgres"], pass: pass(false) }),
    file("e2e", "page"),
    file("endurance", "swarm", { prebuilt: ["playground/swarm"] }),
];
const SMOKE = SMOKE_LESSONS[0]!;
const recorded: unknown[] = [];
const lesson = (id: string, due: boolean, packs: string[]): LessonEntry => ({
    id,
    folder: `lessons/${id}`,
    packs,
    runs: 2,
    due,
    record: ranIn => recorded.push([id, ranIn]),
});
const lessons = [lesson(SMOKE, false, []), lesson("a/same", false, ["etcd"]), lesson("a/new", true, ["nats"])];

function plan(line: string, changed: string[] = []): Plan {
    const options = testOptions(line.split(" ").filter(Boolean));
    const files = [...tests.map(({ path }) => path), ...changed];
    const changes = options.since === undefined ? undefined : changesOf(changed, files, () => "");
    return planRun(options, { tests, lessons, shellScripts: ["x.sh"], changes, pathOf: word => word });
}
const names = ({ jobs }: Plan): string[] => jobs.map(({ name }) => name);
const slow = ({ jobs }: Plan): string[] => jobs.filter(({ needs }) => needs?.packs).map(({ name }) => name);

describe("npm test", () => {
    test("runs the core, the smoke test, and the packs and lessons that have changed", () => {
        expect(slow(plan(""))).toEqual([
            "tests/machine/core.test.ts",
            "tests/machine/ruby.test.ts",
            "tests/promises/ruby.test.ts",
            "tests/e2e/page.test.ts",
            `${SMOKE} in the VM`,
            "a/new",
        ]);
    });

    test("names the rest, with the reason", () => {
        expect(plan("").omitted.map(({ name, why }) => `${name}: ${why}`)).toEqual([
            "tests/machine/php.test.ts: unchanged since the recorded pass",
            "tests/promises/gcc.test.ts: unchanged since the recorded pass",
            "tests/courses/db.test.ts: runs with --all or --only courses",
            "tests/endurance/swarm.test.ts: runs with --all or --only endurance",
            "a/same: unchanged since the recorded pass",
        ]);
    });

    test("builds only what those jobs need, and only they wait for it", () => {
        const { jobs } = plan("");
        expect(buildNeeds(jobs)).toEqual({
            image: true,
            page: true,
            packs: ["redis", "ruby", "nats"],
            prebuilt: [SMOKE],
        });
        const waiting = withSetup(jobs).filter(({ after }) => after?.includes("setup"));
        expect(waiting.map(({ name }) => name)).toEqual(["lint", ...slow(plan(""))]);
        expect(buildNeeds(plan("--only types,style,unit,agent,conformance,lint").jobs)).toBeUndefined();
    });

    test("builds no cluster unless asked to: without a recorded pass, what needs one fails", async () => {
        const project = {
            tests: [file("machine", "pods", { tests: ["kubernetes"], pass: pass(false) })],
            lessons: [
                { ...lesson("a/pods", true, ["kubernetes"]), cluster: true },
                { ...lesson("a/swarm", false, ["nginx"]), cluster: true },
            ],
            shellScripts: [],
            changes: undefined,
            pathOf: (word: string) => word,
        };
        const jobs = (...more: string[]) => planRun(testOptions(["--only", "machine,solve", ...more]), project).jobs;
        expect(buildNeeds(jobs())).toBeUndefined();
        const context = { log: () => undefined, signal: new AbortController().signal };
        expect((await Promise.all(jobs().map(job => job.run(context)))).flatMap(({ failures }) => failures)).toEqual([
            expect.stringContaining("--record tests/machine/pods.test.ts"),
            expect.stringContaining("--record a/pods"),
        ]);
        for (const word of ["--record", "--all", "a/pods"])
            expect(buildNeeds(jobs(word))?.packs).toContain("kubernetes");
    });

    test("--all leaves nothing out", () => {
        const all = plan("--all");
        expect(all.omitted).toEqual([]);
        expect(slow(all)).toHaveLength(tests.length - 1 + lessons.length);
        expect(names(all)).toContain("a/same natively and in the VM");
    });

    test("tsc runs once, also for ESLint alone", () => {
        for (const line of ["", "--only style", "--only types"])
            expect(names(plan(line)).filter(name => name === "tsc")).toHaveLength(1);
    });

    test("promises and courses run whole when they are named", () => {
        expect(slow(plan("--only promises,courses"))).toHaveLength(3);
        expect(plan("--only courses").omitted).toContainEqual({ suite: "unit", why: "not in --only" });
    });

    test("endurance runs when it is named, with the checkpoints that it starts from", () => {
        const named = plan("--only endurance");
        expect(names(named)).toEqual(["tests/endurance/swarm.test.ts"]);
        expect(buildNeeds(named.jobs)?.prebuilt).toEqual(["playground/swarm"]);
    });

    test("files, folders and lessons that are named run whether or not they have changed", () => {
        expect(names(plan("tests/machine/php.test.ts tests/courses a/same"))).toEqual([
            "tests/machine/php.test.ts",
            "tests/courses/db.test.ts",
            "a/same",
        ]);
    });

    test("a smoke test records no pass, but its failure removes one", () => {
        const smoke = plan("--only solve").jobs[0]!;
        smoke.record!(true);
        expect(recorded).toEqual([]);
        smoke.record!(false);
        expect(recorded).toEqual([[SMOKE, undefined]]);
    });

    test.each([
        ["--only units", 'no suite "units"'],
        ["tests/mach", 'no test file or lesson "tests/mach"'],
        ["--only unit a/new", '"a/new" in unit'],
        ["--all --changed", "choose --all or --changed"],
        ["--changed main", "--since"],
    ])("refuses %s", (line, message) => expect(() => plan(line)).toThrow(message));
});

describe("--changed", () => {
    test.each<[string[], string[]]>([
        [[], []],
        [["docs/hub.md"], ["prettier"]],
        [["x.sh"], ["prettier", "shellcheck"]],
        [["tests/unit/a.test.ts"], ["tsc", "svelte-check", "prettier", "eslint", "unit"]],
        [["vm-images/agent/link_test.go"], ["prettier", "go test agent"]],
        [["vm-images/hub/redis/install"], ["prettier", "tests/machine/core.test.ts"]],
        [["vm-images/hub/ruby/install"], ["prettier", "tests/machine/ruby.test.ts", "tests/promises/ruby.test.ts"]],
        [["lessons/a/new/checks.yaml"], ["prettier", "tests/e2e/page.test.ts", "a/new"]],
        // its recorded pass is still valid
        [["lessons/a/same/lesson.md"], ["prettier", "tests/e2e/page.test.ts"]],
    ])("%j runs %j", (changed, expected) => expect(names(plan("--changed", changed))).toEqual(expected));

    test("a change of the guest affects every test that starts one, and a change of the tools everything", () => {
        expect(slow(plan("--changed", ["vm-images/kernel.config"]))).toEqual(slow(plan("")));
        expect(names(plan("--changed", ["package-lock.json"]))).toEqual(names(plan("")));
    });
});
