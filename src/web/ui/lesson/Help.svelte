<script lang="ts">
    import { untrack } from "svelte";
    import { t } from "../../../shared/i18n/translate";
    import type { Lesson, Step } from "../../../course/format/lesson";
    import type { LessonView } from "./lesson-view.svelte";
    import Prose from "./Prose.svelte";
    import Solution from "./Solution.svelte";

    /** The hints of a step that the student has opened, and the solution after the last hint. */
    let { view, lesson, step }: { view: LessonView; lesson: Lesson; step: Step } = $props();
    const shown = $derived(view.state.hintsShown[step.id] ?? 0);
    const solved = $derived(!lesson.withheld && (view.state.solutionShown[step.id] ?? false));
    /** What was open when the step was opened; only what comes later moves the page. */
    const before = untrack(() => ({ shown, solved }));

    /** Help often opens below the fold, and then nothing seems to happen. The focus makes a screen reader read it. */
    const reveal = (isNew: boolean) => (node: HTMLElement) => {
        if (!isNew) return;
        node.scrollIntoView({ block: "nearest" });
        node.focus({ preventScroll: true });
    };
</script>

{#if shown > 0}
    <div class="help">
        {#each step.hints.slice(0, shown) as hint, index (index)}
            <div class="hint" tabindex="-1" {@attach reveal(index >= before.shown)}>
                <h3>{t("Hint {number} of {total}", { number: index + 1, total: step.hints.length })}</h3>
                <Prose markdown={hint} />
            </div>
        {/each}
    </div>
{/if}
{#if solved}
    <div class="help" tabindex="-1" {@attach reveal(!before.solved)}>
        <h3>{t("Solution")}</h3>
        <Solution {lesson} {step} />
    </div>
{/if}

<style>
    .hint,
    .help {
        scroll-margin-bottom: 14px;
    }
    .help {
        display: grid;
        gap: 12px;
        padding: 11px 14px 12px;
        border-radius: 7px;
        background: var(--sunken);
        font-size: var(--text-m);
    }
    .help :global(.prose) {
        font-size: var(--text-m);
        line-height: 1.55;
    }
    h3 {
        margin-bottom: 3px;
        color: var(--ink-3);
        font-size: var(--text-xs);
    }
</style>
