/** The lab's views in the order of their tabs. Each is loaded when it is shown for the first time, and exists only while it is shown. */
import type { Component } from "svelte";
import { msg, type Message } from "../../../shared/i18n/message";
import type { LabTab } from "./inspector-view.svelte";

interface View {
    tab: LabTab;
    title: Message;
    load: () => Promise<{ default: Component }>;
    /** Used in place of `load` in a lesson with Kubernetes. */
    loadForKubernetes?: View["load"];
}

export const views: readonly View[] = [
    {
        tab: "graph",
        title: msg("Graph"),
        load: () => import("./graph/GraphView.svelte"),
        loadForKubernetes: () => import("./kubernetes/KubernetesView.svelte"),
    },
    { tab: "layers", title: msg("Layers"), load: () => import("./layers/LayersView.svelte") },
    {
        tab: "calls",
        title: msg("Calls", undefined, "requests to an API"),
        load: () => import("./calls/CallsView.svelte"),
    },
];
