<script lang="ts">
    import ArrowDown from "@lucide/svelte/icons/arrow-down";
    import ArrowUp from "@lucide/svelte/icons/arrow-up";
    import X from "@lucide/svelte/icons/x";
    import { t } from "../../../shared/i18n/translate";
    import type { TerminalTab } from "./terminal-tab.svelte";

    let { tab, onclose }: { tab: TerminalTab; onclose(): void } = $props();
    let text = $state("");
    const found = $derived(text === "" ? undefined : tab.found);
    const result = $derived(
        !found
            ? ""
            : found.of === 0
              ? t("Not found", undefined, "search")
              : found.at === 0
                ? t("{count} or more", { count: found.of })
                : t("{number} of {total}", { number: found.at, total: found.of }, "match of a search"),
    );

    function onKey(event: KeyboardEvent) {
        if (event.key === "Enter") tab.find(text, event.shiftKey ? "down" : "up");
        else if (event.key === "Escape") onclose();
        else return;
        event.preventDefault();
    }

    $effect(() => () => tab.endFind());

    const take = (input: HTMLInputElement) => input.focus();
</script>

<div class="find" role="search" aria-label={t("Terminal")}>
    <input
        bind:value={text}
        aria-label={t("Find in the terminal")}
        placeholder={t("Find")}
        spellcheck="false"
        autocomplete="off"
        autocapitalize="off"
        oninput={() => tab.find(text, "up")}
        onkeydown={onKey}
        {@attach take}
    />
    <span class="result" role="status">{result}</span>
    <button
        class="icon-button"
        aria-label={t("Previous match")}
        title={t("Previous match (Enter)")}
        disabled={!found?.of}
        onclick={() => tab.find(text, "up")}><ArrowUp size={15} /></button
    >
    <button
        class="icon-button"
        aria-label={t("Next match")}
        title={t("Next match (Shift+Enter)")}
        disabled={!found?.of}
        onclick={() => tab.find(text, "down")}><ArrowDown size={15} /></button
    >
    <button class="icon-button" aria-label={t("Close the search")} title={t("Close (Esc)")} onclick={onclose}
        ><X size={15} /></button
    >
</div>

<style>
    .find {
        position: absolute;
        z-index: 5;
        top: 6px;
        right: 18px;
        display: flex;
        align-items: center;
        gap: 2px;
        max-width: calc(100% - 30px);
        padding: 4px;
        border: 1px solid var(--line-strong);
        border-radius: var(--radius-l);
        background: var(--paper);
        box-shadow: var(--shadow);
        font-size: var(--text-s);
    }
    input {
        width: 180px;
        min-width: 60px;
        padding: 3px 7px;
        border: 1px solid var(--ink-3);
        border-radius: var(--radius);
        background: var(--paper);
    }
    .result {
        min-width: 68px;
        padding: 0 4px 0 6px;
        color: var(--ink-2);
        white-space: nowrap;
        font-variant-numeric: tabular-nums;
    }
</style>
