<!-- A lesson's due date, or with `step` the instructor's override of that step. -->
<script lang="ts">
    import { getClassView } from "./class-view.svelte";
    import { dueWords, overrideWords } from "./words";

    let { lesson, step }: { lesson: string; step?: string } = $props();
    const view = getClassView();
    const known = $derived(view.member?.view);
    const assignment = $derived(known?.assignments.find(one => one.lesson === lesson));
    const override = $derived(step === undefined ? undefined : view.override(lesson, step));
</script>

{#if step === undefined && known && assignment}
    <p class="assigned">Assigned · {dueWords(assignment.due, known.now)}</p>
{:else if override}
    <p class="override" role="note">
        <b>Your instructor counts this step as {overrideWords(override)}.</b>
        <span class="typed">{override.note}</span>
    </p>
{/if}

<style>
    .assigned {
        color: var(--ink-2);
        font-size: var(--text-s);
        font-weight: 500;
    }
    .override {
        display: grid;
        margin: 0 20px 12px;
        padding: 8px 12px;
        border-radius: 7px;
        background: var(--accent-soft);
    }
    b {
        font-weight: 500;
    }
</style>
