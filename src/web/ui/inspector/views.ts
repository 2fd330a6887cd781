/** The lab's views in the order of their tabs. Each is loaded when it is shown for the first time, and exists only while it is shown. */
import type { Component } from "svelte";
import type { LabTab } from "./inspector-view.svelte";

interface View {
    tab: LabTab;
    title: string;
    load: () => Promise<{ default: Component }>;
    /** Used in place of `load` in a lesson with Kubernetes. */
    loadForKubernetes?: View["load"];
}

export const views: readonly View[] = [
    {
        tab: "graph",
        title: "Graph",
        load: () => import("./graph/GraphView.svelte"),
        loadForKubernetes: () => import("./kubernetes/KubernetesView.svelte"),
    },
    { tab: "layers", title: "Layers", load: () => import("./layers/LayersView.svelte") },
    { tab: "calls", title: "Calls", load: () => import("./calls/CallsView.svelte") },
];
