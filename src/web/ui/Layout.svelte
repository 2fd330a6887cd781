<script lang="ts">
    import ChevronsUpDown from "@lucide/svelte/icons/chevrons-up-down";
    import { Pane, PaneGroup, PaneResizer } from "paneforge";
    import type { Snippet } from "svelte";
    import { t } from "../../shared/i18n/translate";
    import Announcements from "./accessibility/Announcements.svelte";
    import HiddenPaneStatus from "./accessibility/HiddenPaneStatus.svelte";
    import { getClassSlots } from "./class/slots";
    import EditorPane from "./editor/EditorPane.svelte";
    import { isTyping } from "./common/is-typing";
    import Later from "./common/Later.svelte";
    import { oneByOne } from "./common/one-by-one.svelte";
    import { paneStorage } from "./common/pane-storage";
    import { getWorkbench } from "./context";
    import KeepRecording from "./inspector/calls/KeepRecording.svelte";
    import LessonPane from "./lesson/LessonPane.svelte";
    import NarrowTabs from "./NarrowTabs.svelte";
    import PreviewPane from "./preview/PreviewPane.svelte";
    import SideTabs from "./SideTabs.svelte";
    import TerminalPane from "./terminal/TerminalPane.svelte";
    import type { ClosablePane } from "./panes.svelte";

    /** `aside` takes the lesson's place. `isLocked`: editor and terminal take no input. */
    let { aside, isLocked = false }: { aside?: Snippet; isLocked?: boolean } = $props();
    const workbench = getWorkbench();
    const { settings } = workbench;
    const inClass = getClassSlots();
    const sizes = paneStorage(settings.kept);
    $effect(() => workbench.code.paint(settings.dark, settings.forcedColors));
    const { panes } = workbench;
    const shown = $derived(panes.shown);
    /** Beside the lesson there is room for a terminal with the whole of `docker ps -a`. */
    const lessonSize = $derived(panes.roomy ? 29 : 37);

    const hasColumn = $derived(panes.sideShown && panes.roomy);
    const hasUpper = $derived(panes.hasUpper);
    let narrowPanes = $state<HTMLElement>();

    /** It outlasts the focus, so that nothing moves under a finger that taps a button. */
    let typedIn = $state<"upper" | "terminal">();
    function noteTyping({ target }: FocusEvent): void {
        if (isTyping(target)) typedIn = (target as Element).closest("#pane-terminal") ? "terminal" : "upper";
    }

    const order = ["lesson", "terminal", "editor", "preview"] as const;
    const parts = oneByOne(order.length);
    const has = (pane: (typeof order)[number]) => order.indexOf(pane) < parts.made;

    // In a narrow window, a button such as Run hides its own pane. After a tap, the focus would raise the on-screen keyboard.
    $effect.pre(() => {
        const pane = shown;
        if (document.querySelector(`main.narrow .pane:not(#pane-${pane}) :focus-visible`))
            queueMicrotask(() => void workbench.focusPane(pane));
    });
</script>

