// @vitest-environment happy-dom
import { render, screen, waitFor } from "@testing-library/svelte";
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import type { Lesson } from "../../../../src/course/format/lesson";
import Layout from "../../../../src/web/ui/Layout.svelte";
import { expectAccessible } from "./accessible";
import Bench from "./Bench.svelte";
import { makeLesson, makeStep, makeWorkbench } from "./fakes";

/** Whether the page is wide, or that of a phone. */
let wide: boolean;
/** Whether three columns fit. */
let roomy: boolean;
beforeEach(() => {
    wide = roomy = true;
    vi.stubGlobal("matchMedia", (query: string) => ({
        matches: query.includes("min-width") ? wide && roomy : query.includes("max-width") && !wide,
        addEventListener: () => undefined,
        removeEventListener: () => undefined,
    }));
});

async function shown(panes: Lesson["open"]["panes"], files: Record<string, string> = { "app.py": "" }) {
    const lesson = { ...makeLesson([makeStep("one")], files), open: { panes, file: undefined } };
    const made = await makeWorkbench(lesson);
    onTestFinished(made.workbench.start());
    render(Bench, { workbench: made.workbench, show: Layout });
    await waitFor(() => expect(screen.getByRole("article")).toBeDefined());
    return made;
}
const has = (pane: string) => document.getElementById(`pane-${pane}`) !== null;

test("on a phone, a screen reader gets a hidden pane's message once, and the shown pane's is not repeated", async () => {
    wide = false;
    const { workbench, sandbox, settings } = await shown(["terminal"]);
    settings.toggleScreenReader();
    await waitFor(() => expect(document.querySelector("#pane-terminal [role=tab]")).not.toBeNull());
    await waitFor(() => expect(workbench.terminals.active?.phase).toBe("open"));
    const audible = (text: string) => screen.getAllByRole("status").filter(one => one.textContent.includes(text));
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    for (const [pane, command] of [
        ["lesson", "sleep 1"],
        ["terminal", "sleep 2"],
    ] as const) {
        await workbench.focusPane(pane);
        sandbox.shells[0]!.state.set({ kind: "running", command });
        void workbench.terminals.active!.run("ls");
        await vi.advanceTimersByTimeAsync(2_000);
        expect(audible(`${command} is still running`), pane).toHaveLength(1);
    }
});

describe("the panes at the start", () => {
    test("are those that the lesson opens", async () => {
        await shown(["editor", "terminal", "preview"]);
        expect(["editor", "terminal", "preview"].map(has)).toEqual([true, true, true]);
        expect(screen.queryByRole("button", { name: /^Show the/ })).toBeNull();
    });

    test("have no editor when the lesson has no file for it", async () => {
        await shown(["editor", "terminal", "preview"], {});
        expect(["editor", "terminal", "preview"].map(has)).toEqual([false, true, true]);
        expect(screen.getByRole("button", { name: "Show the editor" })).toBeDefined();
    });

    test("a closed editor is opened by its button, and gets the focus", async () => {
        await shown(["terminal"]);
        expect(["editor", "terminal", "preview"].map(has)).toEqual([false, true, false]);
        await expectAccessible(document.querySelector(".middle")!);
        screen.getByRole("button", { name: "Show the editor" }).click();
        await waitFor(() => expect(has("editor")).toBe(true));
        await waitFor(() => expect(document.activeElement?.id).toBe("pane-editor"));
        expect(screen.queryByRole("button", { name: "Show the editor" })).toBeNull();
    });

    test("a closed terminal opens when a command is run", async () => {
        const { workbench, sandbox } = await shown(["editor", "preview"]);
        expect(["editor", "terminal", "preview"].map(has)).toEqual([true, false, true]);
        await workbench.run("ls");
        await waitFor(() => expect(has("terminal")).toBe(true));
        await waitFor(() => expect(sandbox.shells[0]?.typed).toEqual(["ls\r"]));
    });

    test("the student's own choice for the preview takes precedence", async () => {
        const { workbench } = await shown(["terminal"]);
        workbench.panes.showSide(true);
        await waitFor(() => expect(has("preview")).toBe(true));
        workbench.panes.showSide(false);
        await waitFor(() => expect(has("preview")).toBe(false));
    });

    test("a page that was opened in one lesson does not take room from the next", async () => {
        const { workbench, opened } = await shown(["terminal"]);
        workbench.preview.open(8000);
        await waitFor(() => expect(document.querySelector("iframe")).not.toBeNull());
        const other = await makeWorkbench({
            ...makeLesson([makeStep("one")]),
            id: "test/other",
            open: { panes: ["terminal"], file: undefined },
        });
        workbench.change(other.opened);
        await waitFor(() => expect(has("preview")).toBe(false));
        workbench.panes.showSide(true);
        await screen.findByText("Nothing to see yet");
        workbench.panes.showSide(false);
        workbench.change(opened); // which is as it was left
        await waitFor(() => expect(has("preview")).toBe(true));
    });

    test("where three columns do not fit, the preview takes the editor's place until the editor is wanted", async () => {
        roomy = false;
        const { workbench } = await shown(["editor", "terminal", "preview"]);
        expect(["editor", "terminal", "preview"].map(has)).toEqual([true, true, false]);
        workbench.preview.open(8000);
        await waitFor(() => expect(["editor", "terminal", "preview"].map(has)).toEqual([false, true, true]));
        screen.getByRole("button", { name: "Show the editor" }).click();
        await waitFor(() => expect(["editor", "terminal", "preview"].map(has)).toEqual([true, true, false]));
    });

    test("on a phone they are all there, as tabs", async () => {
        wide = false;
        await shown(["terminal"]);
        expect(screen.getAllByRole("tab", { name: /Lesson|Editor|Terminal$|Preview|Network/ }).length).toBeGreaterThan(
            4,
        );
        expect(["editor", "terminal", "preview"].map(has)).toEqual([true, true, true]);
    });
});
