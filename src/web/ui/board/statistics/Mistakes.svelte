<script lang="ts">
    import { english } from "../../../../shared/i18n/translate";
    import type { LessonStatistics } from "../../../../classroom/api/statistics";
    import Sentence from "../../lesson/Sentence.svelte";
    import Bar from "./Bar.svelte";

    let { statistics, isProject }: { statistics: LessonStatistics; isProject: boolean } = $props();
    const steps = $derived(statistics.steps.filter(step => step.failures.length + step.wrongAnswers.length > 0));
</script>

<h3>{isProject ? "Failed tests" : "Commonest failed checks and wrong answers"}</h3>
{#each steps as step (step.id)}
    <h4>{step.title}</h4>
    <ul>
        {#each step.failures as { describes, reason, students, presses }, index (index)}
            <li>
                {#if isProject}<span>{reason}</span>{:else}<span class="typed"
                        >Not met: <Sentence text={describes} /><br /><span class="form-note"
                            ><Sentence text={reason} /></span
                        ></span
                    >{/if}
                <span
                    >{english("{count} {count, plural, one {student} other {students}}", { count: students })}{isProject
                        ? ""
                        : english(", {count} {count, plural, one {time} other {times}}", { count: presses })}<Bar
                        value={students}
                        max={step.reached}
                    /></span
                >
            </li>
        {/each}
        {#each step.wrongAnswers as { question, answer, students }, index (index)}
            <li>
                <span class="typed"><Sentence text={question} /> <b><Sentence text={answer} /></b></span>
                <span
                    >{english("{count} {count, plural, one {student} other {students}}", { count: students })}<Bar
                        value={students}
                        max={step.reached}
                    /></span
                >
            </li>
        {/each}
    </ul>
{:else}<p>There are none.</p>{/each}

<style>
    ul {
        display: grid;
        gap: 6px;
        padding: 0;
        font-size: var(--text-s);
    }
    li {
        display: grid;
        grid-template-columns: minmax(0, 1fr) min(200px, 40%);
        gap: 14px;
    }
</style>
