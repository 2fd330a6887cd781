import { expect, test } from "vitest";
import { solvedPart } from "../../../../src/authoring/passes/solved-part";
import { parseCourse } from "../../../../src/course/format/parse/parse";
import { checksYaml, course, kinds, lessonMd, solveSh } from "../../course/format/fixture";

const folder = "lessons/02-images/01-small";
const small = (change: Record<string, string> = {}) =>
    parseCourse(
        new Map([...course(), ...Object.entries(change).map(([name, text]) => [`${folder}/${name}`, text] as const)]),
        kinds,
    ).course.parts[0]!.lessons[0]!;
const before = solvedPart(small());

test("prose, titles, hints and reasons do not matter", () => {
    const [write, ...others] = small().steps;
    const explained = (explain: string) =>
        solvedPart({ ...small(), steps: [{ ...write!, expect: [{ kind: "answer", spec: { explain } }] }, ...others] });
    expect(explained("Look again.")).toBe(explained("Count them."));
    expect(
        solvedPart(small({ "lesson.md": lessonMd.replace("Welcome.", "Good morning.").replace("A small", "A") })),
    ).toBe(before);
    expect(solvedPart(small({ "checks.yaml": checksYaml.replace("hints: [one,", "hints: [first,") }))).toBe(before);
});

test.each<[string, Record<string, string>]>([
    ["the solution's commands", { "solve.sh": solveSh.replace("-t small .", "-t small  .") }],
    ["the solution's files", { "solution/app.py": 'print("hello") # again\n' }],
    ["the start files", { "start/other.py": "" }],
    ["the checks", { "checks.yaml": checksYaml.replace("contains: hello", "contains: hell") }],
    ["the required images", { "lesson.md": lessonMd.replace('["busybox:latest"]', "[]") }],
])("%s matter", (_what, change) => expect(solvedPart(small(change))).not.toBe(before));

test("the order in which the file system lists files does not matter", () => {
    const files = { "start/one.txt": "1", "start/two.txt": "2" };
    const reversed = Object.fromEntries(Object.entries(files).reverse());
    expect(solvedPart(small(files))).toBe(solvedPart(small(reversed)));
});

test("the alternatives that a step accepts matter", () => {
    const [write, ...others] = small().steps;
    const accepting = (line: string) =>
        solvedPart({ ...small(), steps: [{ ...write!, accepts: [{ name: "other", run: [line] }] }, ...others] });
    expect(accepting("docker ps")).not.toBe(accepting("docker container ls"));
});
