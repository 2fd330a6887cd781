// @vitest-environment happy-dom
import { render, screen } from "@testing-library/svelte";
import { createRawSnippet, tick } from "svelte";
import { SvelteMap } from "svelte/reactivity";
import { expect, test, vi } from "vitest";
import Loaded from "../../../../../src/web/ui/course-pages/Loaded.svelte";

test("content stays on show when state that its loader read changes", async () => {
    const progress = new SvelteMap([["passed", 1]]);
    const load = vi.fn(async () => `read at ${progress.get("passed")}`);
    const children = createRawSnippet((content: () => unknown) => ({ render: () => `<p>${String(content())}</p>` }));
    render(Loaded, { waiting: "Loading the handout…", failed: "Could not load the handout", load, children });
    await screen.findByText("read at 1");

    progress.set("passed", 2);
    await tick();

    expect(load).toHaveBeenCalledOnce();
    expect(screen.getByText("read at 1")).toBeTruthy();
});
