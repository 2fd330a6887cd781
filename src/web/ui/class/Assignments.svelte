<script lang="ts">
    import { msg } from "../../../shared/i18n/message";
    import { t } from "../../../shared/i18n/translate";
    import { addressOf, addressOfExam } from "../routes/address";
    import Rich from "../translation/Rich.svelte";
    import { getClassView } from "./class-view.svelte";
    import { examStatus } from "./exams/words";
    import { dueWords } from "./words";

    const view = getClassView();
    const now = $derived(view.member?.view?.now ?? 0);
</script>

{#snippet bdi(text: string)}<bdi>{text}</bdi>{/snippet}

<ul class="plain-list" aria-label={t("Assigned lessons")}>
    {#each view.exams.all as exam (exam.id)}
        <li>
            <a href={addressOfExam(exam.id)} onclick={() => view.close()}
                ><Rich text={msg("Exam: <bdi>{title}</bdi>", { title: exam.title })} {bdi} /></a
            >
            <span>{examStatus(exam, view.exams.now)}</span>
        </li>
    {/each}
    {#each view.assigned as { lesson, title, due, steps, standing } (lesson)}
        {@const isDone = standing?.isDone ?? (steps !== undefined && steps.passed === steps.all)}
        <li>
            <a href={addressOf(lesson)} onclick={() => view.close()}>{title}</a>
            {#if standing}<span class:news={view.newFeedback.includes(lesson)}>{standing.words}</span>
            {:else if steps}<span
                    >{isDone
                        ? t("finished", undefined, "a lesson")
                        : t("{passed} of {steps, plural, one {# step} other {# steps}}", {
                              passed: steps.passed,
                              steps: steps.all,
                          })}</span
                >{/if}
            <span class:overdue={!isDone && due !== null && due < now}>{dueWords(due, now)}</span>
        </li>
    {/each}
</ul>

<style>
    li {
        display: flex;
        flex-wrap: wrap;
        align-items: baseline;
        gap: 0 14px;
        padding: 6px 0;
        border-top: 1px solid var(--line);
    }
    a {
        flex: 1 1 200px;
        overflow-wrap: anywhere;
        font-weight: 500;
    }
    span {
        color: var(--ink-2);
        font-size: var(--text-s);
    }
    .news {
        color: var(--ink);
        font-weight: 500;
    }
    .overdue {
        color: var(--warn);
        font-weight: 500;
    }
</style>
