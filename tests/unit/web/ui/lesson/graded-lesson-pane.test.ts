// @vitest-environment happy-dom
import { fireEvent, render, screen, waitFor } from "@testing-library/svelte";
import { describe, expect, onTestFinished, test } from "vitest";
import { deferred } from "../../../../../src/shared/async/deferred";
import type { CheckStep } from "../../../../../src/course/runner/runner";
import { NO_HELP } from "../../../../../src/course/runner/scoring/help";
import type { Lesson, Step } from "../../../../../src/course/format/lesson";
import { markOf } from "../../../../../src/web/ui/lesson/lesson-view.svelte";
import LessonPane from "../../../../../src/web/ui/lesson/LessonPane.svelte";
import PrintedLesson from "../../../../../src/web/ui/print/PrintedLesson.svelte";
import CoursePage from "../../../../../src/web/ui/course-pages/CoursePage.svelte";
import RecordPage from "../../../../../src/web/ui/course-pages/RecordPage.svelte";
import { transcriptMarkdown, transcriptResults } from "../../../../../src/web/ui/transcript/texts";
import { asking, GradedLesson, stepOf } from "../../../course/runner/graded-lesson";
import { expectAccessible } from "../accessible";
import Bench from "../Bench.svelte";
import { courseOnShow } from "../course-pages/course-on-show";
import { makeWorkbench } from "../fakes";

async function shown(steps: Step[], more: Partial<Lesson> = {}, check?: CheckStep) {
    const graded = new GradedLesson(steps, more);
    const made = await makeWorkbench(graded.lesson, { check: check ?? graded.check });
    onTestFinished(made.workbench.start());
    render(Bench, { workbench: made.workbench, show: LessonPane });
    return { ...made, graded };
}

const press = async (name: string | RegExp) => fireEvent.click(await screen.findByRole("button", { name }));
const radio = (name: string) => screen.getByRole("radio", { name });
const text = () => document.body.textContent.replace(/\s+/g, " ");
const choices = ["red", "green", "blue"];
const quiz = asking("quiz", { choices }, { accept: ["blue"] });

test("prices come before the help, and the result shows it, also in the exports", async () => {
    const scoring = { hint: 10, solution: 25, wrongGuess: 5 };
    const { workbench, engine } = await shown([quiz], { scoring, practice: false });
    screen.getByText("Each wrong choice that you select costs 0.1 points.");
    for (const name of ["Hint", "Next hint", "Next hint"]) await press(`${name} (costs 0.2 points)`);
    await press("Solution (costs 0.5 points)");
    await press("Run");
    await fireEvent.click(radio("red"));
    await fireEvent.click(radio("blue"));
    await workbench.checkCurrent();
    const help = "3 hints, 1 solution applied, 1 wrong guess";
    await waitFor(() => expect(text()).toContain(`earned 0.8 of 2 points. Help used: ${help}.`));
    expect(transcriptMarkdown(engine.state, [])).toContain(`, 0.8 of 2 points (${help})`);
    expect(transcriptResults(engine.state, [])).toMatchObject({
        points: { earned: 0.8, possible: 2 },
        steps: [{ id: "quiz", earned: 0.8, help: { hints: 3, solutionsApplied: 1, wrongGuesses: 1 } }],
        scoring,
    });
});

test("arrow keys pass choices without guessing; Space commits", async () => {
    const { engine } = await shown([quiz]);
    for (const [from, to] of [
        ["red", "green"],
        ["green", "blue"],
    ] as const) {
        await fireEvent.keyDown(radio(from), { key: "ArrowDown" });
        await fireEvent.click(radio(to));
    }
    expect(engine.state.answers).toEqual({});
    await fireEvent.keyDown(radio("blue"), { key: " " });
    await engine.idle();
    expect([engine.state.answers, engine.state.score.help]).toEqual([{ quiz: "blue" }, NO_HELP]);
});

