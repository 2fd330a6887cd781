import * as v from "valibot";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { authored, msg, sentences } from "../../../../src/shared/i18n/message";
import { progressSchema } from "../../../../src/classroom/api/work";
import { isMisprediction } from "../../../../src/course/runner/answers/predictions";
import type { LiveEngine } from "../../../../src/course/runner/runner";
import { passedLines } from "../../../../src/course/runner/lost-work";
import { noProgress, readProgress } from "../../../../src/course/runner/progress/progress";
import { NO_HELP } from "../../../../src/course/runner/scoring/help";
import { scoreOf } from "../../../../src/course/runner/scoring/score";
import { asking, GradedLesson, stepOf } from "./graded-lesson";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const scoring = { hint: 10, solution: 40, wrongGuess: 5 };
const quiz = asking("quiz", {}, { accept: ["right"] });

async function answers(engine: LiveEngine, question: string, ...texts: string[]): Promise<void> {
    for (const text of texts) engine.answer(question, text);
    await engine.idle();
}
const helpIn = (engine: LiveEngine, step = "quiz") => engine.state.score.steps[step]!.help;

/** Two hints, the solution applied and one wrong guess: 65% off under `scoring`. */
async function withHelp(engine: LiveEngine): Promise<void> {
    engine.showHint("quiz");
    engine.showHint("quiz");
    engine.showSolution("quiz", "applied");
    engine.showSolution("quiz");
    await answers(engine, "quiz", "wrong", "right");
    await engine.check("quiz");
    await engine.idle();
}
const used = { hints: 2, solutionsShown: 1, solutionsApplied: 1, wrongGuesses: 1 };

test("half points are rounded after deductions, survive a reload, and can be sent to a class", async () => {
    const graded = new GradedLesson([{ ...quiz, points: 0.5 }, stepOf("more", { points: 1.25 })], { scoring });
    await withHelp(await graded.open());
    const { state, memory } = await graded.open();
    expect([state.points, state.score.steps.quiz!.earned]).toEqual([{ earned: 0.18, possible: 1.75 }, 0.18]);
    expect(readProgress(memory.progress, graded.lesson).unreadable).toBeUndefined();
    expect(v.parse(progressSchema, memory.progress).points).toEqual({ quiz: 0.5, more: 1.25 });
});

describe("the record of help", () => {
    test("costs nothing by default, and survives a reload", async () => {
        const graded = new GradedLesson([quiz]);
        await withHelp(await graded.open());
        const { state } = await graded.open();
        expect([state.points, state.score.help]).toEqual([{ earned: 2, possible: 2 }, used]);
    });

    test("counts each distinct wrong answer, without Check", async () => {
        const engine = await new GradedLesson([quiz]).open();
        await answers(engine, "quiz", "one", "two", " ONE ", "", "right");
        expect(helpIn(engine).wrongGuesses).toBe(2);
    });

    test("a number in the wrong form is no guess", async () => {
        const engine = await new GradedLesson([asking("quiz", {}, { number: 5, units: ["MB"] })]).open();
        await answers(engine, "quiz", "five", "5 kB", "6");
        expect(helpIn(engine).wrongGuesses).toBe(1);
    });

    test("of several choices, each wrong mark counts once, and a part only on Check", async () => {
        const engine = await new GradedLesson([asking("quiz", { several: true }, { all: ["a", "b"] })]).open();
        await answers(engine, "quiz", "a", "a | x", "a | b | x", "b");
        expect(helpIn(engine).wrongGuesses).toBe(1);
        await engine.check("quiz");
        await engine.check("quiz");
        await engine.idle();
        expect(helpIn(engine).wrongGuesses).toBe(2);
    });

    test("nothing counts once the step has passed, even after a reset", async () => {
        const engine = await new GradedLesson([quiz], { scoring }).open();
        await answers(engine, "quiz", "right");
        await engine.check("quiz");
        await withHelp(engine);
        expect([helpIn(engine), engine.state.hintsShown]).toEqual([NO_HELP, { quiz: 2 }]);
        await engine.reset();
        expect(engine.state.prices.quiz).toEqual({ hint: 0, solution: 0, wrongGuess: 0 });
        await withHelp(engine);
        expect([helpIn(engine), engine.state.points.earned]).toEqual([NO_HELP, 2]);
    });

    test.each(["reset", "checkpoint"])("a %s takes nothing off it", async way => {
        const graded = new GradedLesson([quiz], { scoring });
        const first = await graded.open();
        const clean = first.memory;
        await withHelp(first);
        if (way === "reset") await first.reset();
        else first.recall(clean);
        await first.idle();
        const engine = await graded.open();
        expect([engine.state.points.earned, engine.state.hintsShown]).toEqual([0, {}]);
        await answers(engine, "quiz", "right");
        await engine.check("quiz");
        expect([helpIn(engine), engine.state.points.earned]).toEqual([used, 0.7]);
    });

    test("a checkpoint from another browser brings its help", async () => {
        const elsewhere = await new GradedLesson([quiz]).open();
        await withHelp(elsewhere);
        const engine = await new GradedLesson([quiz]).open();
        await answers(engine, "quiz", "another");
        engine.recall(elsewhere.memory);
        expect(helpIn(engine)).toEqual({ ...used, wrongGuesses: 2 });
    });

    test("a version bump keeps it with the earlier result, under the policy of that time", async () => {
        const graded = new GradedLesson([quiz]);
        await withHelp(await graded.open({ scoring }));
        const { state } = await graded.open({ version: graded.lesson.version + 1 });
        expect(state.earlier).toMatchObject([{ totals: { earned: 0.7, possible: 2 }, help: used }]);
        expect(state.score.help).toEqual(NO_HELP);
    });

    test("an older record's open hints are its help, also after a reset", async () => {
        const graded = new GradedLesson([quiz]);
        await graded.store.save({
            ...noProgress(graded.lesson),
            hintsShown: { quiz: 3 },
            solutionShown: { quiz: true },
        });
        const engine = await graded.open();
        await engine.reset();
        expect(helpIn(engine)).toEqual({ ...NO_HELP, hints: 3, solutionsShown: 1 });
    });

    test("a damaged entry is reported, and the others are read", () => {
        const { lesson } = new GradedLesson([quiz, stepOf("web")]);
        const web = { hints: 1, wrong: {} };
        const read = readProgress({ ...noProgress(lesson), help: { quiz: { hints: "many" }, web } }, lesson);
        expect([read.unreadable, read.progress.help]).toEqual(["damaged", { web }]);
    });
});

