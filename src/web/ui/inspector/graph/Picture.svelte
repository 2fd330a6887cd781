<script lang="ts">
    import Maximize from "@lucide/svelte/icons/maximize";
    import ZoomIn from "@lucide/svelte/icons/zoom-in";
    import ZoomOut from "@lucide/svelte/icons/zoom-out";
    import { Panel, Position, SvelteFlow, type Edge, type Node, type Viewport } from "@xyflow/svelte";
    import "@xyflow/svelte/dist/base.css";
    import { untrack } from "svelte";
    import { t } from "../../../../shared/i18n/translate";
    import { arrows } from "../../cluster/places";
    import { arrange, type Box } from "./arrange";
    import ContainerCard from "./ContainerCard.svelte";
    import { getGraph } from "./graph.svelte";
    import Pill from "./Pill.svelte";
    import ProjectFrame from "./ProjectFrame.svelte";
    import Wire from "./Wire.svelte";

    const graph = getGraph();
    const nodeTypes = { container: ContainerCard, other: Pill, project: ProjectFrame };
    const edgeTypes = { wire: Wire };

    let width = $state(0);
    let height = $state(0);
    const arranged = $derived(arrange(graph.groups, width));

    /** The picture is as wide as the panel, so that at its natural size it scrolls like a page. */
    const start: Viewport = { x: 0, y: 0, zoom: 1 };
    const SMALLEST = 0.25;
    const LARGEST = 1.5;
    let viewport = $state.raw(start);
    /** Below the last card is room for the buttons. */
    const FOOT = 44;
    const MARGIN = 10;

    /** The library draws lines between handles; ours know their own way. */
    const handles = (["source", "target"] as const).map(type => ({ type, position: Position.Left, x: 0, y: 0 }));
    const nodeAt = (id: string, type: keyof typeof nodeTypes, { x, y, ...size }: Box, data: Node["data"]): Node => ({
        id,
        type,
        data,
        position: { x, y },
        ...size,
        handles,
        domAttributes: { "aria-roledescription": undefined, "aria-describedby": undefined },
    });
    const nodes = $derived([
        ...arranged.frames.map(({ project, box }) => ({
            ...nodeAt(`frame ${project}`, "project", box, { project }),
            zIndex: -1,
        })),
        ...arranged.places.map(({ id, thing, box }) =>
            nodeAt(id, thing.kind === "container" ? "container" : "other", box, { thing, compact: arranged.compact }),
        ),
    ]);
    const edges = $derived(
        arranged.wires.map(({ id, from, to, key, path }): Edge => ({
            id,
            type: "wire",
            source: from,
            target: to,
            data: { key, path },
            ariaLabel: "→", // in place of the library's English
            domAttributes: { "aria-hidden": true, "aria-roledescription": undefined },
        })),
    );

    /** Around the middle of the panel. */
    function zoom(factor: number) {
        const zoomed = Math.min(LARGEST, Math.max(SMALLEST, viewport.zoom * factor));
        const ratio = zoomed / viewport.zoom;
        const from = (middle: number, at: number) => middle - (middle - at) * ratio;
        viewport = { zoom: zoomed, x: from(width / 2, viewport.x), y: from(height / 2, viewport.y) };
    }

    const whole = $derived(Math.max(SMALLEST, Math.min(1, height / (arranged.height + FOOT))));
    const showsWhole = $derived(viewport.zoom === whole && viewport.y === 0);
    function fit() {
        viewport = showsWhole ? start : { zoom: whole, x: (width * (1 - whole)) / 2, y: 0 };
    }

    function reveal({ y, height: high }: Box) {
        const top = y * viewport.zoom + viewport.y;
        const below = top + high * viewport.zoom - (height - FOOT);
        if (top < 0) viewport = { ...viewport, y: viewport.y - top + MARGIN };
        else if (below > 0) viewport = { ...viewport, y: viewport.y - below - MARGIN };
    }
    /** When containers go, their place below does too. */
    $effect(() => {
        const room = height - (arranged.height + FOOT) * viewport.zoom;
        if (viewport.y < Math.min(0, room)) viewport = { ...viewport, y: Math.min(0, room) };
    });
    /** What gets the focus by keyboard comes into view. */
    function onFocus({ target }: FocusEvent) {
        const id = (target as Element).closest("[data-id]")?.getAttribute("data-id");
        const place = arranged.places.find(one => one.id === id);
        if (place && (target as Element).matches(":focus-visible")) reveal(place.box);
    }
    /** What is chosen stays in view when its details take half the panel. */
    $effect(() => {
        const key = graph.chosen?.key;
        void height;
        untrack(() => {
            const places = arranged.places.filter(({ thing }) => thing.key === key);
            if (places.length === 1) reveal(places[0]!.box);
        });
    });

    /** Svelte Flow's defaults are English, and describe keys that are switched off here. */
    const ariaLabelConfig = {
        "node.a11yDescription.default": "",
        "node.a11yDescription.keyboardDisabled": "",
        "edge.a11yDescription.default": "",
    };

    /** The library has no setting for this link's label. */
    function labelAttribution(picture: HTMLElement): void {
        if (width > 0)
            picture
                .querySelector(".svelte-flow__attribution a")
                ?.setAttribute("aria-label", t("Svelte Flow attribution"));
    }
