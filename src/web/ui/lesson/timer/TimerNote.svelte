<script lang="ts">
    import { t } from "../../../../shared/i18n/translate";
    import { countdown } from "../../common/format";
    import type { LessonView } from "../lesson-view.svelte";
    import type { LessonTimer } from "./lesson-timer.svelte";

    let { view, timer }: { view: LessonView; timer: LessonTimer } = $props();
    const { phase } = $derived(timer);
    const { lesson, points } = $derived(view.state);
    let note: HTMLElement;

    function start(): void {
        timer.start();
        note.focus(); // the button disappears
    }
</script>

<div class="timer">
    <p role="status" tabindex="-1" bind:this={note}>
        {#if phase.kind === "waiting"}
            {t(
                "You have {minutes, plural, one {# minute} other {# minutes}}. Wait for the machine and its setup: the clock cannot be paused.",
                { minutes: lesson.minutes },
            )}
        {:else if phase.kind === "running"}
            {t("The clock is running. It continues if you reload or leave the page.")}
        {:else if phase.kind === "finished"}
            {t("You finished in {time}.", { time: countdown(phase.took) })}
        {:else if phase.kind === "expired"}
            {lesson.practice
                ? t("Time is up. You met {met} of {goals, plural, one {# goal} other {# goals}} in time.", {
                      met: phase.steps,
                      goals: lesson.steps.length,
                  })
                : t(
                      "Time is up. You met {met} of {goals, plural, one {# goal} other {# goals}} in time, for {earned, number} of {possible, plural, one {# point} other {# points}}.",
                      { met: phase.steps, goals: lesson.steps.length, earned: phase.points, possible: points.possible },
                  )}
            {t("You can keep working, or start the lesson over from the Reset menu.")}
        {:else}
            {t("This attempt is not timed. To use the clock, start the lesson over from the Reset menu.")}
        {/if}
    </p>
    {#if phase.kind === "waiting"}<button class="button primary" onclick={start}>{t("Start the clock")}</button>{/if}
</div>

<style>
    .timer {
        display: grid;
        gap: 8px;
        justify-items: start;
        padding: 10px 12px;
        border: 1px solid var(--line-strong);
        border-radius: var(--radius);
        font-size: var(--text-m);
    }
    p:focus-visible {
        outline: none;
    }
</style>
