import { describe, expect, test } from "vitest";
import { parseCourse } from "../../../src/course/format/parse/parse";
import { SMOKE_LESSON as SMOKE } from "../../suites/jobs/lesson";
import { buildNeeds } from "../../suites/jobs/set-up";
import { testOptions } from "../../suites/options";
import { Changes } from "../../suites/selection/changes";
import { planRun, type Plan } from "../../suites/selection/plan";
import type { LessonEntry } from "../../suites/selection/project";
import { findTestFiles } from "../../suites/selection/test-files";
import { course, kinds } from "../course/format/fixture";

const SLOW = "// @module-tag slow\n";
const KIND = "src/course/checks/kinds/file/file.ts";
const sources: Record<string, string> = {
    "tests/unit/a.test.ts": "",
    "tests/unit/b.test.ts": "",
    "tests/integration/go.test.ts": "",
    "tests/integration/kills.test.ts": SLOW,
    "tests/machine/checks.test.ts": '// @packs redis\nimport "./helper";',
    "tests/machine/php.test.ts": '// @tests-packs php\nimport "./helper";',
    "tests/e2e/page.test.ts": `import "../../${KIND}";`,
    "tests/e2e/long.test.ts": SLOW,
    "tests/endurance/swarm.test.ts": "// @prebuilt playground/swarm",
    "tests/tools/style/style.test.ts": "",
    "tests/tools/go.test.ts": "",
    "tests/machine/helper.ts": 'import "../../src/cli/a";\nimport type { T } from "../../src/cli/types";',
    "src/cli/a.ts": "",
    "src/cli/types.ts": "",
    [KIND]: "",
};
const read = (path: string): string => sources[path] ?? "";
const tests = findTestFiles(Object.keys(sources), read);
const [KILLS, CHECKS, PHP, PAGE, LONG, SWARM] = tests.slice(3, -2).map(({ path }) => path) as [string, ...string[]];

const small = parseCourse(course(), kinds).course.parts[0]!.lessons[0]!;
const lesson = (id: string, more = {}): LessonEntry => ({
    id,
    folder: `lessons/${id}`,
    lesson: { ...small, id, ...more },
    vmOnly: "cluster" in more,
});
const lessons = [
    lesson("a/pods", { cluster: { kubernetes: true } }),
    lesson(SMOKE, { steps: [] }),
    lesson("a/redis", { requires: { ...small.requires, images: ["redis:8"] } }),
    lesson("a/plain"),
];

const refuse = (): never => expect.fail("this run must not ask for records");

/** `due`: the jobs without a valid record. */
function plan(line: string, { due, changed = [] }: { due?: string[] | "all"; changed?: string[] } = {}): Plan {
    const options = testOptions(line.split(" ").filter(Boolean));
    const files = [...Object.keys(sources), ...changed];
    const project = {
        files,
        tests,
        lessons,
        changes: options.since === undefined ? undefined : new Changes(changed, files, read),
        pathOf: (word: string) => word,
    };
    return planRun(options, project, due ? ({ name }) => due !== "all" && !due.includes(name) : refuse);
}
const names = ({ jobs }: Plan): string[] => jobs.map(({ name }) => name);
const withGuest = ({ jobs }: Plan): string[] => jobs.filter(({ needs }) => needs?.packs).map(({ name }) => name);
const FIXED = [CHECKS, PAGE, `${SMOKE}, once`];