</script>

<div
    class="picture"
    role="group"
    aria-label={t("Containers and their connections. Arrow keys move, Enter shows details.")}
    bind:clientWidth={width}
    bind:clientHeight={height}
    onfocusin={onFocus}
    {@attach arrows}
    {@attach labelAttribution}
>
    {#if width > 0}
        <SvelteFlow
            {nodes}
            {edges}
            {nodeTypes}
            {edgeTypes}
            bind:viewport
            minZoom={SMALLEST}
            maxZoom={LARGEST}
            translateExtent={[
                [0, 0],
                [width, Math.max(arranged.height + FOOT, height)],
            ]}
            panOnScroll
            panOnScrollSpeed={1}
            zoomOnScroll={false}
            zoomOnDoubleClick={false}
            nodesDraggable={false}
            nodesConnectable={false}
            nodesFocusable={false}
            edgesFocusable={false}
            elementsSelectable={false}
            deleteKey={null}
            selectionKey={null}
            multiSelectionKey={null}
            panActivationKey={null}
            zoomActivationKey={null}
            disableKeyboardA11y
            {ariaLabelConfig}
            attributionPosition="bottom-left"
        >
            <Panel position="bottom-right" class="zoom">
                <button
                    class="icon-button"
                    aria-label={t("Smaller")}
                    title={t("Smaller")}
                    onclick={() => zoom(1 / 1.25)}><ZoomOut size={15} aria-hidden="true" /></button
                >
                <button class="icon-button" aria-label={t("Larger")} title={t("Larger")} onclick={() => zoom(1.25)}
                    ><ZoomIn size={15} aria-hidden="true" /></button
                >
                <button
                    class="icon-button"
                    aria-label={t("Show all")}
                    title={t("Show all")}
                    aria-pressed={showsWhole && whole < 1}
                    onclick={fit}><Maximize size={15} aria-hidden="true" /></button
                >
            </Panel>
        </SvelteFlow>
    {/if}
</div>

<style>
    .picture {
        position: absolute;
        inset: 0;
    }
    .picture :global(.svelte-flow) {
        --xy-background-color: transparent;
        --xy-attribution-background-color: var(--paper);
    }
    .picture :global(.svelte-flow__panel) {
        margin: 6px;
    }
    .picture :global(.zoom) {
        display: flex;
        border: 1px solid var(--line);
        border-radius: var(--radius);
        background: var(--paper);
    }
    .picture :global(.svelte-flow__attribution a) {
        color: var(--ink-3);
    }
    /* a card is a button; what lies around it is not */
    .picture :global(.svelte-flow__node) {
        pointer-events: none;
    }
</style>
