<script lang="ts">
    import ArrowDown from "@lucide/svelte/icons/arrow-down";
    import ArrowUp from "@lucide/svelte/icons/arrow-up";
    import X from "@lucide/svelte/icons/x";
    import type { TerminalTab } from "./terminal-tab.svelte";

    let { tab, onclose }: { tab: TerminalTab; onclose(): void } = $props();
    let text = $state("");
    const found = $derived(text === "" ? undefined : tab.found);
    const result = $derived(
        !found
            ? ""
            : found.of === 0
              ? "Not found"
              : found.at === 0
                ? `${found.of} or more`
                : `${found.at} of ${found.of}`,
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

<div class="find" role="search" aria-label="Terminal">
    <input
        bind:value={text}
        aria-label="Find in the terminal"
        placeholder="Find"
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
        aria-label="Previous match"
        title="Previous match (Enter)"
        disabled={!found?.of}
        onclick={() => tab.find(text, "up")}><ArrowUp size={15} /></button
    >
    <button
        class="icon-button"
        aria-label="Next match"
        title="Next match (Shift+Enter)"
        disabled={!found?.of}
        onclick={() => tab.find(text, "down")}><ArrowDown size={15} /></button
    >
    <button class="icon-button" aria-label="Close the search" title="Close (Esc)" onclick={onclose}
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
