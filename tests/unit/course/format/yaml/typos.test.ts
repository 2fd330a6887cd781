/** Slips of authors who know only the guide: each gets one message that says what to do, and hides no other. */
import { expect, test } from "vitest";
import { closest } from "../../../../../src/shared/text/closest";
import { parseFence } from "../../../../../src/course/format/markdown/fences";
import { parseCourse } from "../../../../../src/course/format/parse/parse";
import { broken, kinds } from "../fixture";

const problemsOf = (...change: Parameters<typeof broken>) =>
    parseCourse(broken(...change), kinds).problems.map(
        ({ file, line, message, advice }) => `${file.split("/").at(-1)}:${line} ${message} ${advice}`,
    );

const wrong = (line: string) => `  wrong:\n    - code: image.missing\n      ${line}\n  points: 2`;

test("`#` without quotes in a list: one error with its line", () => {
    const said = problemsOf("checks.yaml", "  points: 2", wrong("run: [#: answer order = this, docker ps]"));
    expect(said).toEqual([expect.stringMatching(/^checks\.yaml:11 `#` begins a comment.*"#: answer order = this"$/)]);
});

test("a colon without quotes in a text: one error with its line", () => {
    const said = problemsOf("checks.yaml", "goal: the image small exists", "goal: the image: it exists");
    expect(said).toEqual([expect.stringMatching(/^checks\.yaml:8 .*goal: "the image: it exists"$/)]);
});

test("what else is wrong in the file is told at once", () => {
    const said = problemsOf(
        "checks.yaml",
        /goal: the image small exists\n {2}points: 2([^]*)ref: small/,
        "goal: the image: it exists\n  pionts: 2\n  mod: edge$1reff: small",
    ).join("\n");
    for (const word of ["the image: it exists", '"build.pionts"', '"build.mod"', "reff"]) expect(said).toContain(word);
});

test.each([
    [
        "a list without hyphens",
        "expect:\n    - image: { ref: small }\n    - answer: { question: order, is: that }",
        "expect:\n    image: { ref: small }",
        'put "- " before "image:"',
    ],
    [
        "fields as far left as their check",
        "- image: { ref: small }",
        "- image:\n      ref: small",
        'Indent the fields of "image" by two more spaces: ref',
    ],
    [
        "a hint with a colon",
        "  hints: [one, two, three]\nbuild",
        "  hints:\n    - Try this: ls\n    - two\n    - three\nbuild",
        "Put the whole text in quotes",
    ],
])("the shape of YAML: %s", (_name, from, to, advice) => {
    expect(problemsOf("checks.yaml", from, to).join("\n")).toContain(advice);
});

test.each(["## step build", "## Step: build", "## build"])("a heading of solve.sh that is none: %s", heading => {
    expect(problemsOf("solve.sh", "## step: build", heading)).toEqual([
        expect.stringMatching(/^solve\.sh:4 .*Write "## step: build"\.$/),
    ]);
});

test("other names of languages are taken", () => {
    const languages = ["yml", "sh", "js", "py", "docker", "Dockerfile"].map(word => parseFence(word));
    expect(languages.map(({ language }) => language)).toEqual([
        "yaml",
        "bash",
        "javascript",
        "python",
        "dockerfile",
        "dockerfile",
    ]);
    expect(languages.flatMap(({ mistakes }) => mistakes)).toEqual([]);
});

test("a missing ending is likelier than another letter", () =>
    expect(closest("mount", ["count", "mounts"])).toBe("mounts"));
