<script lang="ts">
    import { untrack } from "svelte";
    import { openedLinkId } from "../../shared/browser/profile";
    import type { Readable } from "../../shared/state/store";
    import { msg } from "../../shared/i18n/message";
    import { t, translate } from "../../shared/i18n/translate";
    import AuthorStrip from "./author/AuthorStrip.svelte";
    import Later from "./common/Later.svelte";
    import { getClassSlots } from "./class/slots";
    import { oneByOne } from "./common/one-by-one.svelte";
    import QuestionDialog from "./common/QuestionDialog.svelte";
    import { Watched } from "./common/watched.svelte";
    import { setWorkbench } from "./context";
    import DiffDialog from "./editor/DiffDialog.svelte";
    import DropZone from "./editor/transfer/DropZone.svelte";
    import Header from "./header/Header.svelte";
    import HelpDialog from "./header/HelpDialog.svelte";
    import Keyboard from "./keyboard/Keyboard.svelte";
    import Printing from "./print/Printing.svelte";
    import Layout from "./Layout.svelte";
    import type { AwaitedPack } from "./packs/awaited-pack";
    import { setVmWait } from "./packs/context";
    import PackStrip from "./packs/PackStrip.svelte";
    import SandboxStrip from "./placement/SandboxStrip.svelte";
    import SearchDialog from "./search/SearchDialog.svelte";
    import FailurePanel from "./status/FailurePanel.svelte";
    import NoticeList from "./status/NoticeList.svelte";
    import StatusLine from "./status/StatusLine.svelte";
    import TranscriptDialog from "./transcript/TranscriptDialog.svelte";
    import type { Workbench } from "./workbench.svelte";

    let { workbench, packs }: { workbench: Workbench; packs?: Readable<readonly AwaitedPack[]> } = $props();
    setWorkbench(untrack(() => workbench));
    const inClass = getClassSlots();
    const awaited = untrack(() => packs && new Watched(packs));
    setVmWait(() => awaited?.state.find(pack => pack.holdsVm));
    /** After the frame come the panes, then what is not visible at first. */
    const parts = oneByOne(2);
    const skips = [
        ["lesson", msg("Skip to the lesson")],
        ["editor", msg("Skip to the editor")],
        ["terminal", msg("Skip to the terminal")],
        ["preview", msg("Skip to the preview")],
        ["network", msg("Skip to the network")],
        ["cluster", msg("Skip to the cluster")],
        ["lab", msg("Skip to the Inspector")],
    ] as const;
</script>

<svelte:head><title>{workbench.startShown ? t("Courses") : workbench.lesson.lesson.title} · Drydock</title></svelte:head
>

<nav class="skips" inert={workbench.startShown} aria-label={t("Skip links")}>
    <button
        class="button"
        onclick={() => workbench.settings.toggleScreenReader()}
        aria-pressed={workbench.settings.screenReader}>{t("Screen reader mode")}</button
    >
    {#each skips.filter(([pane]) => workbench.panes.names.includes(pane)) as [pane, words] (pane)}
        <button class="button" onclick={() => workbench.focusPane(pane)}>{translate(words)}</button>
    {/each}
</nav>
<div class="app" inert={workbench.startShown}>
    <Header />
    {#if openedLinkId()}<Later load={() => import("./links/LinkStrip.svelte")} />{/if}
    {#if inClass && !workbench.startShown}<inClass.Strip />{/if}
    <FailurePanel />
    {#if workbench.machine.placement}<SandboxStrip placement={workbench.machine.placement} />{/if}
    {#if workbench.author}<AuthorStrip news={workbench.author} />{/if}
    {#if awaited}<PackStrip packs={awaited.state} />{/if}
    {#if parts.made === 0}<main class="space"></main>{:else}<Layout />{/if}
    <StatusLine />
</div>
{#if workbench.startShown && workbench.startPage}
    {@const { list, search } = workbench.startPage}
    <div class="over">
        <Later
            load={() => import("./course-pages/Pages.svelte")}
            props={{ list, search, settings: workbench.settings }}
        />
    </div>
{/if}
{#if parts.made === 2}
    <NoticeList />
    {#key workbench.editor}<DiffDialog />{/key}
    <QuestionDialog />
    {#if workbench.network.asksForMirror}<Later load={() => import("./network/MirrorQuestion.svelte")} />{/if}
    {#if workbench.memoryShown}<Later load={() => import("./status/MemoryDialog.svelte")} />{/if}
    <HelpDialog />
    <TranscriptDialog />
    {#if workbench.kept?.shown}<Later load={() => import("./checkpoints/CheckpointsDialog.svelte")} />{/if}
    {#if !workbench.startShown}
        {#if workbench.shareShown}<Later load={() => import("./links/ShareDialog.svelte")} />{/if}
        <Keyboard />
        <DropZone />
        <Printing />
        {#if workbench.startPage}<SearchDialog search={workbench.startPage.search} />{/if}
    {/if}
{/if}

<style>
    .app {
        position: relative;
        display: flex;
        flex-direction: column;
        height: var(--visible-height, 100dvh);
        overflow: clip;
    }
    .space {
        flex: 1;
    }
    .over {
        position: fixed;
        z-index: 50;
        inset: 0;
        background: var(--paper);
    }
    @media screen and (max-width: 799px) {
        .app {
            padding-top: var(--notices-height, 0);
        }
        .over {
            top: var(--notices-height, 0);
        }
    }
    @media print {
        .over {
            position: static;
        }
    }
    .skips {
        position: absolute;
        z-index: 90;
        top: 6px;
        left: 6px;
    }
    .skips .button:not(:focus) {
        position: absolute;
        width: 1px;
        height: 1px;
        min-height: 0;
        padding: 0;
        border: 0;
        overflow: hidden;
        clip-path: inset(50%);
    }
</style>
