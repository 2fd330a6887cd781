<script lang="ts">
    import { msg, type Message } from "../../../shared/i18n/message";
    import { t, translate } from "../../../shared/i18n/translate";
    import { getWorkbench } from "../context";
    import type { Tool } from "./cluster-view.svelte";

    const { cluster: view, machine } = getWorkbench();
    const lacksNetem = $derived(machine.sandbox.offer?.features.includes("netem") === false);
    const tools: [Tool, Message][] = [
        ["cut", msg("cuts it", undefined, "after: Clicking a link")],
        ["slow", msg("delays it by 500 ms", undefined, "after: Clicking a link")],
        ["lose", msg("loses 30 %", undefined, "after: Clicking a link")],
    ];
    const names = (group: readonly string[]) => group.map(view.label).join(", ");
    const doing: Record<Tool, (sides: string) => string> = {
        cut: sides => t("Cut {sides}", { sides }),
        slow: sides => t("Slow down {sides}", { sides }),
        lose: sides => t("Drop packets on {sides}", { sides }),
    };

    // a restarted sandbox may be on another node
    $effect(() => {
        if (lacksNetem) view.tool = "cut";
    });
</script>

<fieldset>
    <legend>{t("Clicking a link")}</legend>
    {#each tools as [tool, words] (tool)}
        <label
            ><input
                class="visually-hidden"
                type="radio"
                name="cluster-tool"
                value={tool}
                disabled={lacksNetem && tool !== "cut"}
                bind:group={view.tool}
            />{translate(words)}</label
        >
    {/each}
</fieldset>
{#if lacksNetem}
    <p class="off">
        {t("Delay and loss are off, because the server's kernel lacks netem. They work in this tab's machine.")}
    </p>
{/if}
<div class="groups">
    {#if view.groups}
        {@const { one, other } = view.groups}
        <button
            class="button"
            onclick={() => void view.make(view.fault(one, other))}
            {@attach view.tells(() => view.fault(one, other))}
            >{doing[view.tool](`${names(one)} | ${names(other)}`)}</button
        >
        <button
            class="button"
            onclick={() => void view.make({ kind: "heal", one, other })}
            {@attach view.tells(() => ({ kind: "heal", one, other }))}>{t("Heal")}</button
        >
    {:else}
        <p>{t("Click a fault to heal it. To split the cluster, click the containers of one side.")}</p>
    {/if}
</div>

<style>
    fieldset {
        display: flex;
        min-width: 0;
        margin: 0;
        padding: 0;
        border: 0;
        font-size: var(--text-s);
    }
    legend {
        margin-bottom: 4px;
        padding: 0;
        color: var(--ink-2);
    }
    label {
        position: relative;
        flex: 1 1 auto;
        min-width: min-content;
        padding: 3px 6px;
        border: 1px solid var(--line-strong);
        text-align: center;
        cursor: pointer;
    }
    label + label {
        margin-left: -1px;
    }
    label:first-of-type {
        border-radius: var(--radius) 0 0 var(--radius);
    }
    label:last-of-type {
        border-radius: 0 var(--radius) var(--radius) 0;
    }
    label:hover {
        background: var(--hover);
    }
    label:has(:disabled) {
        background: none;
        color: var(--ink-3);
        cursor: not-allowed;
    }
    .off {
        color: var(--ink-3);
        font-size: var(--text-s);
    }
    label:has(:checked) {
        z-index: 1;
        border-color: var(--accent);
        background: var(--accent-soft);
        color: var(--accent);
    }
    label:has(:focus-visible) {
        z-index: 2;
        outline: 2px solid var(--accent);
        outline-offset: 1px;
    }
    .groups {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 6px;
        min-height: 34px;
        color: var(--ink-3);
        font-size: var(--text-s);
    }
    .button {
        white-space: normal;
    }
</style>
