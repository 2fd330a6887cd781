import { describe, expect, test } from "vitest";
import { solvedPart } from "../../../../src/authoring/passes/solved-part";
import { checkKinds } from "../../../../src/course/checks/registry";
import type { Lesson, Question, Step } from "../../../../src/course/format/lesson";
import { parseCourse } from "../../../../src/course/format/parse/parse";
import { lessonText } from "../../../../src/course/format/requirements/lesson-text";
import { judge, reviewQuestions, type FirstAnswers } from "../../../../src/course/practice/questions";
import { joinChoices } from "../../../../src/shared/domain/several-choices";
import { lessonsToSolve } from "../../authoring/cached-course";
import { reviewedCourse } from "./reviewed-course";

const lessonFor = (seed: string): Lesson =>
    parseCourse(reviewedCourse, checkKinds, { seed }).course.parts[0]!.lessons[0]!;
const lesson = lessonFor("0123456789abcdef");
const idsIn = async (one: Lesson): Promise<string[]> => (await reviewQuestions(one)).map(({ question }) => question.id);

describe("a lesson's questions", () => {
    test("are asked in their wording for the review, without an explanation that points at the terminal", async () => {
        expect(await reviewQuestions(lesson)).toMatchObject([
            {
                question: { ask: "Which port comes first after `-p`?" },
                answer: ["The host port"],
                explanation: "The order is HOST:CONTAINER. <b>Text</b>",
            },
            { question: { id: "number" }, explanation: undefined },
            { answer: ["Its image", "A named volume"], explanation: "Only one belongs to the container." },
        ]);
    });

    test("are judged with the student's own values", async () => {
        const [mine, theirs] = await Promise.all(
            [lesson, lessonFor("fedcba9876543210")].map(async one => (await reviewQuestions(one))[1]!),
        );
        expect(mine!.question.ask).toContain(`-p ${mine!.answer[0]}:80`);
        expect(await judge(mine!, mine!.answer[0]!)).toEqual({ outcome: "passed" });
        expect(await judge(mine!, theirs!.answer[0]!)).toEqual({ outcome: "failed" });
    });

    test("count a part of the right choices as wrong, and no answer or no number as no attempt", async () => {
        const [side, number, kept] = await reviewQuestions(lesson);
        expect(await judge(kept!, "Its image")).toEqual({ outcome: "failed" });
        expect(await judge(side!, "")).toEqual({ retry: { id: "Select an answer first." } });
        expect(await judge(number!, "many")).toEqual({
            retry: { id: expect.stringContaining("a single number") as string },
        });
    });

    test.each<[FirstAnswers, string[]]>([
        [{ predictions: { side: "container" } }, ["side"]],
        [{ predictions: { side: "host" } }, []],
        [{ help: { publish: { hints: 2, wrong: { number: ["80"], kept: [] } } } }, ["number"]],
    ])("know from %j what the student got wrong", async (first, missed) => {
        const found = await reviewQuestions(lesson, first);
        expect(found.filter(one => one.missedInLesson).map(one => one.question.id)).toEqual(missed);
    });

    test.each<Partial<Lesson>>([{ challenge: true }, { timed: true }, { drill: true }, { id: "@a--exam/net/ports" }])(
        "are left out with %j",
        async change => expect(await idsIn({ ...lesson, ...change })).toEqual([]),
    );
});

describe("a question without a mark", () => {
    const check = (spec: object) => ({ kind: "answer", spec: { question: "q", ...spec } });
    function quiz(question: Partial<Question> = {}, step: Partial<Step> = {}, language = "en"): Lesson {
        const asked = { id: "q", ask: "Which of these has a kernel?", choices: ["A VM", "An image"], ...question };
        const only = {
            ...lesson.steps[0]!,
            prose: "Answer.",
            questions: [asked],
            expect: [check({ accept: ["A VM"] })],
        };
        return { ...lesson, language, steps: [{ ...only, ...step }] };
    }

    test("is asked if its step is only a quiz", async () => expect(await idsIn(quiz())).toEqual(["q"]));

    test.each([
        ["points at a command", quiz({ ask: "What does this command start?" })],
        ["points at the output", quiz({ ask: "What is in the output?" })],
        ["has a choice that points", quiz({ choices: ["A VM", "The one above"] })],
        ["is typed", quiz({ choices: [] })],
        ["follows a command", quiz({}, { prose: "```bash run\nuname\n```" })],
        ["follows a picture", quiz({}, { prose: "![Two stacks](stacks.svg)" })],
        ["comes with work in the VM", quiz({}, { expect: [check({ accept: ["A VM"] }), { kind: "file", spec: {} }] })],
        ["is in a language whose words are not known", quiz({}, {}, "de")],
        ["gets review: false", quiz({ review: false })],
        ["has no answer to show", quiz({ choices: [], review: true }, { expect: [check({ matches: "^v" })] })],
    ])("is left out if it %s", async (_why, one) => expect(await idsIn(one)).toEqual([]));
});

describe("Drydock's own course", () => {
    const lessons = lessonsToSolve().filter(({ challenge, timed, drill }) => !challenge && !timed && !drill);

    test("marks every question, and each one that it offers has an explanation and can be answered", async () => {
        const all = lessons.flatMap(({ steps }) => steps.flatMap(step => step.questions));
        expect(all.filter(({ review }) => review === undefined).map(({ ask }) => ask)).toEqual([]);
        const offered = (await Promise.all(lessons.map(one => reviewQuestions(one)))).flat();
        expect(offered).toHaveLength(all.filter(({ review }) => review).length);
        expect(offered.length).toBeGreaterThan(150);
        for (const one of offered) {
            expect(one.explanation, one.question.ask).toBeDefined();
            expect(await judge(one, joinChoices(one.answer)), one.question.ask).toEqual({ outcome: "passed" });
        }
    });

    test("needs the same packs, checkpoints and passes without those marks", () => {
        for (const marked of lessons) {
            const steps = marked.steps.map(step => ({
                ...step,
                questions: step.questions.map(({ review: _, ...question }) => question),
            }));
            expect(solvedPart({ ...marked, steps })).toBe(solvedPart(marked));
            expect(lessonText({ ...marked, steps })).toBe(lessonText(marked));
        }
    });
});