{#snippet lesson()}<div
        class="pane"
        id="pane-lesson"
        tabindex="-1"
        role="region"
        aria-label={t("Lesson")}
        onfocusin={({ target }) => (panes.lessonFocus = target as HTMLElement)}
    >
        {#if aside}{@render aside()}{:else}{#key workbench.lesson}{#if has("lesson")}<LessonPane />{/if}{/key}{/if}
    </div>{/snippet}
{#snippet editor()}<div class="pane" id="pane-editor" inert={isLocked} tabindex="-1">
        {#key workbench.editor}{#if has("editor")}<EditorPane />{/if}{/key}
    </div>{/snippet}
{#snippet terminal()}<div class="pane" id="pane-terminal" inert={isLocked} tabindex="-1">
        {#if has("terminal")}<TerminalPane />{/if}
        {#if inClass}<inClass.Terminal />{/if}
    </div>{/snippet}
{#snippet preview()}<div class="pane" id="pane-preview" tabindex="-1">
        {#if has("preview")}<PreviewPane />{/if}
    </div>{/snippet}
{#snippet network(isShown: boolean)}<div class="pane" id="pane-network" tabindex="-1">
        {#if isShown}<Later load={() => import("./network/NetworkPane.svelte")} />{/if}
    </div>{/snippet}

<!-- Nothing is there while it is not shown, because it keeps asking the containers. Its code is loaded when it is first shown. -->
{#snippet cluster(isShown: boolean)}<div class="pane" id="pane-cluster" tabindex="-1">
        {#if isShown}<Later load={() => import("./cluster/ClusterPane.svelte")} />{/if}
    </div>{/snippet}

<!-- The same. -->
{#snippet lab(isShown: boolean)}<div class="pane" id="pane-lab" tabindex="-1">
        {#if isShown}<Later load={() => import("./inspector/InspectorPane.svelte")} />{/if}
    </div>{/snippet}

{#snippet closed(pane: ClosablePane)}<button class="closed" onclick={() => workbench.focusPane(pane)}>
        <ChevronsUpDown size={14} aria-hidden="true" />{pane === "editor"
            ? t("Show the editor")
            : t("Show the terminal")}
    </button>{/snippet}

<!-- Preview, network, cluster and Inspector share a place. -->
{#snippet side()}<div class="side">
        <SideTabs />
        <div class="shown">
            <div hidden={panes.side !== "preview"}>{@render preview()}</div>
            <div hidden={panes.side !== "network"}>{@render network(panes.side === "network")}</div>
            <div hidden={panes.side !== "cluster"}>{@render cluster(panes.side === "cluster")}</div>
            <div hidden={panes.side !== "lab"}>{@render lab(panes.side === "lab")}</div>
        </div>
    </div>{/snippet}

{#if workbench.playground}<h1 class="visually-hidden">{workbench.lesson.lesson.title}</h1>{/if}
{#if panes.narrow}
    {#if workbench.lesson.current && !aside}
        <div class="goal" role="region" aria-label={t("Goal of this step")}>
            <span class="number">{workbench.lesson.currentIndex + 1}</span>
            <p>{workbench.lesson.current.goal}</p>
        </div>
    {/if}
    <main class="narrow" bind:this={narrowPanes}>
        <div hidden={shown !== "lesson"}>{@render lesson()}</div>
        <div hidden={shown !== "editor"}>{@render editor()}</div>
        <div hidden={shown !== "terminal"}>{@render terminal()}</div>
        <div hidden={shown !== "preview"}>{@render preview()}</div>
        <div hidden={shown !== "network"}>{@render network(shown === "network")}</div>
        <div hidden={shown !== "cluster"}>{@render cluster(shown === "cluster")}</div>
        <div hidden={shown !== "lab"}>{@render lab(shown === "lab")}</div>
        {#if panes.side === "lab" && workbench.lab.tab === "calls"}<KeepRecording />{/if}
    </main>
    <NarrowTabs />
    {#if settings.screenReader && narrowPanes}<HiddenPaneStatus panes={narrowPanes} />{/if}
{:else}
    <main class="wide">
        <PaneGroup
            direction="horizontal"
            autoSaveId="drydock.{workbench.playground ? 'playground' : 'columns'}.{hasColumn ? 3 : 2}"
            storage={sizes}
            keyboardResizeBy={4}
        >
            {#if !workbench.playground}
                <Pane bind:this={panes.lessonPane} order={1} defaultSize={lessonSize} minSize={18}
                    >{@render lesson()}</Pane
                >
                <PaneResizer class="divider across" aria-label={t("Resize the lesson")} />
            {/if}
            <Pane order={2} minSize={28}>
                <div
                    class="middle"
                    data-typed-in={hasUpper && panes.isOpen("terminal") ? typedIn : undefined}
                    onfocusin={noteTyping}
                >
                    {#if !panes.isOpen("editor")}{@render closed("editor")}{/if}
                    <PaneGroup direction="vertical" autoSaveId="drydock.rows" storage={sizes} keyboardResizeBy={4}>
                        {#if hasUpper}
                            <Pane order={1} defaultSize={panes.isOpen("terminal") ? 56 : 100} minSize={15}
                                >{#if panes.sideAbove}{@render side()}{:else}{@render editor()}{/if}</Pane
                            >
                        {/if}
                        {#if hasUpper && panes.isOpen("terminal")}
                            <PaneResizer class="divider along" aria-label={t("Resize the terminal")} />
                        {/if}
                        {#if panes.isOpen("terminal")}
                            <Pane bind:this={panes.terminalPane} order={2} minSize={15}>{@render terminal()}</Pane>
                        {/if}
                    </PaneGroup>
                    {#if !panes.isOpen("terminal")}{@render closed("terminal")}{/if}
                </div>
            </Pane>
            {#if hasColumn}
                <PaneResizer class="divider across" aria-label={t("Resize preview, network, cluster and Inspector")} />
                <Pane bind:this={panes.sidePane} order={3} defaultSize={workbench.playground ? 36 : 26} minSize={16}>
                    {@render side()}
                </Pane>
            {/if}
        </PaneGroup>
    </main>
{/if}
<Announcements />

<style>
    .pane {
        height: 100%;
        min-height: 0;
        outline: none;
    }
    /* Above the content, whose background would cover an outline of the pane itself. */
    .pane:focus-visible {
        position: relative;
    }
    .pane:focus-visible::after {
        content: "";
        position: absolute;
        z-index: 6;
        inset: 0;
        border: 2px solid var(--accent);
        pointer-events: none;
    }
    main {
        position: relative;
        flex: 1;
        min-height: 0;
    }
    .side {
        display: flex;
        flex-direction: column;
        height: 100%;
        background: var(--paper);
    }
    .middle {
        display: flex;
        flex-direction: column;
        height: 100%;
    }
    .middle > :global([data-pane-group]) {
        flex: 1;
        min-height: 0;
    }
    /* Above an on-screen keyboard there is room for only one of the two. */
    @media (orientation: landscape) {
        :global([data-keyboard]) .middle[data-typed-in="terminal"] :global([data-pane]:first-child),
        :global([data-keyboard]) .middle[data-typed-in="upper"] :global([data-pane]:last-child) {
            flex-grow: 0 !important;
        }
    }
    .closed {
        display: flex;
        align-items: center;
        gap: 8px;
        height: var(--bar);
        flex: none;
        padding: 0 14px;
        border: solid var(--line);
        border-width: 1px 0;
        background: var(--chrome);
        color: var(--ink-2);
        font-size: var(--text-s);
        cursor: pointer;
    }
    .closed:hover {
        background: var(--hover);
    }
    .closed:focus-visible {
        outline-offset: -3px;
    }
    .shown {
        position: relative;
        flex: 1;
        min-height: 0;
    }
    .shown > div,
    .narrow > div {
        position: absolute;
        inset: 0;
    }
    .goal {
        display: flex;
        align-items: baseline;
        gap: 8px;
        flex: none;
        padding: 7px 14px;
        border-bottom: 1px solid var(--line);
        background: var(--accent-soft);
        font-size: var(--text-m);
    }
    .goal p {
        display: -webkit-box;
        overflow: hidden;
        -webkit-box-orient: vertical;
        -webkit-line-clamp: 2;
        line-clamp: 2;
        text-wrap: pretty;
    }
    .number {
        color: var(--accent);
        font-weight: 600;
        font-variant-numeric: tabular-nums;
    }
    :global(.divider) {
        position: relative;
        flex: none;
        background: var(--line);
        outline: none;
        z-index: 5;
    }
    :global(.divider.across) {
        width: 1px;
    }
    :global(.divider.along) {
        height: 1px;
    }
    /* The line is too faint to show that it can be dragged, so it has a grip. */
    :global(.divider::before) {
        content: "";
        position: absolute;
        border-radius: 2px;
        background: var(--line-graphic);
    }
    :global(.divider.across::before) {
        inset: calc(50% - 14px) -1px;
    }
    :global(.divider.along::before) {
        inset: -1px calc(50% - 14px);
    }
    :global(.divider::after) {
        content: "";
        position: absolute;
    }
    :global(.divider.across::after) {
        inset: 0 -4px;
    }
    :global(.divider.along::after) {
        inset: -4px 0;
    }
    :global(.divider:hover),
    :global(.divider[data-active]),
    :global(.divider:focus-visible) {
        background: var(--accent);
    }
    :global(.divider.across:hover),
    :global(.divider.across[data-active]),
    :global(.divider.across:focus-visible) {
        box-shadow: 0 0 0 1px var(--accent);
    }
    :global(.divider.along:hover),
    :global(.divider.along[data-active]),
    :global(.divider.along:focus-visible) {
        box-shadow: 0 0 0 1px var(--accent);
    }
    @media (forced-colors: active) {
        :global(.divider),
        :global(.divider::before) {
            background: CanvasText;
        }
        :global(.divider:focus-visible) {
            outline: 2px solid Highlight;
        }
    }
</style>
