/** Projects that are marked by an existing test suite, from `new project --tests` to a grader's folder. */
// @module-tag slow
// @packs pip node
import { spawnSync } from "node:child_process";
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { newCourse, newLesson } from "../../../src/authoring/new/create";
import { readCatalog } from "../../../src/classroom/verify/catalog";
import { grader } from "../../../src/cli/commands/grader";
import { suiteSources } from "../../../src/cli/suite-sources";
import { checkKinds } from "../../../src/course/checks/registry";
import type { Lesson } from "../../../src/course/format/lesson";
import { parseLesson } from "../../../src/course/format/parse/parse-lesson";
import type { RubricRun } from "../../../src/course/project/results";
import { runRubric } from "../../../src/course/project/run-rubric";
import { openHeadless } from "../../../src/image/headless/headless";
import { nativeIfPossible } from "../machine";
import { FLAWED, FORGERY, PYTEST, SOLUTION } from "./suite-files";

const MINUTES = 60_000;
const work = mkdtempSync(join(tmpdir(), "drydock-suite-"));
const course = join(work, "course");
let [project, folder]: [Lesson | undefined, string] = [undefined, ""];

function write(name: string, files: Record<string, string>): string {
    for (const [path, text] of Object.entries(files)) {
        mkdirSync(dirname(join(work, name, path)), { recursive: true });
        writeFileSync(join(work, name, path), text);
    }
    return join(work, name);
}

async function run(lesson: Lesson, files: Record<string, string>): Promise<RubricRun["items"]> {
    const guest = await openHeadless({ native: nativeIfPossible, standIns: true });
    const options = { signal: AbortSignal.timeout(10 * MINUTES), native: nativeIfPossible };
    try {
        return (await runRubric(lesson, new Map(Object.entries(files)), guest, options)).items;
    } finally {
        guest.close();
        await guest.machine.stop();
    }
}

const statuses = (items: RubricRun["items"]) => Object.entries(items).map(([id, { status }]) => `${id} ${status}`);
const notPassed = (items: RubricRun["items"]) => statuses(items).filter(line => !line.endsWith(" passed"));

function projectWith(suite: string, checks: string, tests: Record<string, string>): Lesson {
    const lessonMd = readFileSync(join(folder, "lesson.md"), "utf8").replace(/^suite:.*/m, `suite: ${suite}`);
    const files = Object.entries(tests).map(([path, text]) => [`tests/${path}`, text] as const);
    const all = new Map([["lesson.md", lessonMd], ["checks.yaml", checks], ["solution/a", ""], ...files]);
    const { lesson, problems } = parseLesson("project", all, checkKinds, "");
    expect(problems).toEqual([]);
    return lesson!;
}

beforeAll(async () => {
    chmodSync(work, 0o755);
    const assignment = write("assignment", { ...SOLUTION, "tests/test_site.py": PYTEST });
    await newCourse(course);
    const suite = await suiteSources({ tests: join(assignment, "tests") });
    const created = await newLesson("basics/site", { course, project: true, suite });
    expect(created.failures).toEqual([]);
    folder = created.folder;
    project = (await readCatalog([course])).find("basics/site")!.withSeed("");
    return () => rmSync(work, { recursive: true });
}, 20 * MINUTES);

test("ten tests need under 30 lines", () => {
    const lines = ["lesson.md", "checks.yaml"].flatMap(name =>
        readFileSync(join(folder, name), "utf8").trim().split("\n"),
    );
    expect(project!.steps).toHaveLength(10);
    expect(lines.length).toBeLessThan(30);
});

test.each(Object.entries(FLAWED))(
    "a submission gets partial credit: %s",
    async (_, { files, fails }) => {
        expect(notPassed(await run(project!, files))).toEqual(fails.map(id => `${id} failed`));
    },
    10 * MINUTES,
);

test(
    "a forged report gains nothing",
    async () => {
        const items = await run(project!, FORGERY);
        expect(notPassed(items)).toEqual(["user failed"]);
        expect(items["user"]).toMatchObject({
            why: expect.stringContaining("test_user failed"),
            log: expect.stringContaining("assert"),
        });
    },
    10 * MINUTES,
);

test(
    "a container that joins the suite's processes holds the mark",
    async () => {
        const script = 'docker run --rm --pid "container:$(docker ps -q)" busybox sleep 3';
        const items = await run(
            projectWith(`{ image: "busybox:latest", run: '${script}' }`, "a: { test: a }", { a: "" }),
            {},
        );
        expect(items["a"]).toMatchObject({ status: "review", why: expect.stringContaining("--pid container") });
    },
    10 * MINUTES,
);

test(
    "unittest works, and a suite that hangs keeps what has passed",
    async () => {
        const tests = `import time, unittest
class Site(unittest.TestCase):
    def test_a(self): pass
    def test_b(self): self.assertEqual(1, 2)
    def test_c(self): time.sleep(9999)
`;
        const checks = 'a: { test: Site.test_a }\nb: { test: test_b }\nc: { test: test_c }\nd: { test: "*_a" }';
        const items = await run(
            projectWith("{ runner: unittest, minutes: 0.5 }", checks, { "testsite.py": tests }),
            {},
        );
        expect(statuses(items)).toEqual(["a passed", "b failed", "c review", "d review"]);
    },
    10 * MINUTES,
);

test(
    "Node's test runner works",
    async () => {
        const tests = `const { describe, it } = require("node:test");
const { execSync } = require("node:child_process");
describe("docker", () => {
    it("has Compose", () => void execSync("docker compose version"));
    it("has no such image", () => void execSync("docker image inspect nothing"));
    it.skip("later", () => {});
});`;
        const checks =
            "a: { test: docker.has Compose }\nb: { test: has no such image }\nc: { test: later }\nd: { test: absent }";
        const items = await run(
            projectWith("{ runner: node }", checks, { "site.test.js": tests, "helper.js": "process.exit(1)" }),
            {},
        );
        expect(statuses(items)).toEqual(["a passed", "b failed", "c failed", "d failed"]);
    },
    10 * MINUTES,
);

test(
    "a grader's folder works without root, a network or a PATH",
    async () => {
        const out = join(work, "grader");
        await grader.run([out, "--project", "basics/site", "--course", course]);
        const files = Object.entries(FLAWED["as root"].files).map(([path, text]) => [`unzipped/${path}`, text]);
        const submission = write("submission", Object.fromEntries(files));
        const results = join(work, "results");
        mkdirSync(results);
        chmodSync(results, 0o777);
        const asNobody =
            process.getuid!() === 0 ? ["--net", "--setuid", "65534", "--setgid", "65534"] : ["--user", "--net"];
        const flags = [
            "--gradescope",
            join(results, "gradescope.json"),
            "--prairielearn",
            join(results, "prairielearn.json"),
        ];
        const { status, stderr } = spawnSync(
            "/usr/bin/unshare",
            [...asNobody, join(out, "grade"), submission, ...flags],
            {
                env: { PATH: "/nowhere" },
                cwd: "/",
                encoding: "utf8",
            },
        );
        expect(status, stderr).toBe(1);
        const read = (name: string) => JSON.parse(readFileSync(join(results, `${name}.json`), "utf8"));
        expect(read("gradescope"), stderr).toMatchObject({ score: 90, extra_data: { needs_review: false } });
        expect(read("prairielearn")).toMatchObject({ gradable: true, score: 0.9 });
    },
    20 * MINUTES,
);
