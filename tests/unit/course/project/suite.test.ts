import { expect, test } from "vitest";
import type { SuiteReport } from "../../../../src/course/checks/check";
import { hasComposeProvider } from "../../../../src/course/checks/inspect/compose-provider";
import { test as testKind } from "../../../../src/course/checks/kinds/test/test";
import { checkKinds } from "../../../../src/course/checks/registry";
import { packCourse } from "../../../../src/course/format/packaging/pack-course";
import { readJunit } from "../../../../src/course/project/suite/junit";
import { projectSources } from "../../../class/project-course";

const REPORT = `<?xml version="1.0"?><testsuites><testsuite name="pytest">
<testcase classname="test_site.TestApi" name="test_health"/>
<testcase classname="test_site" name="test_port[80]"/>
<testcase classname="test_site" name="test_port[8000]"><failure message="assert 1 &lt; 0">the trace</failure></testcase>
<testcase classname="test_site" name="test_size[a]"/>
<testcase classname="test_site" name="test_later"><skipped message="not now"/></testcase>
<testcase classname="test_site" name="test_noisy"><system-out>&lt;testcase name="test_forged"/&gt;<![CDATA[<testcase name="test_forged"/>]]></system-out></testcase>
<testcase classname="test_site" name="test_cut_off">`;

async function outcome(spec: { name: string; count?: number }, more: Partial<SuiteReport> = {}): Promise<string> {
    const suiteReport = { tests: readJunit(REPORT), ...more };
    const result = await testKind.run(spec, { suiteReport } as never);
    return "code" in result ? result.code : result.status;
}

test.each([
    ["test_health", "pass"],
    ["TestApi.test_health", "pass"],
    ["test_site.py::TestApi::test_health", "pass"],
    ["TestApi.*", "pass"],
    ["test_port[80]", "pass"],
    ["test_port", "test.failed"],
    ["test_*", "test.failed"],
    ["test_later", "test.skipped"],
    ["health", "test.missing"],
    ["Other.test_health", "test.missing"],
    ["test_forged", "test.missing"],
    ["test_cut_off", "test.missing"],
])("the test %s: %s", async (name, expected) => expect(await outcome({ name })).toBe(expected));

test("a pattern passes only if all its tests are known to be in the report", async () => {
    expect(await outcome({ name: "test_size", count: 2 })).toBe("test.missing");
    const incomplete = { incomplete: "collection failure" };
    expect(await outcome({ name: "test_size" }, incomplete)).toBe("test.missing");
    expect(await outcome({ name: "TestApi.*" }, incomplete)).toBe("test.missing");
    expect(await outcome({ name: "test_health" }, incomplete)).toBe("pass");
    expect(await outcome({ name: "test_absent" }, { obstacle: "It did not finish." })).toBe("test.no-report");
});

test.each([
    ["services: { a: { provider: { type: sh } } }", true],
    ['services: { a: { "\\x70rovider": { type: sh } } }', true],
    ["x: &p { provider: { type: sh } }\nservices: { a: { <<: *p } }", true],
    ["services: { provider: { image: nginx } }", false],
])("a Compose provider in %j: %s", (text, expected) => expect(hasComposeProvider(text)).toBe(expected));

function packed(hiddenIn: string) {
    const site = "01-work/01-site";
    const sources: Record<string, string> = { ...projectSources };
    sources[`${site}/lesson.md`] = sources[`${site}/lesson.md`]!.replace(
        "project: true",
        "$&\nsuite: { runner: pytest }",
    );
    sources[`${site}/checks.yaml`] += "health: { test: test_health, points: 5 }\n";
    sources[`${site}/hidden.yaml`] = "secret: { test: test_secret, points: 5 }\n";
    sources[`${site}/tests/test_site.py`] = "def test_health(): pass\n";
    sources[`${site}/tests/${hiddenIn}`] = "def test_secret(): pass\n";
    return packCourse(new Map(Object.entries(sources).map(([path, text]) => [`lessons/${path}`, text])), checkKinds);
}

test("students get the suite without its hidden files, and an author is told of a hidden test that they can read", () => {
    const { files, problems } = packed("test_hidden.py");
    const published = [...files.values()].join();
    expect([published.includes("def test_health"), published.includes("secret"), problems]).toEqual([true, false, []]);
    expect(packed("test_more.py").problems).toMatchObject([{ code: "lesson.hidden-test-published" }]);
});
