<!-- A lesson's due date, or with `step` the instructor's override of that step. -->
<script lang="ts">
    import { t } from "../../../shared/i18n/translate";
    import type { Override } from "../../../classroom/api/model";
    import { getClassView } from "./class-view.svelte";
    import { dueWords } from "./words";

    let { lesson, step }: { lesson: string; step?: string } = $props();
    const view = getClassView();
    const known = $derived(view.member?.view);
    const assignment = $derived(known?.assignments.find(one => one.lesson === lesson));
    const override = $derived(step === undefined ? undefined : view.override(lesson, step));

    function decision({ passed, points }: Pick<Override, "passed" | "points">): string {
        if (points === null)
            return passed
                ? t("Your instructor counts this step as passed.")
                : t("Your instructor counts this step as not passed.");
        return passed
            ? t("Your instructor counts this step as passed, with {points, plural, one {# point} other {# points}}.", {
                  points,
              })
            : t(
                  "Your instructor counts this step as not passed, with {points, plural, one {# point} other {# points}}.",
                  { points },
              );
    }
</script>

{#if step === undefined && known && assignment}
    <p class="assigned">{t("Assigned", undefined, "a lesson")} · {dueWords(view.due(lesson), known.now)}</p>
{:else if override}
    <p class="override" role="note">
        <b>{decision(override)}</b>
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
