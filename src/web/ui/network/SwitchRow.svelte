<script lang="ts">
    import type { Snippet } from "svelte";

    interface Props {
        /** What is on may cost the student something: the row is marked. */
        warn?: boolean;
        /** An icon, a paragraph that says the state, and the switch. */
        children: Snippet;
    }
    let { warn = false, children }: Props = $props();
</script>

<div class:warn>{@render children()}</div>

<style>
    div {
        display: flex;
        align-items: center;
        gap: 8px;
        flex: none;
        min-height: 40px;
        padding: 5px 12px;
        border-top: 1px solid var(--line);
        background: var(--chrome);
        color: var(--ink-3);
        font-size: var(--text-s);
    }
    .warn {
        background: var(--warn-soft);
        color: var(--warn);
    }
    div :global(p) {
        flex: 1;
        min-width: 0;
    }
    div :global(strong) {
        margin-right: 4px;
        color: var(--ink);
        font-weight: 600;
    }
</style>
