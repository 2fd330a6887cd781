<!-- Below a drill's steps: a way to give up, and once the attempt has ended, what comes next. -->
<script lang="ts">
    import { onMount, tick, untrack } from "svelte";
    import { msg } from "../../../shared/i18n/message";
    import { t, translate } from "../../../shared/i18n/translate";
    import { courseOf } from "../../../course/format/lesson-address";
    import { explain } from "../common/explain";
    import { Watched } from "../common/watched.svelte";
    import { getWorkbench } from "../context";
    import Prose from "../lesson/Prose.svelte";
    import { addressOfPage } from "../routes/address";
    import Rich from "../translation/Rich.svelte";
    import type { OpenDrill } from "./drill";
    import { HistoryView } from "./history-view.svelte";
    import { OUTCOME_WORDS } from "./words";

    let { drill, history = new HistoryView() }: { drill: OpenDrill; history?: HistoryView } = $props();
    const workbench = getWorkbench();
    const view = workbench.lesson;
    const { id } = view.lesson;
    const list = workbench.startPage?.list;
    const courses = list && new Watched(list);
    const outcome = untrack(() => new Watched(drill.outcome));
    const course = $derived(courses?.state.courses.find(one => one.id === courseOf(id)));
    const next = $derived(course && history.pick(course, id));
    const solved = $derived(outcome.state === "passed" || outcome.state === "helped");
    /** A step that has passed shows its own. */
    const explanations = $derived(view.lesson.steps.filter(step => step.after && view.step(step.id).kind !== "passed"));
    let heading = $state<HTMLElement>();

    onMount(() => history.start());
    $effect(() => {
        if (outcome.state) untrack(() => void list?.load());
    });

    async function giveUp(): Promise<void> {
        drill.giveUp();
        await tick();
        heading?.scrollIntoView({ block: "start" });
        heading?.focus({ preventScroll: true });
    }

    const again = (): Promise<void> => drill.again().catch((thrown: unknown) => explain(workbench.notices, thrown));
</script>

{#snippet allDrills()}<a href={addressOfPage("practice", courseOf(id))}>{t("All drills")}</a>{/snippet}

{#if outcome.state}
    <footer class="end" class:solved>
        <h2 id="lesson-end" tabindex="-1" bind:this={heading}>{translate(OUTCOME_WORDS[outcome.state])}</h2>
        {#each explanations as step (step.id)}<Prose markdown={step.after!} />{/each}
        <div class="actions">
            {#if next}
                <button
                    class="button primary"
                    aria-describedby="next-drill"
                    onclick={() => workbench.openLesson(next.id)}>{t("Next drill")}</button
                >
            {/if}
            <button class="button" onclick={again}>{t("Try again with another cause")}</button>
            {@render allDrills()}
        </div>
        {#if next}
            <p id="next-drill">
                <Rich
                    text={msg("Next: <name>{title}</name> ({minutes, plural, one {# minute} other {# minutes}})", {
                        title: next.title,
                        minutes: next.minutes,
                    })}>{#snippet name(text: string)}<span lang={course?.language}>{text}</span>{/snippet}</Rich
                >
            </p>
        {/if}
    </footer>
{:else}
    <footer class="actions">
        <button class="button" onclick={giveUp}>{t("Give up and show the cause")}</button>
        {@render allDrills()}
    </footer>
{/if}

<style>
    footer {
        padding: 16px 20px 28px;
    }
    .end {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        gap: 12px;
        background: var(--sunken);
    }
    .solved {
        background: var(--pass-soft);
    }
    h2 {
        scroll-margin-top: 16px;
        font-size: var(--text-l);
    }
    .solved h2 {
        color: var(--pass);
    }
    h2:focus-visible {
        outline: none;
    }
    .actions {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 8px 12px;
    }
    a {
        display: flex;
        align-items: center;
        min-height: 24px;
    }
    a,
    p {
        font-size: var(--text-m);
    }
    p {
        color: var(--ink-2);
        overflow-wrap: anywhere;
    }
</style>
