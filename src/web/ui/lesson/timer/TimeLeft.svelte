<script lang="ts">
    import { t } from "../../../../shared/i18n/translate";
    import { countdown } from "../../common/format";
    import type { LessonTimer } from "./lesson-timer.svelte";

    let { timer }: { timer: LessonTimer } = $props();
    const { phase } = $derived(timer);
</script>

{#if phase.kind === "running" || phase.kind === "expired"}
    {@const left = phase.kind === "running" ? phase.left : 0}
    <span role="timer" aria-label={t("Time left")} title={t("Time left")} class:soon={left < 5 * 60_000}
        >{countdown(left)}</span
    >
{/if}

<style>
    span {
        flex: none;
        padding: 3px 6px;
        border: 1px solid var(--line-strong);
        border-radius: var(--radius);
        font-size: var(--text-m);
        font-variant-numeric: tabular-nums;
        font-weight: 600;
    }
    .soon {
        background: var(--warn-soft);
        color: var(--warn);
    }
</style>
