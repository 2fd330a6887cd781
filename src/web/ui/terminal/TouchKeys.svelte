<script lang="ts">
    import ArrowDown from "@lucide/svelte/icons/arrow-down";
    import ArrowLeft from "@lucide/svelte/icons/arrow-left";
    import ArrowRight from "@lucide/svelte/icons/arrow-right";
    import ArrowUp from "@lucide/svelte/icons/arrow-up";
    import { secureContext } from "../../../shared/browser/secure-context";
    import { t } from "../../../shared/i18n/translate";
    import type { TerminalTab } from "./terminal-tab.svelte";

    /** Keys that a touch screen's keyboard lacks. Shown where fingers are the main pointer. */
    let { tab }: { tab: TerminalTab } = $props();
    const canPaste = secureContext.clipboard?.readText !== undefined;

    /** The terminal keeps the focus, and with it the keyboard on the screen. */
    const stay = (event: Event) => event.preventDefault();
</script>

<div
    class="keys"
    role="toolbar"
    aria-label={t("Keys for the terminal")}
    tabindex="-1"
    onpointerdown={stay}
    onmousedown={stay}
    onpointerup={() => tab.focus()}
>
    <button translate="no" onclick={() => tab.press("Esc")}>Esc</button>
    <button translate="no" onclick={() => tab.press("Tab")}>Tab</button>
    <button
        translate="no"
        aria-pressed={tab.control}
        title={t("Holds Ctrl for the next key")}
        onclick={() => (tab.control = !tab.control)}>Ctrl</button
    >
    <button aria-label={t("Left", undefined, "arrow key")} onclick={() => tab.press("left")}
        ><ArrowLeft size={16} /></button
    >
    <button aria-label={t("Up", undefined, "arrow key")} onclick={() => tab.press("up")}><ArrowUp size={16} /></button>
    <button aria-label={t("Down", undefined, "arrow key")} onclick={() => tab.press("down")}
        ><ArrowDown size={16} /></button
    >
    <button aria-label={t("Right", undefined, "arrow key")} onclick={() => tab.press("right")}
        ><ArrowRight size={16} /></button
    >
    {#if canPaste}<button onclick={() => tab.paste()}>{t("Paste")}</button>{/if}
</div>

<style>
    .keys {
        display: none;
        flex: none;
        gap: 5px;
        padding: 5px 6px;
        border-top: 1px solid var(--line);
        background: var(--chrome);
        overflow-x: auto;
        scrollbar-width: none;
    }
    @media (pointer: coarse) {
        .keys {
            display: flex;
        }
    }
    :global([data-keyboard]) .keys {
        display: flex;
    }
    button {
        display: grid;
        place-items: center;
        flex: 1 0 auto;
        min-width: 38px;
        height: 38px;
        padding: 0 8px;
        border: 1px solid var(--line-strong);
        border-radius: var(--radius);
        background: var(--paper);
        color: var(--ink);
        font-size: var(--text-s);
        touch-action: manipulation;
        user-select: none;
    }
    button:active {
        background: var(--sunken);
    }
    button[aria-pressed="true"] {
        border-color: var(--accent);
        background: var(--accent);
        color: var(--on-accent);
    }
</style>
