/** YAML that says something other than its author meant, or more than the parser takes. */
import { describe, expect, test } from "vitest";
import { checkKinds } from "../../../../../src/course/checks/registry";
import { packCourse } from "../../../../../src/course/format/packaging/pack-course";
import { edit, inPage, lessonOf, pathOf, realCourse, said } from "../saved";

const withCheck = (check: string) => edit(realCourse(), "checks.yaml", "image: { ref: small }", check);
const withHints = (hints: string) => edit(realCourse(), "checks.yaml", "  hints: [one, two, three]\n", hints);

describe("a field that takes text gets what was written", () => {
    test.each(["1.10", "3.0", "007", "0x1F", "0o17", "1e3", "+1", ".5", "12345678901234567890", ".inf", "42", "True"])(
        "%s",
        written => {
            // with a comment, the published file is written again
            const files = withCheck(
                `container: { name: &v ${written}, env: { V: ${written}, W: *v, ${written}: x } }  # why`,
            );
            const spec = { name: written, env: { V: written, W: written, [written]: "x" } };
            expect(said(files)).toEqual([]);
            expect(lessonOf(files)!.steps[1]!.expect[0]!.spec).toMatchObject(spec);
            expect(inPage(files)!.steps[1]!.expect[0]!.spec).toMatchObject(spec);
        },
    );

    test("in choices, answers, titles and variables", () => {
        const files = edit(realCourse(), "checks.yaml", "[this, that]", "[3.1, 3.10]");
        edit(files, "checks.yaml", "accept: that", "accept: 3.10");
        edit(files, "lesson.md", "title: A small lesson", "title: 2.0\nvars: { tag: { choose: [1.10, 1.10] } }");
        edit(files, "lesson.md", "Welcome", "Version {{tag}}");
        const { title, introduction, steps } = inPage(files)!;
        expect(said(files)).toEqual([]);
        expect([title, introduction.slice(0, 13)]).toEqual(["2.0", "Version 1.10 "]);
        expect(steps[1]!.questions[0]!.choices.toSorted()).toEqual(["3.1", "3.10"]);
        expect(steps[1]!.expect[1]!.spec).toMatchObject({ accept: ["3.10"] });
    });

    test("a field that takes a number still gets one", () => {
        const files = edit(realCourse(), "checks.yaml", "points: 2", "points: 2.0");
        expect(lessonOf(files)!.steps[1]!.points).toBe(2);
    });
});

describe("notes", () => {
    test.each([
        ["file: { path: a, contains: “a b” }", "curly-quotes"],
        ["file: { path: ‘a’ }", "curly-quotes"],
        ["file: { path: a, contains: a\u00a0b }", "invisible-character"],
        ['file: { path: "cafe\u0301" }', "invisible-character"],
        ["script:\n        { name: a, run: echo „a“ }", "curly-quotes", 15],
        ["script:\n        name: a\n        run: ! grep -q a b", "yaml-tag", 16],
        ["file:\n        path: a\n        contains: color #fff", "cut-by-comment", 16],
        ["compose: { file: { services: { a: { environment: { V: 1.10 } } } } }", "compose-number"],
    ])("%s", (check, code, line = 14) =>
        expect(said(withCheck(check))).toEqual([`checks.yaml:${line} note lesson.${code}`]),
    );

    test.each(["See page #3 of the notes.", "A line with # is a comment."])("a hint that is cut off: %s", hint =>
        expect(said(withHints(`  hints:\n    - ${hint}\n`))).toEqual(["checks.yaml:7 note lesson.cut-by-comment"]),
    );

    test.each(['"See page #3."', "Look. # a comment", "Look  # a comment", "It’s C#", "“Up” starts it.", '"“Up”"'])(
        "none for the hint %s",
        hint => expect(said(withHints(`  hints:\n    - ${hint}\n`))).toEqual([]),
    );
});

test("YAML that was copied with its code fence", () => {
    const files = realCourse().set("lessons/course.yaml", "```yaml\nid: lab\n```\n");
    expect(packCourse(files, checkKinds).problems[0]!.advice).toContain("Remove the lines of ```");
});

describe("limits", () => {
    const doubled = (levels: number) =>
        Array.from({ length: levels }, (_, at) => `a${at + 1}: &a${at + 1} [*a${at}, *a${at}]`).join("\n");
    const cases = [
        ["aliases of aliases", `a0: &a0 x\n${doubled(40)}`, 9, "too-large"],
        ["aliases of a long text", `a: &a ${"x".repeat(20_000)}\nb: [${"*a,".repeat(60)}]`, 2, "too-large"],
        ["brackets in brackets", `a: 1\nb: ${"[".repeat(100_000)}`, 2, "too-large"],
        ["lists in lists", `a:\n  ${"- ".repeat(50_000)}x`, 2, "too-large"],
        ["too many values", `a: [${"1,".repeat(20_001)}]`, 1, "too-large"],
        ["an alias inside its anchor", "a: &a\n  - *a", 2, "bad-yaml"],
        ["an alias without an anchor", "a: 1\nb: *.log", 2, "bad-yaml"],
    ] as const;

    test.each(cases)("%s: a problem with its line, in each file", (_name, text, line, code) => {
        for (const name of ["course.yaml", "part.yaml", "checks.yaml", "lesson.md"]) {
            const files = realCourse();
            const isHeader = name === "lesson.md";
            if (isHeader) edit(files, name, /(?<=^---\n)[^]*?(?=\n---)/, text);
            else files.set(pathOf(files, name), text);
            expect(packCourse(files, checkKinds).problems).toContainEqual(
                expect.objectContaining({
                    file: pathOf(files, name),
                    line: line + Number(isHeader),
                    code: `lesson.${code}`,
                }),
            );
        }
    });

    test("aliases within them work", () => {
        const files = withHints("  hints: &hints [a, b]\n");
        edit(files, "checks.yaml", "hints: [one, two, three]", "hints: *hints");
        expect(inPage(files)!.steps.map(({ hints }) => hints.join())).toEqual(["a,b", "a,b"]);
    });
});

test.each([
    ["0.5", 0.5],
    ["1.25", 1.25],
    ["0.3", "a half or a quarter"],
    ["-0.5", "0 or more"],
    ["0,5", "with a decimal point: 0.5"],
])("points: %s", (written, result) => {
    const files = edit(realCourse(), "checks.yaml", "points: 2", `points: ${written}`);
    const told = packCourse(files, checkKinds).problems.map(({ message, advice }) => `${message} ${advice}`);
    if (typeof result === "number") expect([inPage(files)!.steps[1]!.points, told]).toEqual([result, []]);
    else expect(told.join()).toContain(result);
});

test.each([
    ["", []],
    ["  hints: []\n", []],
    ["  hints: [one]\n", ["one"]],
    ["  hints: [one, two]\n", ["one", "two"]],
])("a step may have fewer than three hints: %j", (field, hints) => {
    expect(said(withHints(field))).toEqual([]);
    expect(inPage(withHints(field))!.steps[0]!.hints).toEqual(hints);
});
