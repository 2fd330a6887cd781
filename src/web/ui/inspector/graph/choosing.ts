import type { Graph } from "./graph.svelte";

/** A button of the picture that chooses a thing, by pointer and by keyboard; its lines are followed while it is pointed at. */
export const choosing = (graph: Graph, key: string) => (element: HTMLElement) => {
    const stop = new AbortController();
    const { signal } = stop;
    element.addEventListener("click", () => graph.choose(key), { signal });
    element.addEventListener(
        "keydown",
        event => {
            if (event.key !== "Enter" && event.key !== " ") return;
            event.preventDefault();
            graph.choose(key);
        },
        { signal },
    );
    element.addEventListener("pointerenter", () => graph.point(key), { signal });
    element.addEventListener("pointerleave", () => graph.point(undefined), { signal });
    return () => stop.abort();
};
