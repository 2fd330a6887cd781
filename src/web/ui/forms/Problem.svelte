<script lang="ts">
    let { text }: { text: string | null | undefined } = $props();
</script>

{#if text}<p role="alert">{text}</p>{/if}

<style>
    p {
        padding: 8px 12px;
        border-radius: var(--radius);
        background: var(--fail-soft);
        color: var(--ink);
        overflow-wrap: anywhere;
    }
</style>
