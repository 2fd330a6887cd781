<script lang="ts">
    import { getGraph } from "./graph.svelte";

    let { data }: { data?: { key: string; path: string } } = $props();
    const graph = getGraph();
</script>

{#if data}
    <path class:followed={graph.isFollowed(data.key)} class:lit={graph.isLit(data.key)} d={data.path} />
{/if}

<style>
    path {
        fill: none;
        stroke: var(--line-graphic);
        stroke-width: 1.5;
        transition: stroke 0.2s;
    }
    .followed,
    .lit {
        stroke: var(--accent);
        stroke-width: 2.5;
    }
</style>