describe("the score", () => {
    test("deductions add up to at most the step's points, and only passed steps earn", () => {
        const passed = { at: 1, attempts: 1 };
        const steps = ["a", "b", "c", "d"].map(id => ({ id, points: 1 }));
        const hints = (count: number) => ({ hints: count, wrong: {} });
        const score = scoreOf(
            { steps, scoring: { ...scoring, hint: 45 } },
            {
                passed: { a: passed, b: passed, c: passed },
                help: {
                    a: hints(2),
                    b: { ...hints(0), solution: "shown", wrong: { q: [..."12345678"] } },
                    c: hints(3),
                },
                hintsShown: {},
                solutionShown: {},
            },
        );
        expect([score.earned, score.possible]).toEqual([0.3, 4]);
        expect(Object.values(score.steps).map(({ worth }) => worth)).toEqual([0.1, 0.2, 0, 1]);
    });

    test("the price is what the help will cost; a hint is paid once", async () => {
        const engine = await new GradedLesson([quiz], { scoring }).open();
        expect(engine.state.prices.quiz).toEqual({ hint: 0.2, solution: 0.8, wrongGuess: 0.1 });
        engine.showHint("quiz");
        await engine.reset();
        expect(engine.state.prices.quiz!.hint).toBe(0);
        engine.showHint("quiz");
        expect([engine.state.score.steps.quiz!.worth, engine.state.prices.quiz!.hint]).toEqual([1.8, 0.2]);
    });
});

describe("a prediction", () => {
    const prose =
        "{question: quiz}\n\n```bash run\ndocker stop web\n```\n\n```bash run observe=gone\ndocker \\\n  ps\n```";
    const observe = [{ id: "gone", first: [], prints: [], lacks: [], within: 0, proves: { quiz: "right" } }];
    const predicts = asking(
        "quiz",
        { prediction: true },
        { accept: ["right"], explain: "See STATUS." },
        { prose, observe },
    );
    const ran = (engine: LiveEngine, command: string) => engine.commandEnded({ command, code: 0, at: 1, terminal: 1 });
    const explained = {
        quiz: sentences(msg('You predicted "{answer}".', { answer: authored("wrong") }), authored("See STATUS.")),
    };

    test("is free, and its first answer is stored", async () => {
        const graded = new GradedLesson([predicts], { scoring });
        const engine = await graded.open();
        await answers(engine, "quiz", "wrong", "other", "right");
        await engine.check("quiz");
        await engine.idle();
        const { state } = await graded.open();
        expect([state.predictions, state.score.help, state.points.earned]).toEqual([{ quiz: "wrong" }, NO_HELP, 2]);
    });

    test("is explained after the command that proves it, until it is corrected", async () => {
        const engine = await new GradedLesson([predicts]).open();
        await answers(engine, "quiz", "wrong");
        ran(engine, "docker stop web");
        expect(engine.state.explanations).toEqual({});
        ran(engine, "sudo docker ps");
        expect(engine.state.explanations).toEqual(explained);
        await answers(engine, "quiz", "right");
        expect(engine.state.explanations).toEqual({});
    });

    test("is explained on Check, and the step waits for the correction", async () => {
        const engine = await new GradedLesson([predicts]).open();
        await answers(engine, "quiz", "wrong");
        const state = await engine.check("quiz");
        await engine.idle();
        expect(state.kind === "open" && isMisprediction(state.results[0]!.result)).toBe(true);
        expect(engine.state.explanations).toEqual(explained);
    });

    test("of several choices is what was marked when the outcome was seen", async () => {
        const step = asking("quiz", { prediction: true, several: true }, { all: ["a", "b"] }, { prose });
        const engine = await new GradedLesson([step]).open();
        await answers(engine, "quiz", "a", "a | x");
        ran(engine, "docker stop web");
        await answers(engine, "quiz", "a", "a | b");
        expect(engine.state.predictions).toEqual({ quiz: "a | x" });
    });
});

test("a challenge gives no solution, nor its lines as lost work", async () => {
    const graded = new GradedLesson([stepOf("web"), stepOf("db", { needs: ["web"] })], { challenge: true });
    const engine = await graded.open();
    graded.containers.add("web");
    await engine.check("web");
    engine.showSolution("db");
    engine.inMachine(2_000);
    const { state } = engine;
    expect([state.solutionShown, state.lost, passedLines(state)]).toEqual([{}, [], []]);
    expect(state.points).toEqual({ earned: 2, possible: 4 });
});
