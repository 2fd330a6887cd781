<!-- The whole interface of the embedded page: a terminal, and only the panes that the host page or the reader asks for. -->
<script lang="ts">
    import { untrack } from "svelte";
    import { msg, type Message, type Translatable } from "../../../shared/i18n/message";
    import { t, translate } from "../../../shared/i18n/translate";
    import type { Readable } from "../../../shared/state/store";
    import Announcements from "../accessibility/Announcements.svelte";
    import Later from "../common/Later.svelte";
    import QuestionDialog from "../common/QuestionDialog.svelte";
    import { tabKeys } from "../common/tab-keys";
    import { Watched } from "../common/watched.svelte";
    import { setWorkbench } from "../context";
    import DiffDialog from "../editor/DiffDialog.svelte";
    import EditorPane from "../editor/EditorPane.svelte";
    import type { PaneName } from "../panes.svelte";
    import PreviewPane from "../preview/PreviewPane.svelte";
    import NoticeList from "../status/NoticeList.svelte";
    import TerminalPane from "../terminal/TerminalPane.svelte";
    import TranscriptDialog from "../transcript/TranscriptDialog.svelte";
    import type { Workbench } from "../workbench.svelte";
    import EmbeddedStep from "./EmbeddedStep.svelte";

    interface Props {
        workbench: Workbench;
        editor: boolean;
        /** As the element's attribute. */
        preview: string | undefined;
        /** What the reader waits for before the step can begin. */
        preparing: Readable<Translatable | undefined>;
        lessonUrl: string;
        /** Gives the focus back to the host page. */
        onleave(): void;
    }

    const props: Props = $props();
    const workbench = untrack(() => props.workbench);
    setWorkbench(workbench);
    const { panes, settings, preview } = workbench;
    const preparing = new Watched(untrack(() => props.preparing));

    const titles: Partial<Record<PaneName, Message>> = {
        lesson: msg("Lesson"),
        editor: msg("Editor"),
        terminal: msg("Terminal"),
        preview: msg("Preview"),
        cluster: msg("Cluster"),
        lab: msg("Inspector"),
    };
    const hasEditor = $derived(props.editor || (!workbench.playground && workbench.editor.open.length > 0));
    const hasPreview = $derived((props.preview ?? "auto") !== "auto" || preview.place !== undefined);
    /** A lesson may open a panel in the preview's place. */
    const side = $derived(panes.side === "preview" && !hasPreview ? undefined : panes.side);
    const names = $derived(
        [!workbench.playground && "lesson", hasEditor && "editor", "terminal", side].filter(Boolean) as PaneName[],
    );
    const shown = $derived(names.includes(panes.shown) ? panes.shown : "terminal");
    const isHidden = (pane: PaneName): boolean => panes.narrow && pane !== shown;

    // Monaco is most of the page's code, so a terminal alone does without it.
    let isCodeLoading = false;
    $effect(() => {
        if (isCodeLoading || !hasEditor || workbench.machine.state.kind !== "ready") return;
        isCodeLoading = true;
        void workbench.code.load();
    });
    $effect(() => workbench.code.paint(settings.dark, settings.forcedColors));

    // A port opens by itself, unless a page is showing. With one pane at a time, the reader stays in theirs.
    $effect(() => {
        if (props.preview === undefined || (preview.place && !preview.ended)) return;
        const [, wanted, path] = /^(\d+)(.*)/.exec(props.preview) ?? [];
        const found = preview.ports.find(({ port }) => wanted === undefined || port === Number(wanted));
        if (!found) return;
        untrack(() => {
            const before = shown;
            preview.open(found.port, path || "/");
            panes.show(before);
        });
    });

    /** Editor and terminal use Tab themselves. In the capture phase, because both stop the propagation of keys. */
    function onKey(event: KeyboardEvent): void {
        if (event.key !== "F6" || !(event.target instanceof Element) || event.target.closest("dialog")) return;
        event.preventDefault();
        event.stopPropagation();
        const current = event.target.closest("[id^=pane-]")?.id.slice("pane-".length);
        const next = names[names.findIndex(name => name === current) + (event.shiftKey ? -1 : 1)];
        if (next) void workbench.focusPane(next);
        else props.onleave();
    }
</script>

<svelte:window onkeydowncapture={onKey} />

<div class="embedded">
    {#if preparing.state}<p class="preparing" role="status">{translate(preparing.state)}</p>{/if}
    {#if panes.narrow && names.length > 1}
        <div class="tabs" role="tablist" aria-label={t("Panes")} {@attach tabKeys}>
            {#each names as pane (pane)}
                <button
                    role="tab"
                    aria-selected={pane === shown}
                    aria-controls="pane-{pane}"
                    tabindex={pane === shown ? 0 : -1}
                    onclick={() => panes.show(pane)}>{translate(titles[pane] ?? "")}</button
                >
            {/each}
        </div>
    {/if}
    <main inert={preparing.state !== undefined}>
        {#if !workbench.playground}
            <div class="pane" id="pane-lesson" tabindex="-1" hidden={isHidden("lesson")}>
                {#if !preparing.state}<EmbeddedStep lessonUrl={props.lessonUrl} />{/if}
            </div>
        {/if}
        <div class="middle" hidden={isHidden("editor") && isHidden("terminal")}>
            {#if hasEditor}
                <div class="pane" id="pane-editor" tabindex="-1" hidden={isHidden("editor")}><EditorPane /></div>
            {/if}
            <div class="pane" id="pane-terminal" tabindex="-1" hidden={isHidden("terminal")}><TerminalPane /></div>
        </div>
        {#if side}
            <div class="pane" id="pane-{side}" tabindex="-1" hidden={isHidden(side)}>
                {#if side === "preview"}<PreviewPane />
                {:else if side === "cluster"}<Later load={() => import("../cluster/ClusterPane.svelte")} />
                {:else}<Later load={() => import("../inspector/InspectorPane.svelte")} />{/if}
            </div>
        {/if}
    </main>
</div>
<Announcements />
<NoticeList />
<DiffDialog />
<QuestionDialog />
<TranscriptDialog />

<style>
    .embedded {
        display: flex;
        flex-direction: column;
        height: 100dvh;
        overflow: clip;
    }
    main,
    .middle {
        display: flex;
        flex: 3 1 0;
        gap: 1px;
        min-width: 0;
        min-height: 0;
        background: var(--line);
    }
    .middle {
        flex-direction: column;
    }
    .pane {
        position: relative;
        flex: 2 1 0;
        min-width: 0;
        min-height: 0;
        overflow: hidden;
        outline: none;
        background: var(--paper);
    }
    [hidden] {
        display: none;
    }
    .preparing {
        padding: 6px 12px;
        background: var(--accent-soft);
    }
    .tabs {
        display: flex;
        border-bottom: 1px solid var(--line);
        background: var(--chrome);
    }
    .tabs button {
        flex: 1;
        height: var(--bar);
        border: 0;
        border-bottom: 2px solid transparent;
        background: none;
        color: var(--ink-2);
    }
    .tabs [aria-selected="true"] {
        border-color: var(--accent);
        color: var(--ink);
        font-weight: 600;
    }
    @media (max-width: 799px) {
        .embedded {
            padding-top: var(--notices-height, 0);
        }
    }
</style>
