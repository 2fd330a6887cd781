<script lang="ts">
    import ChevronDown from "@lucide/svelte/icons/chevron-down";
    import ChevronUp from "@lucide/svelte/icons/chevron-up";
    import { t } from "../../../shared/i18n/translate";
    import CopyButton from "../common/CopyButton.svelte";
    import { getWorkbench } from "../context";

    const view = getWorkbench().cluster;
    const text = $derived(view.commands.join("\n"));
    /** One line, so that nothing moves under the pointer while it wanders from control to control. */
    let whole = $state(false);
</script>

<div class="command" class:whole role="group" aria-label={t("Equivalent command")}>
    {#if text !== ""}
        <pre><code>{whole ? text : text.replaceAll("\n", "; ")}</code></pre>
        <button
            class="icon-button"
            aria-expanded={whole}
            aria-label={t("The whole command")}
            title={whole ? t("One line") : t("The whole command")}
            onclick={() => (whole = !whole)}
            >{#if whole}<ChevronDown size={15} />{:else}<ChevronUp size={15} />{/if}</button
        >
        <CopyButton {text} label={t("Copy the command")} />
    {:else}
        <p>{t("Point at a control to see its command.")}</p>
    {/if}
</div>

<style>
    .command {
        display: flex;
        align-items: center;
        gap: 2px;
        height: 32px;
        flex: none;
        padding: 0 5px 0 12px;
        border-top: 1px solid var(--line);
        background: var(--chrome);
        color: var(--ink-3);
        font-size: var(--text-s);
    }
    .command.whole {
        align-items: flex-start;
        height: 104px;
        padding-top: 2px;
    }
    p,
    pre {
        flex: 1;
        min-width: 0;
        overflow: hidden;
        text-overflow: ellipsis;
        white-space: nowrap;
    }
    pre {
        color: var(--ink-2);
    }
    .whole pre {
        height: 100%;
        padding: 5px 0;
        overflow: auto;
        white-space: pre-wrap;
        overflow-wrap: anywhere;
    }
    code {
        font-size: 11.5px;
    }
</style>
