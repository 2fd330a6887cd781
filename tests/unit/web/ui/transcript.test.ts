// @vitest-environment happy-dom
import { render, screen, waitFor } from "@testing-library/svelte";
import { describe, expect, onTestFinished, test } from "vitest";
import LessonPane from "../../../../src/web/ui/lesson/LessonPane.svelte";
import { transcriptMarkdown, transcriptResults } from "../../../../src/web/ui/transcript/texts";
import TranscriptDialog from "../../../../src/web/ui/transcript/TranscriptDialog.svelte";
import { expectAccessible } from "./accessible";
import Bench from "./Bench.svelte";
import { makeLesson, makeStep, makeWorkbench, passes } from "./fakes";

const lesson = makeLesson([makeStep("write"), makeStep("build", { points: 3 })]);
const text = () => screen.getByRole<HTMLTextAreaElement>("textbox", { name: "Text" });

describe("transcript", () => {
    test("as Markdown names commands with their exit codes; backticks of the guest stay text", async () => {
        const { workbench, transcript } = await makeWorkbench(lesson);
        transcript.command({ command: "echo `date`\nls", code: 2, at: Date.now(), terminal: 3 });
        const { state } = workbench.lesson;
        const words = transcriptMarkdown(state, await transcript.entries());
        expect(words).toMatch(/^- \d{4}-\d\d-\d\d \d\d:\d\d:\d\d, terminal 3, exit code 2: `` echo `date` ⏎ ls ``$/m);
        expect(words).toContain("0 of 2 steps passed, 0 of 4 points");
    });

    test("as results.json counts a passed step, also when its results are long gone", async () => {
        const { workbench, transcript } = await makeWorkbench(lesson, { check: passes });
        await workbench.lesson.check(lesson.steps[1]!);
        const { state } = workbench.lesson;
        for (const entries of [await transcript.entries(), []])
            expect(transcriptResults(state, entries)).toMatchObject({
                version: 3,
                status: "fail",
                points: { earned: 3, possible: 4 },
                tests: [{ status: "pass", task_id: 2 }],
            });
    });

    test("beside a failed check there is a way to doubt it; the text has what the check saw", async () => {
        const { workbench } = await makeWorkbench(lesson);
        onTestFinished(workbench.start());
        render(Bench, { workbench, show: LessonPane });
        render(Bench, { workbench, show: TranscriptDialog });
        await workbench.checkCurrent();
        (await screen.findByRole("button", { name: "Is this check wrong?" })).click();
        await screen.findByRole("dialog", { name: "Tell the author about this check" });
        for (const words of ["`images/flask`, version 1", "`file.missing`", "found: `App.py`", "<b>App.py</b>"])
            expect(text().value).toContain(words);
        await expectAccessible(screen.getByRole("dialog"));
    });

    test("of the whole lesson is there in two formats", async () => {
        const { workbench } = await makeWorkbench(lesson);
        render(Bench, { workbench, show: TranscriptDialog });
        await workbench.transcript.open();
        await waitFor(() => expect(text().value).toMatch(/^# Flask in a container/));
        screen.getByRole("radio", { name: /results\.json/ }).click();
        await waitFor(() => expect(JSON.parse(text().value)).toMatchObject({ version: 3 }));
    });
});
