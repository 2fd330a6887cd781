<!-- One object of the cluster, around those that belong to it. -->
<script lang="ts">
    import type { Snippet } from "svelte";

    let { kind, name, facts, children }: { kind: string; name: string; facts: string; children: Snippet } = $props();
</script>

<div class="box" role="group" aria-label="{kind} {name}">
    <p><span class="quiet">{kind}</span> <strong>{name}</strong></p>
    <p class="quiet">{facts}</p>
    {@render children()}
</div>

<style>
    .box {
        margin-top: 6px;
        padding: 5px 6px 6px;
        border: 1px solid var(--line-graphic);
        border-radius: var(--radius);
    }
    strong {
        font-weight: 600;
    }
    .quiet {
        color: var(--ink-2);
    }
</style>
