import { expect, test } from "vitest";
import { checkKinds } from "../../../../src/course/checks/registry";
import { parseCourse } from "../../../../src/course/format/parse/parse";
import { broken } from "./fixture";

const asked = '{ ask: "Which first?", choices: [this, that, both], several: true }';
const parsed = (question: string, check: string) =>
    parseCourse(
        broken(
            "checks.yaml",
            /questions:[^]*is: that \}/,
            `questions:\n    order: ${question}\n  expect:\n    - image: { ref: small }\n    - answer: { question: order, ${check} }`,
        ),
        checkKinds,
    );

test("a question may have several right answers", () => {
    const { course, problems } = parsed(asked, "all: [this, that]");
    expect(problems).toEqual([]);
    expect(course.parts[0]!.lessons[0]!.steps[1]!.questions).toEqual([
        { id: "order", ask: "Which first?", choices: ["this", "that", "both"], several: true },
    ]);
});

test.each([
    ["a check that looks for one", asked, "accept: this", "lesson.several-answers The question"],
    [
        "a question that takes one",
        '{ ask: "?", choices: [this, that] }',
        "all: [this]",
        "lesson.several-answers The check",
    ],
    [
        "a right answer that is no choice",
        asked,
        "all: [this, those]",
        'lesson.unknown-choice "those" is not one of the choices of the question "order".',
    ],
    [
        "no choices",
        '{ ask: "?", several: true }',
        "all: [this]",
        'lesson.bad-value "build.questions.order" needs `choices`',
    ],
    [
        "a choice that cannot be told from two",
        '{ ask: "?", choices: ["a | b", c], several: true }',
        "all: [c]",
        "lesson.bad-value",
    ],
])("%s", (_, question, check, problem) => {
    expect(parsed(question, check).problems.map(({ code, message }) => `${code} ${message}`)).toEqual(
        expect.arrayContaining([expect.stringContaining(problem)]),
    );
});
