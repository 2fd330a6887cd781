import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { lintCourse } from "../../../../../src/authoring/lint/lint";
import type { ScriptSpec } from "../../../../../src/course/checks/kinds/script/script";
import { checkKinds } from "../../../../../src/course/checks/registry";
import type { FileContent } from "../../../../../src/course/format/file-tree";
import type { Expectation } from "../../../../../src/course/format/lesson";
import { publishLesson } from "../../../../../src/course/format/publish/lesson-files";
import { FOLDER, tinyCourse } from "../../../../unit/classroom/grades/tiny-course";

/** The tiny course with these fields in its first check, and these files in its lesson. */
function linted(fields: string, more: Record<string, FileContent>) {
    const own = new Map<string, FileContent>([
        ["lesson.md", tinyCourse[`${FOLDER}/lesson.md`]!],
        ["checks.yaml", tinyCourse[`${FOLDER}/checks.yaml`]!.replace(/run: .*/, () => `${fields} }`)],
        ...Object.entries(more),
    ]);
    const files = new Map<string, FileContent>(Object.entries(tinyCourse));
    for (const [path, content] of own) files.set(`${FOLDER}/${path}`, content);
    const { course, problems } = lintCourse(files, checkKinds, []);
    return { lesson: course.parts[0]!.lessons[0]!, problems, own };
}

const outputOf = ([check]: Expectation[]): string =>
    execFileSync("sh", ["-c", (check!.spec as ScriptSpec).run], { encoding: "utf8" });

test.each([
    ["no final line break", "desk() {\n echo {{desk}}\n} # the end"],
    ["a byte order mark and CRLF", "\ufeffdesk() {\r\n echo {{desk}}\r\n}\r\n"],
])("a check carries its helpers, saved with %s", (_, text) => {
    const { lesson, problems } = linted("helpers: a.sh, run: desk", { "prepare/a.sh": text });
    expect(problems).toEqual([]);
    expect(lesson.prepare!.files).toEqual([]);
    expect(outputOf(lesson.steps[0]!.expect)).toMatch(/^\d{4}\n$/);
});

test.each(["", "~", 'it\'s "$(echo no)" `echo no` \\ ü\r\n\n'])("the text %j arrives unchanged", text => {
    const { lesson } = linted(`texts: { original: a }, run: 'printf %s "$original"'`, { "prepare/a": text });
    expect(outputOf(lesson.steps[0]!.expect)).toBe(text);
});

test.each([
    ["helpers: b", "", "lesson.missing-file"],
    ["texts: { a: ../solve.sh }", "", "lesson.missing-file"],
    ["texts: { 'a;b': a }", "", "lesson.bad-value"],
    ["helpers: a", Buffer.from("\ufefftrue", "utf16le"), "lesson.bad-value"],
    ["helpers: a, texts: { a: a }", "ü".repeat(5_001), "lesson.too-large"],
])("%s is a mistake", (fields, content, code) => {
    const { problems } = linted(`${fields}, run: x`, { "prepare/a": content });
    expect(problems.filter(({ note }) => !note)).toMatchObject([{ code, line: 5 }]);
});

test("a file that only hidden checks name is not published", () => {
    const { lesson, problems, own } = linted("helpers: a, texts: { b: b }, run: x", {
        "hidden.yaml": "greet: { expect: [script: { name: a, helpers: secret, run: say }] }",
        "prepare/a": "",
        "prepare/b": "",
        "prepare/secret": "say() { echo hidden; }",
    });
    expect(problems).toEqual([]);
    expect(outputOf(lesson.steps[1]!.hidden!.expect)).toBe("hidden\n");
    const published = [...publishLesson(lesson, own, new Map(), true)!.files.keys()];
    expect(published.filter(path => path.startsWith("prepare/"))).toEqual(["prepare/a", "prepare/b"]);
});

test.each([
    [". /opt/a; judge", true],
    ['cat mine | cmp -s - "/opt/a"', true],
    ["cd /tmp && /opt/a", true],
    ["grep -q repaired /opt/a", false],
    ["sh /opt/ab", false],
])("lint notes a check that trusts a file from the setup: %s", (run, noted) => {
    const { problems } = linted(`run: '${run}'`, {
        "lesson.md": tinyCourse[`${FOLDER}/lesson.md`]!.replace("prepare:", "prepare:\n  files: { /opt/a: a }"),
        "prepare/a": "",
    });
    expect(problems).toMatchObject(noted ? [{ code: "lesson.check-trusts-file", line: 5, note: true }] : []);
});
