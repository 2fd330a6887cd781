<!-- Record and Try: the student's workbench. -->
<script lang="ts">
    import { Watched } from "../common/watched.svelte";
    import { getWorkbench } from "../context";
    import DiffDialog from "../editor/DiffDialog.svelte";
    import DropZone from "../editor/transfer/DropZone.svelte";
    import HelpDialog from "../header/HelpDialog.svelte";
    import Keyboard from "../keyboard/Keyboard.svelte";
    import Layout from "../Layout.svelte";
    import FailurePanel from "../status/FailurePanel.svelte";
    import StatusLine from "../status/StatusLine.svelte";
    import TranscriptDialog from "../transcript/TranscriptDialog.svelte";
    import RecordPane from "./record/RecordPane.svelte";
    import type { Studio } from "./studio.svelte";

    let { studio }: { studio: Studio } = $props();
    const workbench = getWorkbench();
    const user = $derived(new Watched(studio.parts.bench.user));
</script>

{#snippet record()}<RecordPane course={studio.course} recording={studio.recording} />{/snippet}

{#if studio.mode === "Record" && user.state !== "author"}
    <main>{@render record()}</main>
{:else}
    <FailurePanel />
    {#if studio.mode === "Try"}
        <p class="form-row">
            You are taking the lesson as a student. Changed start files and setups apply when you start over.
            <button class="button" onclick={() => studio.tryAsStudent()}>Start over</button>
        </p>
    {/if}
    <Layout aside={studio.mode === "Record" ? record : undefined} isLocked={studio.recording.task.isBusy} />
    <StatusLine />
    {#key workbench.editor}<DiffDialog />{/key}
    <TranscriptDialog />
    <Keyboard />
    <DropZone />
{/if}
<HelpDialog />

<style>
    main {
        flex: 1;
        min-height: 0;
    }
    p {
        padding: 4px 14px;
        border-bottom: 1px solid var(--line);
        background: var(--accent-soft);
        font-size: var(--text-s);
    }
</style>
