<script lang="ts">
    import type { Board } from "../../../../classroom/api/feed";
    import { getBoardView } from "../board-view.svelte";
    import UnreadMessages from "../help/UnreadMessages.svelte";
    import { hasUnverified } from "../model/unverified";
    import CommonFailures from "./CommonFailures.svelte";
    import Copies from "./Copies.svelte";
    import HandQueue from "./HandQueue.svelte";
    import Predictions from "./Predictions.svelte";
    import Regrades from "./Regrades.svelte";
    import Reports from "./Reports.svelte";
    import Sandboxes from "./Sandboxes.svelte";
    import Unconfirmed from "./Unconfirmed.svelte";
    import Verification from "./Verification.svelte";

    let { board }: { board: Board } = $props();
    const view = getBoardView();
    const lesson = $derived(view.lesson?.id);
</script>

<div class="side">
    <HandQueue {board} />
    <UnreadMessages {board} />
    <Unconfirmed {board} />
    <Copies {board} />
    <Regrades {board} />
    <Reports {board} />
    <CommonFailures {board} />
    {#if lesson}{#key lesson}<Predictions {board} {lesson} />{/key}{/if}
    {#if board.settings.verifying || board.results.some(one => hasUnverified(one, "held"))}<Verification {board} />{/if}
    {#if board.settings.sandboxes}<Sandboxes sandboxes={board.settings.sandboxes} />{/if}
</div>

<style>
    .side {
        position: relative;
        overflow-y: auto;
        border-left: 1px solid var(--line);
    }
</style>
