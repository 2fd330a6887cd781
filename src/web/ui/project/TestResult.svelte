<!-- Why a project's test did not pass. Its text comes partly from the student's programs. -->
<script lang="ts">
    import { STATUS_WORDS, type ItemResult } from "../../../course/project/results";

    let { result }: { result: ItemResult } = $props();
</script>

<p><b class={result.status}>{STATUS_WORDS[result.status]}{result.why ? "." : ""}</b> {result.why}</p>
{#if result.log}
    <details>
        <summary>Log</summary>
        <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
        <pre tabindex="0" aria-label="Log">{result.log}</pre>
    </details>
{/if}

<style>
    p {
        font-size: var(--text-m);
        overflow-wrap: anywhere;
    }
    b {
        display: inline-block;
        font-weight: 500;
    }
    b::first-letter {
        text-transform: uppercase;
    }
    .passed {
        color: var(--pass);
    }
    .failed {
        color: var(--fail);
    }
    .review {
        color: var(--warn);
    }
    summary {
        width: fit-content;
        color: var(--ink-2);
        font-size: var(--text-s);
        cursor: pointer;
    }
    pre {
        max-height: 220px;
        margin-top: 4px;
        padding: 8px 10px;
        border-radius: var(--radius);
        background: var(--sunken);
        font-size: 12px;
        overflow: auto;
        overflow-wrap: anywhere;
        white-space: pre-wrap;
    }
</style>
