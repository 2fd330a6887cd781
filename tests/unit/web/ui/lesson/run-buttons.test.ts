// @vitest-environment happy-dom
import { render, screen, waitFor } from "@testing-library/svelte";
import { expect, onTestFinished, test, vi } from "vitest";
import LessonPane from "../../../../../src/web/ui/lesson/LessonPane.svelte";
import Bench from "../Bench.svelte";
import { makeLesson, makeStep, makeWorkbench, passes } from "../fakes";

const block = (info: string, command: string): string => `\`\`\`bash run ${info}\n${command}\n\`\`\`\n\n`;
const press = (name: string): void => screen.getByRole("button", { name }).click();

/** With two terminals, of which the second is active. */
async function shown(prose: string) {
    const lesson = makeLesson([makeStep("look", { prose: `Try it.\n\n${prose}`, solve: ["pwd"] })]);
    const { workbench, sandbox } = await makeWorkbench(lesson, { check: passes });
    onTestFinished(workbench.start());
    render(Bench, { workbench, show: LessonPane });
    workbench.terminals.open();
    await waitFor(() => expect(workbench.terminals.tabs.map(({ phase }) => phase)).toEqual(["open", "open"]));
    const typed = (...wanted: string[][]) =>
        waitFor(() => expect(sandbox.shells.map(shell => shell.typed)).toEqual(wanted));
    return { workbench, typed };
}

test.each(["terminal=1", ""])("in a lesson that names terminals, a block with %j goes to the first", async info => {
    const { typed } = await shown(block("terminal=2", "bash") + block(info, "docker ps"));
    expect(screen.getByText("Terminal 1")).toBeTruthy();
    press("Run docker ps");
    await typed(["docker ps\r"], []);
});

test("so does its solution", async () => {
    const { workbench, typed } = await shown(block("terminal=2", "bash"));
    const stop = new AbortController();
    const applied = workbench.applySolution(workbench.lesson.current!, { signal: stop.signal });
    await typed(["pwd\r"], []);
    stop.abort();
    await expect(applied).rejects.toThrow();
});

test("in other lessons, a block goes to the terminal that the student has chosen", async () => {
    const { typed } = await shown(block("", "docker ps"));
    press("Run docker ps");
    await typed([], ["docker ps\r"]);
});

test.each([
    ["a click moves", false, [1, 0]],
    ["a tap, which would raise the keyboard, does not move", true, [0, 0]],
])("%s the focus to the block's terminal", async (_, isTouch, calls) => {
    const { workbench, typed } = await shown(block("terminal=1", "docker ps"));
    const focuses = workbench.terminals.tabs.map(tab => vi.spyOn(tab, "focus"));
    vi.stubGlobal("matchMedia", (query: string) => ({ matches: isTouch && query.includes("coarse") }));
    onTestFinished(() => void vi.unstubAllGlobals());
    press("Run docker ps");
    await typed(["docker ps\r"], []);
    expect(focuses.map(({ mock }) => mock.calls.length)).toEqual(calls);
});

test("a lesson of one step does not end with a plural", async () => {
    await shown("Look.");
    press("Check");
    await screen.findByText(/You passed the only step and earned 1 of 1 point\./);
});
