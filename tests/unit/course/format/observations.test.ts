import { expect, test } from "vitest";
import { parseCourse } from "../../../../src/course/format/parse/parse";
import { kinds, withBuildStep } from "./fixture";

const RUN = "```bash run observe=built\ndocker build -t small .\n```";
const parse = (text: string, fields: string) => parseCourse(withBuildStep(text, fields), kinds);
const codes = (text: string, fields: string) =>
    parse(text, fields).problems.map(({ code, note }) => `${code}${note ? " (note)" : ""}`);

test("a question before a block is a prediction, and an observation proves its answer", () => {
    const { course, problems } = parse(
        `{question: order}\n\n${RUN}`,
        "observe: { built: { prints: 404, proves: { order: that } } }",
    );
    expect(problems).toEqual([]);
    expect(course.parts[0]!.lessons[0]!.steps[1]).toMatchObject({
        questions: [{ id: "order", prediction: true }],
        observe: [{ id: "built", prints: ["404"], lacks: [], within: 0, proves: { order: "that" } }],
    });
});

test("a question after the last block, or before one that is shown later, is none", () => {
    for (const text of [`${RUN}\n\n{question: order}`, `{question: order}\n\n{passed}\n\n${RUN}`]) {
        const { course, problems } = parse(text, "observe: { built: { prints: a } }");
        expect(problems).toEqual([]);
        expect(course.parts[0]!.lessons[0]!.steps[1]!.questions[0]).not.toHaveProperty("prediction");
    }
});

test.each([
    [`{question: order}\n\n${RUN}`, "observe: { built: { prints: a } }", ["lesson.unproved-prediction (note)"]],
    [RUN, "", ["lesson.unknown-observation"]],
    ["Nothing.", "observe: { built: { prints: a } }", ["lesson.unused-observation"]],
    [RUN, "observe: { built: { prints: a, proves: { other: b } } }", ["lesson.unknown-question"]],
    [RUN, 'observe: { built: { first: "#: save none.py" } }', ["lesson.missing-file"]],
    [RUN, "observe: { built: { proves: { order: that } } }", ["lesson.bad-value"]],
])("mistake %#", (text, fields, expected) => expect(codes(text, fields)).toEqual(expected));
