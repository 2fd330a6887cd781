<script lang="ts">
    import type { Translatable } from "../../../shared/i18n/message";
    import { translate } from "../../../shared/i18n/translate";

    let { text }: { text: Translatable | null | undefined } = $props();
</script>

{#if text}<p role="alert">{translate(text)}</p>{/if}

<style>
    p {
        padding: 8px 12px;
        border-radius: var(--radius);
        background: var(--fail-soft);
        color: var(--ink);
        overflow-wrap: anywhere;
    }
</style>
