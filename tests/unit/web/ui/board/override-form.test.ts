// @vitest-environment happy-dom
import { fireEvent, render, screen } from "@testing-library/svelte";
import { expect, test, vi } from "vitest";
import type { BoardView } from "../../../../../src/web/ui/board/board-view.svelte";
import { lesson, NOW } from "./boards";
import OverrideBench from "./OverrideBench.svelte";

test.each([
    { before: { passed: true, points: 1 }, choice: "Not passed", saved: { passed: false, points: null } },
    { before: { passed: false, points: 0 }, choice: "Passed", saved: { passed: true, points: null } },
    { before: { passed: true, points: 1 }, choice: "Passed", saved: { passed: true, points: 1 } },
])("an override $before is saved as $saved after choosing $choice", async ({ before, choice, saved }) => {
    const call = vi.fn(async () => ({}));
    render(OverrideBench, {
        view: { client: { call } } as unknown as BoardView,
        ...{ student: 1, lesson: lesson.id, step: lesson.steps[0]!, ondone: () => undefined },
        before: { ...before, note: "Seen", at: NOW },
    });
    await fireEvent.click(screen.getByRole("radio", { name: choice }));
    await fireEvent.submit(document.querySelector("form")!);
    expect(call).toHaveBeenCalledWith(
        "board/override",
        expect.objectContaining({ override: { ...saved, note: "Seen" } }),
    );
});
