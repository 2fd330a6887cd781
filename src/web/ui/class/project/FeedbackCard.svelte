<script lang="ts">
    import { t } from "../../../../shared/i18n/translate";
    import {
        commentWords,
        feedbackNotes,
        feedbackText,
        regradeWords,
        type Feedback,
    } from "../../../../classroom/api/feedback";
    import type { OwnWork } from "../../../../classroom/api/projects";
    import { saveBlob } from "../../common/save-file";
    import { pointsWords } from "../../common/score-words";
    import TestResult from "../../project/TestResult.svelte";
    import { dateWords } from "../words";
    import RegradeForm from "./RegradeForm.svelte";

    let { lesson, feedback, disputable }: { lesson: string; feedback: Feedback; disputable: OwnWork["disputable"] } =
        $props();
    const download = (): void =>
        saveBlob("feedback.txt", new Blob([feedbackText(feedback)], { type: "text/plain;charset=utf-8" }));
</script>

<section aria-label={t("Feedback")}>
    <h2>{t("Your mark: {points}", { points: pointsWords(feedback.points, feedback.possible) })}</h2>
    {#each feedbackNotes(feedback) as note, index (index)}<p class="typed">{note}</p>{/each}
    <ol class="plain-list">
        {#each feedback.items as { id, title, points, possible, result, comments, regrade } (id)}
            <li>
                <h3>
                    <span>{title}</span>
                    <span class="points">{t("{points, number} of {possible, number}", { points, possible })}</span>
                </h3>
                {#if result && result.status !== "passed"}<TestResult {result} />{/if}
                {#each comments as comment, index (index)}<p class="typed">{commentWords(comment)}</p>{/each}
                {#if regrade}<div class="regrade">
                        {#each regradeWords(regrade) as text, index (index)}<p class="typed">{text}</p>{/each}
                    </div>
                {:else if points < possible && disputable?.items.includes(id)}<RegradeForm
                        {lesson}
                        item={id}
                        {title}
                    />{/if}
            </li>
        {/each}
    </ol>
    {#if disputable && feedback.items.some(({ points, possible }) => points < possible)}
        <p class="form-note">{t("You can request a regrade until {date}.", { date: dateWords(disputable.until) })}</p>
    {/if}
    <div><button class="button" onclick={download}>{t("Download the feedback")}</button></div>
</section>

<style>
    section,
    ol,
    li {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        gap: 8px;
    }
    section {
        padding: 14px;
        border: 1px solid var(--accent);
        border-radius: var(--radius-l);
        background: var(--paper);
        font-size: var(--text-m);
    }
    h2 {
        font-size: var(--text-l);
    }
    li {
        gap: 4px;
        padding-top: 8px;
        border-top: 1px solid var(--line);
    }
    h3 {
        display: flex;
        justify-content: space-between;
        gap: 12px;
        font-size: inherit;
        font-weight: 500;
    }
    .regrade {
        display: grid;
        gap: 4px;
        padding: 8px 12px;
        border-radius: var(--radius);
        background: var(--accent-soft);
    }
    .points {
        flex: none;
        font-variant-numeric: tabular-nums;
    }
</style>
