// @vitest-environment happy-dom
import { render, screen, waitFor } from "@testing-library/svelte";
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { playground } from "../../../../src/course/format/playground/playground";
import Header from "../../../../src/web/ui/header/Header.svelte";
import Keyboard from "../../../../src/web/ui/keyboard/Keyboard.svelte";
import Layout from "../../../../src/web/ui/Layout.svelte";
import { titleOf } from "../../../../src/web/ui/checkpoints/titles";
import Bench from "./Bench.svelte";
import { makeWorkbench } from "./fakes";

let wide: boolean;
beforeEach(() => {
    wide = true;
    vi.stubGlobal("matchMedia", (query: string) => ({
        matches: query.includes("min-width") ? wide : query.includes("max-width") && !wide,
        addEventListener: () => undefined,
        removeEventListener: () => undefined,
    }));
});

const has = (pane: string) => document.getElementById(`pane-${pane}`) !== null;

async function shown() {
    const made = await makeWorkbench(playground);
    onTestFinished(made.workbench.start());
    render(Bench, { workbench: made.workbench, show: Layout });
    await waitFor(() => expect(screen.getByRole("region", { name: "Terminals" })).toBeDefined());
    return made;
}

describe("the playground", () => {
    test("has editor, terminal and preview, and no lesson", async () => {
        await shown();
        expect(["lesson", "editor", "terminal", "preview"].map(has)).toEqual([false, true, true, true]);
        expect(screen.getByRole("heading", { level: 1 }).textContent).toBe("Playground");
        await waitFor(() => expect(screen.getByText(/Create one, or add yours/)).toBeDefined());
    });

    test("starts with stand-ins on", async () => {
        expect((await shown()).sandbox.network.standIns.state).toBe("student");
    });

    test("on a phone begins with the terminal, and has no tab for a lesson", async () => {
        wide = false;
        await shown();
        expect(screen.getByRole("tab", { name: "Terminal", selected: true })).toBeDefined();
        expect(screen.queryByRole("tab", { name: "Lesson" })).toBeNull();
        expect(screen.queryByRole("region", { name: "Goal of this step" })).toBeNull();
    });

    test("keys for the lesson do nothing, and F6 goes around without it", async () => {
        const { workbench } = await shown();
        render(Bench, { workbench, show: Keyboard });
        const press = (key: string, code: string, altKey = false) =>
            window.dispatchEvent(new KeyboardEvent("keydown", { key, code, altKey }));
        workbench.panes.show("editor");
        press("1", "Digit1", true);
        press("Enter", "Enter", true);
        expect(workbench.panes.shown).toBe("editor");
        press("2", "Digit2", true);
        await waitFor(() => expect(document.activeElement?.id).toBe("pane-editor"));
        for (const next of ["terminal", "preview"]) {
            document.getElementById(`pane-${workbench.panes.shown}`)!.focus();
            press("F6", "F6");
            expect(workbench.panes.shown).toBe(next);
        }
    });

    test("is left for a lesson by the menu, which shows no steps here", async () => {
        const made = await makeWorkbench(playground);
        render(Bench, { workbench: made.workbench, show: Header });
        await screen.findByRole("button", { name: "Reset" }); // the last of the menus
        expect(screen.getByRole("button", { name: "Lessons: Playground" })).toBeDefined();
        expect(screen.queryByRole("button", { name: /all steps$/ })).toBeNull();
    });

    test("is not finished, and its kept machine is named without a step", async () => {
        const { engine } = await makeWorkbench(playground);
        expect(engine.state).toMatchObject({ current: "", finished: false, lost: [], points: { possible: 0 } });
        const machine = { id: "1", at: 0, image: "", bytes: 0, older: false, step: "", reason: "latest" } as const;
        expect(titleOf({ ...machine, lesson: "playground" }, playground)).toBe("Latest");
    });

    test("removing all files can be undone", async () => {
        const { workbench, workspace } = await makeWorkbench(playground);
        await workspace.write("compose.yaml", "services: {}");
        await workbench.resetFiles();
        expect(workspace.files.state).toEqual([]);
        const notice = workbench.notices.list.find(({ text }) => text.includes("All files have been removed."));
        notice!.action!.run();
        await waitFor(() => expect(workspace.files.state.map(({ path }) => path)).toEqual(["compose.yaml"]));
    });
});
