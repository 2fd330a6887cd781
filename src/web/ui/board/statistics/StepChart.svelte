<script lang="ts">
    import { english } from "../../../../shared/i18n/translate";
    import type { LessonStatistics } from "../../../../classroom/api/statistics";
    import Bar from "./Bar.svelte";
    import ScrollingTable from "./ScrollingTable.svelte";
    import { shareWords, timeWords } from "./words";

    let { statistics }: { statistics: LessonStatistics } = $props();
    const { steps, began, time, estimate } = $derived(statistics);
    const longest = $derived(Math.max(...steps.map(step => step.time?.median ?? 0)));
    const scale = $derived(Math.max(time?.median ?? 0, 60 * (estimate ?? 0)));
    const [worst] = $derived(
        steps
            .map(({ title, reached, passed }) => ({ title, lost: reached - passed }))
            .sort((one, other) => other.lost - one.lost),
    );
</script>

<h3>Steps</h3>
{#if worst?.lost}<p>
        The step with the most students who have not passed it is <b>{worst.title}</b>, with {worst.lost}.
    </p>{/if}
<ScrollingTable
    label="Steps"
    columns={["Step", "Passed, of those who reached it", "Median active time", "Used hints", "Saw the solution"]}
>
    {#each steps as step, index (step.id)}
        <tr>
            <th scope="row">{index + 1}. {step.title}</th>
            <td>{shareWords(step.passed, step.reached)}<Bar value={step.passed} behind={step.reached} max={began} /></td
            >
            <td>
                {#if step.time}{timeWords(step.time.median)}<Bar value={step.time.median} max={longest} />
                {:else}not measured{/if}
            </td>
            <td>
                {step.usedHints}{step.hints > 0
                    ? ` (${english("{count} {count, plural, one {hint} other {hints}}", { count: step.hints })})`
                    : ""}
                <Bar value={step.usedHints} max={began} />
            </td>
            <td>{step.sawSolution}</td>
        </tr>
    {/each}
</ScrollingTable>

<h3>Time for the whole lesson</h3>
{#if time}
    <p>
        Median active time: <b>{timeWords(time.median)}</b>, from {english(
            "{count} {count, plural, one {student} other {students}}",
            { count: time.students },
        )} who finished. The middle half took {timeWords(time.lowerQuartile)} to {timeWords(time.upperQuartile)}.
        <Bar value={time.median} max={scale} />
    </p>
{:else}<p>No time has been measured for a student who finished.</p>{/if}
{#if estimate !== null}<p>
        The author's estimate: <b>{estimate} min</b><Bar value={0} behind={60 * estimate} max={scale} />
    </p>{/if}
