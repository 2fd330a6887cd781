<!-- A project's items, in place of a lesson's steps. -->
<script lang="ts">
    import { msg } from "../../../shared/i18n/message";
    import { locale, t, translate } from "../../../shared/i18n/translate";
    import { sumPoints } from "../../../course/runner/scoring/score";
    import { addressOf } from "../routes/address";
    import { getClassSlots } from "../class/slots";
    import { getWorkbench } from "../context";
    import { lessonSubject } from "../hand-in/hand-in-view.svelte";
    import HandInButton from "../hand-in/HandInButton.svelte";
    import Rich from "../translation/Rich.svelte";
    import { projectViewOf } from "./project-view.svelte";
    import RubricItem from "./RubricItem.svelte";

    const workbench = getWorkbench();
    const inClass = getClassSlots();
    const [view, project] = [workbench.lesson, projectViewOf(workbench)];
    const { lesson } = $derived(view);
    const { running, last } = $derived(project);
    const tested = $derived(lesson.steps.filter(step => !step.manual && (!step.hiddenItem || step.revealed)));
    const earned = $derived(sumPoints(tested.map(({ id, points }) => (view.step(id).kind === "passed" ? points : 0))));
    const possible = $derived(sumPoints(tested.map(({ points }) => points)));
    const address = $derived(new URL(addressOf(lesson.id), location.origin + location.pathname).href);
</script>

<div class="run">
    {#if running}<button class="button" onclick={running.stop}>{t("Stop the tests")}</button>
    {:else}<button class="button primary" onclick={() => project.runAll()}>{t("Run all tests")}</button>{/if}
    <p role="status">
        {#if running}{running.item === undefined
                ? t("Starting a fresh machine…")
                : t("Testing: {item}", { item: lesson.steps.find(({ id }) => id === running.item)?.title ?? "" })}
        {:else if last}<Rich
                text={msg(
                    "<b>{earned, number} of {possible, plural, one {# tested point} other {# tested points}}</b>, {time}",
                    {
                        earned,
                        possible,
                        time: new Date(last.at).toLocaleString(locale(), { dateStyle: "medium", timeStyle: "short" }),
                    },
                )}
            />
        {:else}{t("They run on your files, in a fresh machine.")}{/if}
    </p>
    {#each (!running && (last?.noteTexts ?? last?.notes)) || [] as note, index (index)}<p class="note">
            {translate(note)}
        </p>{/each}
</div>
{#each lesson.steps as step (step.id)}
    <RubricItem {step} result={(running ?? last)?.items[step.id]} isRunning={running?.item === step.id} />
{/each}
<footer>
    <p>{t("Your mark comes from the files that you submit, not from these runs.")}</p>
    {#if inClass?.name === undefined && workbench.startPage?.list.handIns}
        <div><HandInButton handIns={workbench.startPage.list.handIns} subject={lessonSubject(lesson)} /></div>
    {/if}
    <details>
        <summary>{t("Run the tests on your own computer")}</summary>
        <p>{t("In a copy of Drydock, with your project's folder for FOLDER:")}</p>
        <pre>npm run drydock -- check FOLDER --project "{address}"</pre>
    </details>
</footer>

<style>
    .run {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 8px 12px;
        padding: 0 20px 16px;
    }
    p,
    footer {
        color: var(--ink-2);
        font-size: var(--text-m);
    }
    .run :global(b) {
        color: var(--ink);
        font-weight: 500;
    }
    .note {
        flex-basis: 100%;
        font-size: var(--text-s);
    }
    footer {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        gap: 8px;
        padding: 14px 20px;
        border-top: 1px solid var(--line);
    }
    summary {
        width: fit-content;
        cursor: pointer;
    }
    pre {
        margin-top: 6px;
        overflow-wrap: anywhere;
        white-space: pre-wrap;
    }
</style>
