import { expect, test } from "vitest";
import type { Question } from "../../../../../src/course/format/lesson";
import { parseCourse } from "../../../../../src/course/format/parse/parse";
import { placeQuestions } from "../../../../../src/course/format/markdown/placed-questions";
import { searchTexts } from "../../../../../src/course/format/search-texts";
import { broken, kinds } from "../fixture";

const question = (id: string): Question => ({ id, ask: `${id}?`, choices: [] });
const order = (prose: string, ...ids: string[]) =>
    placeQuestions(prose, ids.map(question)).map(part => (typeof part === "string" ? part.trim() : `? ${part.id}`));

test("a question stands where the prose places it, the others below", () => {
    expect(order("Guess.\n\n{question: size}\n\nBuild:\n", "why", "size")).toEqual([
        "Guess.",
        "? size",
        "Build:",
        "? why",
    ]);
    expect(order("Build.", "size")).toEqual(["Build.", "? size"]);
    expect(order("{question: size}", "size")).toEqual(["? size"]);
});

test("in a fence, a list or a sentence it is text", () => {
    for (const prose of [
        "```text\n{question: size}\n```",
        "- one\n\n  {question: size}",
        "Write {question: size} there.",
    ])
        expect(order(prose, "size")).toEqual([prose, "? size"]);
});

const BEFORE = "Then look at";
const placed = (text: string) => parseCourse(broken("lesson.md", BEFORE, `\n${text}\n\n${BEFORE}`), kinds);

test("a placed question is no mistake, and not a word for the search", () => {
    const { course, problems } = placed("{question: order}");
    expect(problems).toEqual([]);
    const lesson = course.parts[0]!.lessons[0]!;
    expect(placeQuestions(lesson.steps[1]!.prose, lesson.steps[1]!.questions)[1]).toMatchObject({ id: "order" });
    expect(JSON.stringify(searchTexts(lesson))).not.toContain("{question");
});

test.each([
    ["{question: ordre}", "lesson.unknown-question", 'The step has no question "ordre".', 'Did you mean "order"?'],
    ["{question: order}\n\n{question: order}", "lesson.misplaced-question", "twice", "Remove one"],
    ["What comes first? {question: order}", "lesson.misplaced-question", "a paragraph of its own", "two empty lines"],
    ["{question order}", "lesson.misplaced-question", "a paragraph of its own", "{question: some-id}"],
])("the linter finds %s", (text, code, message, advice) => {
    const { problems } = placed(text);
    expect(problems).toHaveLength(1);
    expect(problems[0]).toMatchObject({ code, line: text.includes("\n") ? 30 : 28 });
    expect(problems[0]!.message).toContain(message);
    expect(problems[0]!.advice).toContain(advice);
});

test("the introduction asks no question", () => {
    const { problems } = parseCourse(broken("lesson.md", "Welcome.", "{question: order}\n\nWelcome."), kinds);
    expect(problems.map(({ code, message }) => `${code} ${message}`)).toEqual([
        "lesson.unknown-question The introduction cannot ask a question.",
    ]);
});
