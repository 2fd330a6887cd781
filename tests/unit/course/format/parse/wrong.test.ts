import { expect, test } from "vitest";
import { parseCourse } from "../../../../../src/course/format/parse/parse";
import { broken, kinds } from "../fixture";

const ofStep = (yaml: string) => broken("checks.yaml", "points: 2", `points: 2\n  wrong:\n    - ${yaml}`);
const parsed = (yaml: string) => parseCourse(ofStep(yaml), kinds);

test("a step has its wrong answers; without a name the lines are it", () => {
    const { course, problems } = parsed(
        '{ run: ["#: answer order = this", "docker build -t smal ."], code: image.missing, undo: [docker rmi smal] }',
    );
    expect(problems).toEqual([]);
    const [write, build] = course.parts[0]!.lessons[0]!.steps;
    expect(write).not.toHaveProperty("wrong");
    expect(build!.wrong).toEqual([
        {
            name: "#: answer order = this; docker build -t smal .",
            run: ["#: answer order = this", "docker build -t smal ."],
            code: "image.missing",
            undo: ["docker rmi smal"],
        },
    ]);
});

test("other right ways are read, and their lines are looked at like those of wrong answers", () => {
    const other = (yaml: string) =>
        parseCourse(broken("checks.yaml", "points: 2", `points: 2\n  accepts:\n    - ${yaml}`), kinds);
    const { course, problems } = other("{ name: the long name, run: [docker image build -t small .] }");
    expect(problems).toEqual([]);
    expect(course.parts[0]!.lessons[0]!.steps[1]!.accepts).toEqual([
        { name: "the long name", run: ["docker image build -t small ."] },
    ]);
    expect(other('{ run: ["#: save other.py"] }').problems.map(({ code }) => code)).toEqual(["lesson.missing-file"]);
});

test("a step whose checks all hold when the one before it has passed is a mistake", () => {
    const again = (file: string) =>
        parseCourse(
            broken("checks.yaml", "- image: { ref: small }\n    - answer: { question: order, is: that }", file).set(
                "lessons/02-images/01-small/solve.sh",
                "## step: write\n#: save app.py\n## step: build\nls\n",
            ),
            kinds,
        ).problems.map(({ code }) => code);
    expect(again("- file: { path: app.py, contains: hello }")).toContain("lesson.holds-already");
    expect(again("- file: { path: app.py }")).not.toContain("lesson.holds-already");
});

test.each([
    [
        "a code that no check of the step has",
        "{ run: [ls], code: image.mising }",
        'lesson.unknown-failure None of this step\'s checks can fail with "image.mising".',
    ],
    [
        "a code of another step's check",
        "{ run: [ls], code: file.missing }",
        'lesson.unknown-failure None of this step\'s checks can fail with "file.missing".',
    ],
    [
        "a line that is neither command nor known",
        '{ run: ["#: copy app.py"], code: image.missing }',
        'lesson.bad-solve-line "#: copy app.py" is neither a command nor a known "#:" line.',
    ],
    [
        "a file that is not in solution/",
        '{ run: ["#: save other.py as app.py"], code: image.missing }',
        "lesson.missing-file solution/ has no other.py.",
    ],
    [
        "an answer to a question not asked",
        '{ run: ["#: answer oder = this"], code: answer.wrong }',
        'lesson.unknown-question The step asks no question "oder".',
    ],
    [
        "something other than a command to undo it",
        '{ run: [ls], code: image.missing, undo: ["#: save app.py"] }',
        'lesson.bad-solve-line "#: save app.py" is not a command.',
    ],
    ["nothing to type", "{ run: [], code: image.missing }", "lesson.bad-value"],
    ["no code", "{ run: [ls] }", 'lesson.missing-field The field "build.wrong.0.code" is missing.'],
    ["a #: line without quotes", "run:\n        - #: save app.py\n      code: image.missing", "lesson.bad-value"],
])("%s", (_, yaml, problem) => {
    const { problems } = parsed(yaml);
    expect(problems.map(({ code, message }) => `${code} ${message}`)).toEqual([expect.stringContaining(problem)]);
    expect(problems[0]!.line).toBeGreaterThan(9);
});
