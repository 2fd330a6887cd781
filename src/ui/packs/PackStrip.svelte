<script lang="ts">
    import { untrack } from "svelte";
    import type { Readable } from "../../base/store";
    import { Watched } from "../common/watched.svelte";
    import type { AwaitedPack } from "./awaited-pack";

    let { packs }: { packs: Readable<readonly AwaitedPack[]> } = $props();
    const watched = new Watched(untrack(() => packs));
</script>

{#if watched.state.length > 0}
    <section class="strip" aria-label="Packs being built">
        <p role="status">
            The server is building {watched.state.map(pack => pack.name).join(", ")}. This happens once; commands that
            need {watched.state.length === 1 ? "it" : "them"} wait.
        </p>
        {#each watched.state as { name, summary, progress } (name)}
            <p class="pack" title={summary}>
                <progress aria-label="Building {name}"></progress>
                <strong>{name}</strong>
                <span>{progress}</span>
            </p>
        {/each}
    </section>
{/if}

<style>
    .strip {
        flex: none;
        max-height: 30vh;
        overflow-y: auto;
        padding: 6px 14px;
        border-bottom: 1px solid var(--line);
        background: var(--accent-soft);
        font-size: var(--text-s);
    }
    .pack {
        display: flex;
        align-items: center;
        gap: 8px;
        white-space: nowrap;
    }
    progress {
        flex: none;
        width: 56px;
        accent-color: var(--accent);
    }
    span {
        overflow: hidden;
        color: var(--ink-2);
        text-overflow: ellipsis;
    }
</style>
