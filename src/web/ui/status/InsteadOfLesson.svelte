<script lang="ts">
    import type { Snippet } from "svelte";
    import Mark from "../header/Mark.svelte";

    /** A page shown in place of the lesson: says what is wrong and, below, what can be done. */
    let { title, children }: { title: string; children: Snippet } = $props();
</script>

<main>
    <Mark size={36} />
    <h1>{title}</h1>
    {@render children()}
</main>

<style>
    main {
        display: grid;
        align-content: safe center;
        justify-items: center;
        gap: 12px;
        height: 100%;
        overflow: auto;
        padding: 24px;
        text-align: center;
        text-wrap: balance;
    }
    h1 {
        font-size: var(--text-xl);
    }
    main :global(p) {
        max-width: 480px;
        color: var(--ink-2);
        font-size: var(--text-prose);
    }
</style>
