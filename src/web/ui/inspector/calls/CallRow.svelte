<script lang="ts">
    import { t } from "../../../../shared/i18n/translate";
    import type { EngineCall } from "../../../../sandbox/inspector/calls";
    import { lasting } from "../../common/format";
    import OpenableRow from "../../common/OpenableRow.svelte";
    import CallDetails from "./CallDetails.svelte";
    import { answerWords, plainPath, purposeOf } from "./call-words";

    let { call }: { call: EngineCall } = $props();
    const purpose = $derived(purposeOf(call));
    const failed = $derived(call.status !== undefined && call.status >= 400);
</script>

<OpenableRow columns={3}>
    {#snippet heading()}
        <span class="words">
            {#if purpose}<span class="purpose">{purpose}</span>{/if}
            <span class="path" translate="no" title="{call.method} {call.path}"
                >{call.method} {plainPath(call.path)}</span
            >
        </span>
    {/snippet}
    {#snippet cells()}
        <td class:failed
            >{#if call.status === undefined}<span class="visually-hidden">{answerWords(call)}</span>{call.state ===
                "open"
                    ? "…"
                    : "–"}{:else}{call.status}{/if}</td
        >
        <td
            >{call.ended === undefined
                ? call.state === "open"
                    ? t("open", undefined, "state of a connection")
                    : "–"
                : lasting(call.ended - call.began)}</td
        >
    {/snippet}
    {#snippet details()}<CallDetails {call} />{/snippet}
</OpenableRow>

<style>
    .words {
        display: grid;
        min-width: 0;
    }
    .purpose {
        font-size: var(--text-s);
    }
    .path {
        overflow: hidden;
        color: var(--ink-3);
        font-family: var(--mono);
        font-size: 11.5px;
        text-overflow: ellipsis;
        white-space: nowrap;
    }
    td.failed {
        color: var(--fail);
        font-weight: 600;
    }
</style>
