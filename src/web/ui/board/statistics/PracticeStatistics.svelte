<script lang="ts">
    import { english } from "../../../../shared/i18n/translate";
    import { FEWEST_PRACTISING, type PracticeStatistics } from "../../../../classroom/api/practice";
    import { percent } from "../../common/format";
    import Problem from "../../forms/Problem.svelte";
    import Sentence from "../../lesson/Sentence.svelte";
    import { getBoardView } from "../board-view.svelte";
    import Bar from "./Bar.svelte";
    import ScrollingTable from "./ScrollingTable.svelte";

    type Row = Pick<PracticeStatistics["lessons"][number], "missed" | "students">;

    let { section }: { section: string | undefined } = $props();
    const view = getBoardView();
    const loading = $derived(view.client.call("board/practice", { section }));
    /** The id of the lesson whose drills and questions are listed; "" for all of them. */
    let chosen = $state("");

    const isFew = ({ students }: Row): boolean => students < FEWEST_PRACTISING;
    const isShown = (row: Row): boolean => !view.projector || !isFew(row);
</script>

{#snippet figures(row: Row, helped: number = 0)}
    <td class:few={isFew(row)}>{percent(row.missed)}<Bar value={row.missed} max={1} /></td>
    <td>
        {row.students}
        {#if isFew(row)}<small>too few to tell</small>{/if}
        {#if helped > 0}<small>{helped} with hints</small>{/if}
    </td>
{/snippet}

{#await loading}<p role="status">Loading…</p>
{:then statistics}
    {@const lessons = statistics.lessons.filter(isShown)}
    {@const titles = new Map(statistics.lessons.map(({ id, title }) => [id, title]))}
    {@const items = statistics.items.filter(item => isShown(item) && (!chosen || item.lessons.includes(chosen)))}
    <p role="status">
        Of {english("{count} {count, plural, one {student} other {students}}", { count: statistics.students })}, {statistics.practised}
        {english("{count, plural, one {has} other {have}}", { count: statistics.practised })} practised.
        {#if view.projector}The projector leaves out what fewer than {FEWEST_PRACTISING} of them have tried.{/if}
    </p>
    {#if lessons.length > 0}
        <h3>Hardest topics</h3>
        <ScrollingTable label="Hardest topics" columns={["Lesson", "Missed", "Students"]}>
            {#each lessons as lesson (lesson.id)}
                <tr><th scope="row">{lesson.title}</th>{@render figures(lesson)}</tr>
            {/each}
        </ScrollingTable>
    {/if}
    {#if statistics.items.some(isShown)}
        <h3>Hardest drills and questions</h3>
        <select class="form-input" aria-label="Topic" bind:value={chosen}>
            <option value="">All topics</option>
            {#each lessons as { id, title } (id)}<option value={id}>{title}</option>{/each}
        </select>
        <ScrollingTable label="Hardest drills and questions" columns={["Drill or question", "Missed", "Students"]}>
            {#each items as item, index (index)}
                {@const topics = item.lessons.flatMap(id => titles.get(id) ?? []).join(", ")}
                <tr>
                    <th scope="row">
                        <Sentence text={item.title} />
                        <small>{item.kind === "drill" ? "Drill" : "Question"}{topics && ` · ${topics}`}</small>
                    </th>
                    {@render figures(item, item.helped)}
                </tr>
            {/each}
        </ScrollingTable>
        <p class="form-note">
            Only a student's first attempt at each drill and question counts. A drill is missed if they gave up or
            opened its solution. In a topic, every student has the same weight. Practice changes no mark.
        </p>
    {/if}
{:catch error}<Problem text="{error.message} {error.advice}" />{/await}

<style>
    small {
        display: block;
        color: var(--ink-2);
        font-size: var(--text-xs);
        font-weight: 400;
    }
    th {
        width: 70%;
        overflow-wrap: anywhere;
    }
    .few {
        --accent: var(--ink-2);
    }
    select {
        justify-self: start;
        max-width: 100%;
    }
</style>
