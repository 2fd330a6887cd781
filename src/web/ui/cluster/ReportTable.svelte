<script lang="ts">
    import type { Snippet } from "svelte";

    /** `source`: the servers that report it. `children`: the rows. */
    const { caption, columns, children }: { caption: string; columns: string[]; children: Snippet } = $props();
</script>

<table>
    <caption>{caption}</caption>
    <thead
        ><tr
            >{#each columns as column, index (index)}<th scope="col">{column}</th>{/each}</tr
        ></thead
    >
    <tbody>{@render children()}</tbody>
</table>

<style>
    table {
        font-size: var(--text-s);
        border-collapse: collapse;
        text-align: left;
    }
    caption,
    thead {
        color: var(--ink-3);
        font-size: var(--text-xs);
        text-align: left;
    }
    table :global(:is(th, td)) {
        padding: 4px 6px 4px 0;
        font-weight: 400;
    }
    tbody :global(tr) {
        border-top: 1px solid var(--line);
        overflow-wrap: anywhere;
    }
    tbody :global(.bad) {
        color: var(--fail);
    }
</style>