test("a wrong prediction is explained on Check, and is not shown as a failure", async () => {
    const step = asking("quiz", { choices, prediction: true }, { accept: ["blue"], explain: "Look up." });
    const { workbench } = await shown([step]);
    await fireEvent.click(radio("red"));
    await workbench.checkCurrent();
    await screen.findByText('You predicted "red". Look up.');
    expect([markOf(workbench.lesson.step("quiz")), text().includes("Failed")]).toEqual(["open", false]);
    await press("Show the explanation");
    expect(document.activeElement).toBe(radio("red"));
    await expectAccessible(document.body);
});

test("a challenge has hints and partial credit, but no solution, also not on paper", async () => {
    const steps = [stepOf("web"), stepOf("db", { after: "The password was wrong." })];
    const { workbench, graded } = await shown(steps, { challenge: true, practice: false });
    for (const name of ["Hint", "Next hint", "Next hint"]) await press(name);
    expect(screen.queryByRole("button", { name: /^Solution/ })).toBeNull();
    graded.containers.add("web");
    await workbench.checkCurrent();
    await waitFor(() => expect(text()).toContain("2 of 4 points · 3 hints 1 of 2 goals met."));
    render(PrintedLesson, { lesson: graded.lesson, picture: () => undefined });
    expect(text()).not.toContain("password");
});

test("a slow check says which one it is, until it is done", async () => {
    const done = deferred<void>();
    const check: CheckStep = async (_step, _observed, { onStart }) => {
        onStart?.({ number: 2, of: 3, description: "a cold start" });
        await done.promise;
        return [];
    };
    await shown([stepOf("web")], {}, check);
    await press("Check");
    await waitFor(() => expect(text()).toContain("Checking 2 of 3: a cold start"), { timeout: 10_000 });
    done.resolve();
    await waitFor(() => expect(text()).not.toContain("Checking 2"));
});

test("a running check does not ask the student to press Check", async () => {
    const done = deferred<void>();
    const check: CheckStep = async (_step, _observed, { readsOnly }) => {
        if (!readsOnly) await done.promise;
        return [
            { kind: "script", describes: "a cold start", result: { status: "waiting", message: "Press Check now." } },
        ];
    };
    const { engine } = await shown([stepOf("web")], {}, check);
    engine.checkSoon();
    await screen.findByText("Press Check now.", {}, { timeout: 10_000 });
    await press("Check");
    await waitFor(() => expect(text()).not.toContain("Press Check now."));
    done.resolve();
});

test("a step opens its view when it is reached, and leaves a phone on the lesson", async () => {
    const { workbench, graded } = await shown([stepOf("web"), stepOf("db", { open: "calls", needs: ["web"] })]);
    const { panes, lab } = workbench;
    await press(/db/);
    expect(panes.side).not.toBe("lab"); // still locked
    graded.containers.add("web");
    await workbench.lesson.check(graded.lesson.steps[0]!);
    await waitFor(() => expect([panes.side, panes.sideShown, lab.tab]).toEqual(["lab", true, "calls"]));
    expect(panes.shown).toBe("lesson");
});

describe("outside the lesson", () => {
    const course = courseOnShow({}, true);
    const lesson = course.parts[0]!.lessons[0]!;
    lesson.challenge = true;
    lesson.steps[0] = { ...lesson.steps[0]!, worth: 0.8, earned: 0.8, help: { ...NO_HELP, hints: 2 } };

    test("the course page shows points, help and challenges", () => {
        render(CoursePage, { course, last: undefined });
        screen.getByText("1.8 of 2 points · 2 hints");
        screen.getByText("Challenge");
    });

    test("so does the printed record", () => {
        render(RecordPage, { course });
        expect(text()).toContain("with 1.8 of 2 points. Help used: 2 hints.");
        screen.getByRole("cell", { name: "Lesson 0 Challenge 2 hints" });
    });
});
