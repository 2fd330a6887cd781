<!-- A row of a table that opens: its heading is a button, and a row below it tells more. -->
<script lang="ts">
    import ChevronRight from "@lucide/svelte/icons/chevron-right";
    import type { Snippet } from "svelte";

    interface Props {
        open?: boolean;
        /** Whether there is more to tell. */
        openable?: boolean;
        /** head: it stands above rows of its own; step: it is one of them. */
        kind?: "plain" | "head" | "step";
        /** A line at its side. */
        marked?: boolean;
        /** How many the table has. */
        columns?: number;
        heading: Snippet;
        /** Below the heading, where a click does not open the row. */
        below?: Snippet;
        /** The other cells. */
        cells: Snippet;
        details?: Snippet;
    }
    let {
        open = $bindable(false),
        openable = true,
        kind = "plain",
        marked = false,
        columns,
        heading,
        below,
        cells,
        details,
    }: Props = $props();
</script>

<tr class="row {kind}" class:open class:marked>
    <th scope={kind === "head" ? "rowgroup" : "row"}>
        {#if openable}
            <button class="heading" aria-expanded={open} onclick={() => (open = !open)}>
                <ChevronRight size={14} class="chevron" aria-hidden="true" />
                {@render heading()}
            </button>
        {:else}
            <span class="heading">{@render heading()}</span>
        {/if}
        {@render below?.()}
    </th>
    {@render cells()}
</tr>
{#if open && details}<tr class="details"><td colspan={columns}>{@render details()}</td></tr>{/if}

<style>
    .row:hover {
        background: var(--hover);
    }
    .head:not(:hover) {
        background: var(--chrome);
    }
    .marked {
        box-shadow: inset 3px 0 var(--accent);
    }
    th {
        padding: 0;
        font-weight: 400;
        text-align: left;
        vertical-align: top;
    }
    .heading {
        display: flex;
        align-items: flex-start;
        gap: 4px;
        width: 100%;
        min-width: 0;
        padding: 5px 4px 5px 8px;
        border: 0;
        background: none;
        font-weight: inherit;
        text-align: left;
    }
    button {
        cursor: pointer;
    }
    button:focus-visible {
        outline-offset: -2px;
    }
    /* where the text of the others begins */
    span.heading,
    .step .heading {
        padding-left: 26px;
    }
    .heading > :global(.chevron) {
        flex: none;
        margin-top: 2px;
        color: var(--ink-3);
    }
    .open .heading > :global(.chevron) {
        rotate: 90deg;
    }
    .row > :global(td) {
        padding: 7px 8px 5px 0;
        color: var(--ink-2);
        font-size: var(--text-xs);
        font-variant-numeric: tabular-nums;
        text-align: right;
        vertical-align: top;
        white-space: nowrap;
    }
    .details td {
        padding: 4px 12px 12px 26px;
        text-align: left;
        white-space: normal;
    }
</style>
