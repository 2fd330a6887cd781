// @vitest-environment happy-dom
import { fireEvent, render, screen, waitFor } from "@testing-library/svelte";
import type { Component } from "svelte";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import Announcements from "../../../../src/web/ui/accessibility/Announcements.svelte";
import Keyboard from "../../../../src/web/ui/keyboard/Keyboard.svelte";
import NoticeList from "../../../../src/web/ui/status/NoticeList.svelte";
import Bench from "./Bench.svelte";
import { makeLesson, makeStep, makeWorkbench, type Made } from "./fakes";

afterEach(() => {
    vi.useRealTimers();
    localStorage.clear();
});

async function inScreenReaderMode(show: Component): Promise<Made> {
    const made = await makeWorkbench(makeLesson([makeStep("one")]));
    made.workbench.settings.toggleScreenReader();
    onTestFinished(made.workbench.start());
    render(Bench, { workbench: made.workbench, show });
    await waitFor(() => expect(made.workbench.terminals.active?.phase).toBe("open"));
    vi.useFakeTimers();
    return made;
}

test("a long command and its end are announced, but a shell in a container is no wait", async () => {
    const shell = (await inScreenReaderMode(Announcements)).sandbox.shells[0]!;
    async function saidAfter(milliseconds: number): Promise<string> {
        await vi.advanceTimersByTimeAsync(milliseconds);
        return document.body.textContent.trim();
    }
    for (const [command, code, during, after] of [
        ["sleep 60", 0, "The command is still running.", "Command finished."],
        ["docker run -it busybox sh", 2, "", "Command exited with status 2."],
    ] as const) {
        shell.state.set({ kind: "running", command });
        expect(await saidAfter(5_000)).toBe("");
        expect(await saidAfter(55_000)).toBe(during);
        shell.state.set({ kind: "prompt" });
        shell.events.emit({ kind: "commandEnded", command, code });
        expect(await saidAfter(1_000)).toBe(after);
    }
});

test("messages expire only outside screen reader mode", async () => {
    const { notices, settings } = (await inScreenReaderMode(NoticeList)).workbench;
    notices.say("Deleted.");
    await vi.advanceTimersByTimeAsync(60_000);
    expect(screen.queryByText("Deleted.")).not.toBeNull();
    settings.toggleScreenReader();
    await vi.advanceTimersByTimeAsync(60_000);
    expect(screen.queryByText("Deleted.")).toBeNull();
});

test("a single character is a shortcut only outside screen reader mode", async () => {
    const { workbench } = await inScreenReaderMode(Keyboard);
    await fireEvent.keyDown(document.body, { key: "?" });
    expect(workbench.helpShown).toBe(false);
    workbench.settings.toggleScreenReader();
    await fireEvent.keyDown(document.body, { key: "?" });
    expect(workbench.helpShown).toBe(true);
});