describe("npm test", () => {
    test("runs a fixed set, without a look at any record", () => expect(withGuest(plan(""))).toEqual(FIXED));

    test("leaves out the slow jobs, and says so", () => {
        expect(plan("").omitted.map(({ name }) => name)).toEqual([
            ...[KILLS, PHP, LONG, SWARM],
            ...["a/pods in the VM", SMOKE, "a/redis", "a/plain"],
        ]);
    });

    test("builds only what its jobs need", () => {
        const { jobs } = plan("");
        expect(buildNeeds(jobs)).toEqual({
            image: true,
            anyBase: true,
            page: true,
            packs: ["redis"],
            prebuilt: [],
        });
        expect(buildNeeds(plan("--only types,style,unit,integration,agent,conformance,lint").jobs)).toBeUndefined();
    });

    test("the unit tests need nothing installed, and the integration tests need Go", () => {
        expect(plan("--only unit,integration").jobs.map(({ name, needs }) => [name, needs])).toEqual([
            ["unit", { go: false, skopeo: false, shellcheck: false, debian: [] }],
            ["integration", expect.objectContaining({ go: true })],
        ]);
    });

    test("a slow suite runs whole when it is named, with the checkpoints that it starts from", () => {
        const named = plan("--only endurance");
        expect(names(named)).toEqual([SWARM]);
        expect(buildNeeds(named.jobs)).toMatchObject({
            anyBase: false,
            prebuilt: ["playground/swarm"],
        });
        expect(named.omitted).toContainEqual({ suite: "unit", why: "not in --only" });
    });

    test("files, folders and lessons that are named run whether or not they are slow", () => {
        expect(names(plan(`${PHP} tests/e2e a/plain a/pods`))).toEqual([
            PHP,
            PAGE,
            LONG,
            "a/plain",
            "a/pods in the VM",
        ]);
        expect(names(plan("--all a/plain"))).toEqual(["a/plain in the VM"]);
    });

    test("one unit test file does not stand for the suite", () => {
        expect(plan("tests/unit/a.test.ts").jobs).toMatchObject([{ name: "unit", partial: true }]);
    });

    test.each([
        ["--only units", 'no suite "units"'],
        ["tests/mach", 'no test file or lesson "tests/mach"'],
        ["--only unit a/plain", '"a/plain" in unit'],
        ["--all --changed", "choose --all or --changed"],
        ["--changed main", "--since"],
        ["--due --all", "--due does not go with"],
        ["--status --record", "--status runs nothing"],
        ["--budget 1h", "a number of minutes"],
        ["--budget 99999", "a number of minutes"],
    ])("refuses %s", (line, message) => expect(() => plan(line)).toThrow(message));
});

describe("with records", () => {
    test("--all leaves nothing out, and solves every lesson in the VM", () => {
        const all = plan("--all", { due: "all" });
        expect(all.omitted).toEqual([]);
        expect(withGuest(all)).toEqual([CHECKS, PHP, PAGE, LONG, SWARM, ...lessons.map(({ id }) => `${id} in the VM`)]);
    });

    test("--all records, and resumes with what has not passed on today's content", () => {
        expect(testOptions(["--all"]).record).toBe(true);
        const due = [PAGE!, "a/plain in the VM"];
        expect(names(plan("--all", { due }))).toEqual(due);
    });

    const due = [CHECKS!, PHP!, "a/plain"];

    test("--due runs the slow jobs without a valid pass", () => {
        expect(names(plan("--due", { due }))).toEqual([PHP, "a/plain"]);
    });

    test("--record alone adds them to the fixed set", () => {
        expect(names(plan("--record", { due })).sort()).toEqual([...names(plan("")), PHP, "a/plain"].sort());
    });
});

describe("--changed", () => {
    test("runs nothing without a change", () => expect(names(plan("--changed"))).toEqual([]));

    test("the linters run after any change, and Go's tests after one that is no module", () => {
        const tools = (path: string) => plan("--changed --only style,agent", { changed: [path] }).jobs;
        expect(tools(KIND).map(job => [job.name, "related" in job])).toEqual([
            ["style", false],
            ["agent", true],
        ]);
        expect(tools("vm-images/agent/link.go")[1]).not.toHaveProperty("related");
    });

    test.each([
        ["docs/reference/hub.md", []],
        ["src/cli/types.ts", []],
        ["src/cli/a.ts", [CHECKS]],
        ["src/web/ui/Page.svelte", [PAGE]],
        ["tests/machine/helper.ts", [CHECKS, PHP]],
        [LONG!, [LONG]],
        ["vm-images/rootfs/etc/profile", [CHECKS, PAGE]],
        ["vm-images/hub/php/bin/docker-php-entrypoint", [CHECKS, PHP, PAGE]],
        ["src/image/builder/recipes/languages/php.ts", [CHECKS, PHP, PAGE]],
        ["lessons/a/pods/lesson.yaml", ["a/pods in the VM"]],
        [KIND, [CHECKS, "a/plain"]],
    ])("%s runs %j with a guest", (path, expected) => {
        expect(withGuest(plan("--changed", { changed: [path] }))).toEqual(expected);
    });

    test("Vitest finds the unit tests of a changed module, but any test may read another file", () => {
        const unit = (...changed: string[]) => plan("--changed --only unit", { changed }).jobs[0];
        expect(unit(KIND)).toMatchObject({ related: [KIND, "tests/architecture.test.ts"], partial: true });
        for (const path of ["docs/README.md", "tests/unit/fixtures/old.json", "vite.config.ts"])
            expect(unit(KIND, path)).not.toHaveProperty("related");
    });

    test("a change of the tools runs every tool and the fixed set's test files", () => {
        const only = "--only types,style,unit,integration,agent,conformance,lint,machine,e2e";
        expect(names(plan(`--changed ${only}`, { changed: ["package-lock.json"] }))).toEqual(names(plan(only)));
    });
});
