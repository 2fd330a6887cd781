<script lang="ts">
    import ChevronDown from "@lucide/svelte/icons/chevron-down";
    import ChevronRight from "@lucide/svelte/icons/chevron-right";
    import Trash from "@lucide/svelte/icons/trash-2";
    import { t } from "../../../shared/i18n/translate";
    import { extraBytes, type Plan } from "../../offline/plan";
    import { size } from "../common/format";

    /** A course, a part or a lesson. */
    interface Props {
        level: "course" | "part" | "lesson";
        title: string;
        lessons: string[];
        /** For a row that has others below it. */
        fold?: { open: boolean; toggle: () => void };
        /** undefined while the sizes are unknown. */
        plan: Plan | undefined;
        wanted: readonly string[];
        ready: readonly string[];
        onadd: (lessons: string[]) => void;
        onremove: (lessons: string[]) => void;
    }
    let { level, title, lessons, fold, plan, wanted, ready, onadd, onremove }: Props = $props();
    const chosen = $derived(lessons.filter(id => wanted.includes(id)));
    const done = $derived(chosen.filter(id => ready.includes(id)).length);
    const bytes = $derived(plan && extraBytes(plan, lessons, wanted.length > 0 ? wanted : undefined));
    const status = $derived.by(() => {
        if (chosen.length === 0) return "";
        if (done === lessons.length) return t("Available offline");
        return lessons.length === 1
            ? t("Not finished")
            : t("{done} of {total} available", { done, total: lessons.length });
    });
    let row: HTMLElement;

    /** The button that was pressed is about to go away. */
    function act(action: (lessons: string[]) => void): void {
        row.focus();
        action(lessons);
    }
</script>

<div class="row {level}" role="group" aria-label={title} tabindex="-1" bind:this={row}>
    {#if fold}
        <button class="title" aria-expanded={fold.open} onclick={fold.toggle}>
            {#if fold.open}<ChevronDown size={15} />{:else}<ChevronRight size={15} />{/if}{title}
        </button>
    {:else}
        <span class="title">{title}</span>
    {/if}
    <span class="tools">
        {#if status}<span class="status" class:done={done === lessons.length}>{status}</span>{/if}
        {#if chosen.length < lessons.length && bytes !== undefined}
            <button class="button" onclick={() => act(onadd)}>{t("Download {size}", { size: size(bytes) })}</button>
        {/if}
        {#if chosen.length > 0}
            <button
                class="icon-button"
                aria-label={t("Remove the download")}
                title={t("Remove")}
                onclick={() => act(onremove)}><Trash size={15} /></button
            >
        {/if}
    </span>
</div>

<style>
    .row {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 2px 12px;
        min-height: 39px;
        padding: 5px 0;
        border-top: 1px solid var(--line);
        outline-offset: -2px;
    }
    .title {
        display: flex;
        flex: 1 1 150px;
        align-items: center;
        gap: 5px;
        min-width: 0;
        min-height: 28px;
        padding: 0;
        border: 0;
        background: none;
        text-align: left;
        overflow-wrap: anywhere;
    }
    button.title {
        cursor: pointer;
    }
    .course .title {
        font-weight: 600;
    }
    .lesson {
        padding-left: 32px;
    }
    .tools {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        justify-content: end;
        gap: 8px;
        margin-left: auto;
        font-variant-numeric: tabular-nums;
    }
    .status {
        color: var(--ink-3);
        font-size: var(--text-s);
    }
    .done {
        color: var(--ink);
        font-weight: 500;
    }
</style>
