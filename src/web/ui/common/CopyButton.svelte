<!-- Copies a text, and shows for a moment that it has. -->
<script lang="ts">
    import Check from "@lucide/svelte/icons/check";
    import Copy from "@lucide/svelte/icons/copy";
    import { t } from "../../../shared/i18n/translate";
    import { getWorkbench } from "../context";

    let { text, label }: { text: string; label: string } = $props();
    const workbench = getWorkbench();
    let copied = $state(false);

    async function copy() {
        copied = await workbench.proseActions.copy(text);
        setTimeout(() => (copied = false), 1_500);
    }
</script>

<button
    class="icon-button"
    aria-label={label}
    title={copied ? t("Copied") : t("Copy", undefined, "button")}
    onclick={copy}
    >{#if copied}<Check size={14} aria-hidden="true" />{:else}<Copy size={14} aria-hidden="true" />{/if}</button
>
