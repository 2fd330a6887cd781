<script lang="ts">
    import Box from "@lucide/svelte/icons/box";
    import ChevronDown from "@lucide/svelte/icons/chevron-down";
    import ChevronRight from "@lucide/svelte/icons/chevron-right";
    import Folder from "@lucide/svelte/icons/folder";
    import HardDrive from "@lucide/svelte/icons/hard-drive";
    import Layers from "@lucide/svelte/icons/layers";
    import Network from "@lucide/svelte/icons/network";
    import Plug from "@lucide/svelte/icons/plug";
    import { SvelteSet } from "svelte/reactivity";
    import { t } from "../../../../shared/i18n/translate";
    import { getGraph } from "./graph.svelte";
    import { treeRows, type TreeRow } from "./tree-rows";

    const graph = getGraph();
    const icons = {
        project: Layers,
        container: Box,
        network: Network,
        volume: HardDrive,
        folder: Folder,
        port: Plug,
    };
    const closed = new SvelteSet<string>();
    const rows = $derived(treeRows(graph.groups, closed));
    let focused = $state("");
    const stop = $derived(rows.some(({ id }) => id === focused) ? focused : rows[0]?.id);
    let tree: HTMLElement | undefined;

    const focus = (row: TreeRow | undefined) =>
        row && tree?.querySelector<HTMLElement>(`[data-row="${CSS.escape(row.id)}"]`)?.focus();
    const toggle = ({ id }: TreeRow) => closed.delete(id) || closed.add(id);

    function activate(row: TreeRow) {
        if (row.thing) graph.choose(row.thing.key);
        else if (row.open !== undefined) toggle(row);
    }

    function onKey(event: KeyboardEvent, row: TreeRow) {
        const at = rows.indexOf(row);
        if (event.key === "ArrowDown") focus(rows[at + 1]);
        else if (event.key === "ArrowUp") focus(rows[at - 1]);
        else if (event.key === "Home") focus(rows[0]);
        else if (event.key === "End") focus(rows.at(-1));
        else if (event.key === "ArrowRight") {
            if (row.open === false) toggle(row);
            else if (row.open) focus(rows[at + 1]);
        } else if (event.key === "ArrowLeft") {
            if (row.open) toggle(row);
            else focus(rows.slice(0, at).findLast(({ level }) => level < row.level));
        } else if (event.key === "Enter" || event.key === " ") activate(row);
        else return;
        event.preventDefault();
    }
</script>

<div class="tree" role="tree" aria-label={t("What the engine holds")} bind:this={tree}>
    {#each rows as row (row.id)}
        {@const Icon = icons[row.kind]}
        <div
            class="row {row.kind}"
            class:lit={row.thing && graph.isLit(row.thing.key)}
            role="treeitem"
            data-row={row.id}
            data-thing={row.thing?.key}
            tabindex={row.id === stop ? 0 : -1}
            aria-level={row.level}
            aria-expanded={row.open}
            aria-selected={row.thing !== undefined && graph.chosen?.key === row.thing.key}
            style:padding-left="{8 + (row.level - 1) * 15}px"
            onclick={() => activate(row)}
            onkeydown={event => onKey(event, row)}
            onfocus={() => (focused = row.id)}
        >
            <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions (the arrow keys do this) -->
            <span
                class="mark"
                onclick={event => {
                    if (row.open === undefined) return;
                    event.stopPropagation();
                    toggle(row);
                }}
                >{#if row.open === true}<ChevronDown size={13} aria-hidden="true" />{:else if row.open === false}
                    <ChevronRight size={13} aria-hidden="true" />{/if}</span
            >
            <Icon size={13} aria-hidden="true" />
            <span class="label" title={row.label}>{row.label}</span>
            <span class="detail" title={row.detail}>{row.detail}</span>
        </div>
    {/each}
</div>

<style>
    .tree {
        position: absolute;
        inset: 0;
        overflow: auto;
        padding-bottom: 12px;
        font-size: var(--text-s);
    }
    .row {
        display: flex;
        align-items: center;
        gap: 6px;
        height: 26px;
        padding-right: 10px;
        color: var(--ink-3);
        white-space: nowrap;
        cursor: pointer;
        user-select: none;
    }
    .row:hover {
        background: var(--hover);
    }
    .row[aria-selected="true"] {
        background: var(--accent-soft);
    }
    .row.lit {
        box-shadow: inset 3px 0 0 var(--accent);
    }
    .row:focus-visible {
        outline-offset: -2px;
    }
    .mark {
        width: 13px;
        flex: none;
    }
    .label {
        flex: 0 1 auto;
        overflow: hidden;
        color: var(--ink);
        text-overflow: ellipsis;
    }
    .container .label,
    .project .label {
        font-weight: 600;
    }
    .detail {
        flex: 1 1 0;
        min-width: 40px;
        overflow: hidden;
        text-overflow: ellipsis;
    }
    @media (pointer: coarse) {
        .row {
            height: 36px;
        }
    }
</style>
