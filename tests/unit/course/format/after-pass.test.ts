import { expect, test } from "vitest";
import { parseCourse } from "../../../../src/course/format/parse/parse";
import { searchTexts } from "../../../../src/course/format/search-texts";
import { broken, kinds } from "./fixture";

const BEFORE = "Run:\n";
const parsed = (text: string) => parseCourse(broken("lesson.md", BEFORE, `${text}\n\n${BEFORE}`), kinds);

test("what follows {passed} is for the step that has passed, and the search finds it", () => {
    const { course, problems } = parsed("Build it.\n\n{passed}\n\nThe shop is open again.");
    expect(problems).toEqual([]);
    const lesson = course.parts[0]!.lessons[0]!;
    const { prose, after } = lesson.steps[1]!;
    expect(prose.endsWith("Build it.")).toBe(true);
    expect(after).toMatch(/^The shop is open again\.\n\nRun:/);
    expect(lesson.steps[0]!.after).toBeUndefined();
    const found = searchTexts(lesson).find(({ step }) => step === lesson.steps[1]!.id)!;
    expect(found.text).toContain("The shop is open again.");
    expect(found.text).not.toContain("{passed}");
});

test.each([
    ["{passed}\n\n{passed}", 24],
    ["The end. {passed}", 22],
])("the linter finds %s", (text, line) => {
    expect(parsed(text).problems).toMatchObject([{ code: "lesson.misplaced-passed", line }]);
});

test("the introduction has no such end", () => {
    const { problems } = parseCourse(broken("lesson.md", "Welcome.", "{passed}\n\nWelcome."), kinds);
    expect(problems.map(({ code }) => code)).toEqual(["lesson.misplaced-passed"]);
});

test("two steps cannot ask the same question: they would share its answer", () => {
    const question = 'questions:\n    order: { ask: "Which first?", choices: [this, that] }';
    const check = "- answer: { question: order, is: that }";
    const files = broken("checks.yaml", /(\n {2}expect:\n)/, `\n  ${question}$1    ${check}\n`);
    expect(parseCourse(files, kinds).problems).toMatchObject([
        { code: "lesson.duplicate-id", message: 'Another step of this lesson asks a question "order", too.' },
    ]);
});
