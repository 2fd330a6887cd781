<script lang="ts">
    import { english } from "../../../../shared/i18n/translate";
    import type { Step } from "../../../../course/format/lesson";
    import { WITHHELD_FILE } from "../../../../course/format/packaging/withheld";
    import ProblemList from "../ProblemList.svelte";
    import type { Studio } from "../studio.svelte";
    import TaskStatus from "../TaskStatus.svelte";
    import type { Run } from "./proof-view.svelte";

    let { studio }: { studio: Studio } = $props();
    const { course, proof } = $derived(studio);
    const mistakes = $derived(course.problems.filter(({ note }) => !note));
    const nameOf = (run: Run): string => (run === "text" ? "Text" : `Run ${run}`);

    function verdictOf({ accepts, wrong }: Step, run: Run): string {
        if (run === "text") return "Works";
        if (course.lesson?.project) return "The reference solution passes";
        const way = accepts?.[run - 2];
        return (
            (way ? `Accepts "${way.name}"` : "Fails before, passes after") +
            (wrong
                ? `; refuses ${english("{count} {count, plural, one {wrong way} other {wrong ways}}", { count: wrong.length })}`
                : "")
        );
    }
</script>

<main class="studio-sheet">
    <h1>Prove {course.heading?.title ?? "the lesson"}</h1>
    <p>
        {#if course.lesson?.project}In fresh machines, the reference solution must pass every test, the starter files
            must not, and each sample must earn its points.
        {:else}In fresh machines, each step must fail before its solution and pass after it, accept its other right ways
            and refuse its wrong ones. The last run follows the text, block by block.{/if} This takes minutes; you can edit
        meanwhile.
    </p>
    {#if mistakes.length > 0}
        <p>Correct these first:</p>
        <ProblemList problems={mistakes} onshow={problem => studio.showProblem(problem)} />
    {:else if course.remix.readable.has(`${course.folder}/${WITHHELD_FILE}`) && course.isBorrowed}<p
            class="studio-note"
        >
            This site withholds the lesson's solution. Download the course's folder under Publish, and run <code
                >drydock solve</code
            > on it.
        </p>
    {:else if !course.lesson?.steps.length}<p class="studio-note">Record a step first.</p>
    {:else}<div>
            <button class="button primary" disabled={proof.task.isBusy} onclick={() => studio.prove()}
                >Prove the lesson</button
            >
        </div>{/if}
    <TaskStatus task={proof.task} />
    {#if proof.current}
        {@const { lesson, runs, reports, passed, copied, log } = proof.current}
        {#if proof.isStale(course.folder)}<p class="studio-note">The lesson has changed since this proof began.</p>
        {:else if passed !== undefined}<p class="studio-note {passed ? 'good' : 'bad'}" role="status">
                {passed ? "The lesson is proved." : "The lesson is broken."}
                {copied}
            </p>{/if}
        <table class="full-table">
            <thead
                ><tr
                    ><th scope="col">Step</th>{#each runs as run (run)}<th scope="col">{nameOf(run)}</th>{/each}</tr
                ></thead
            >
            <tbody>
                {#each lesson.steps as step, index (step.id)}
                    <tr>
                        <th scope="row">{index + 1}. {step.title}</th>
                        {#each runs as run (run)}
                            {@const report = reports.find(one => one.run === run && one.step === step.id)}
                            {#if lesson.project && step.manual}<td>Marked by hand</td>
                            {:else if !report}<td>{proof.task.isBusy ? "Waiting" : "Not run"}</td>
                            {:else if report.problem === undefined}<td class="passed">{verdictOf(step, run)}</td>
                            {:else}<td class="failed">Broken</td>{/if}
                        {/each}
                    </tr>
                    {#each reports.filter(one => one.step === step.id && one.problem !== undefined) as { run, problem } (run)}
                        <tr><td colspan={runs.length + 1}><p class="studio-note bad typed">{problem}</p></td></tr>
                    {/each}
                {/each}
            </tbody>
        </table>
        <details open={lesson.project && passed === false}>
            <summary>Commands and times</summary>
            <pre class="studio-code">{log.trim()}</pre>
        </details>
    {/if}
</main>

<style>
    table {
        table-layout: fixed;
    }
    th,
    td {
        padding: 7px 10px 7px 0;
        border-bottom: 1px solid var(--line);
        overflow-wrap: break-word;
        text-align: left;
        vertical-align: top;
    }
    th {
        font-weight: 600;
    }
    td {
        color: var(--ink-2);
    }
    .passed {
        color: var(--pass);
    }
    .failed {
        color: var(--fail);
    }
</style>
