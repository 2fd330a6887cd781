<script lang="ts">
    import { untrack } from "svelte";
    import { english } from "../../../../shared/i18n/translate";
    import type { Board } from "../../../../classroom/api/feed";
    import { STATISTICS_RULES, type LessonStatistics } from "../../../../classroom/api/statistics";
    import { saveBlob } from "../../common/save-file";
    import Modal from "../../forms/Modal.svelte";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import Tabs from "../../forms/Tabs.svelte";
    import { getBoardView } from "../board-view.svelte";
    import LessonSelect from "../LessonSelect.svelte";
    import { activeLessons } from "../model/grid";
    import ItemChart from "./ItemChart.svelte";
    import Mistakes from "./Mistakes.svelte";
    import PracticeStatistics from "./PracticeStatistics.svelte";
    import StepChart from "./StepChart.svelte";
    import Variants from "./Variants.svelte";

    let { board, onclose }: { board: Board; onclose: () => void } = $props();
    const view = getBoardView();
    const exporting = new Submission();
    const tabs = [
        ["lessons", "Lessons"],
        ["practice", "Practice"],
    ] as const;
    let tab = $state<(typeof tabs)[number][0]>("lessons");
    let lesson = $state(untrack(() => (view.lesson ?? activeLessons(board)[0] ?? board.lessons[0]!).id));
    let section = $state(view.section);
    const request = $derived({ lesson, section: section || undefined });
    const loading = $derived(view.client.call("board/statistics", request).then(withBoardTitles));
    const isProject = $derived(board.lessons.find(({ id }) => id === lesson)?.project === true);

    /** A projector's board lacks the titles of hidden items. */
    function withBoardTitles(statistics: LessonStatistics): LessonStatistics {
        const titles = new Map(
            board.lessons.find(({ id }) => id === lesson)?.steps.map(({ id, title }) => [id, title]),
        );
        return { ...statistics, steps: statistics.steps.map(step => ({ ...step, title: titles.get(step.id) ?? "" })) };
    }

    async function download(): Promise<void> {
        const { name, content } = await view.client.download("board/statistics-csv", request);
        saveBlob(name, content);
    }
</script>

{#snippet sections()}
    {#if view.sections.length > 0}
        <select class="form-input" aria-label="Section" bind:value={section}>
            <option value="">All sections</option>
            {#each view.sections as name (name)}<option value={name}>{name}</option>{/each}
        </select>
    {/if}
{/snippet}

<Modal title="Statistics" wide {onclose}>
    <Tabs label="Kinds of statistics" {tabs} bind:chosen={tab}>
        {#if tab === "practice"}
            <div class="form">
                {#if view.sections.length > 0}<div class="form-row">{@render sections()}</div>{/if}
                <div class="form figures">
                    {#key section}<PracticeStatistics section={request.section} />{/key}
                </div>
            </div>
        {:else}
            <div class="form">
                <div class="form-row">
                    <LessonSelect lessons={board.lessons} value={lesson} onchange={id => (lesson = id)} />
                    {@render sections()}
                    <button class="button" onclick={() => exporting.run(download)}>Download as CSV</button>
                </div>
                <Problem text={exporting.problem} />
                <div class="form figures">
                    {#await loading}<p role="status">Loading…</p>
                    {:then statistics}
                        <p role="status">
                            Of {english("{count} {count, plural, one {student} other {students}}", {
                                count: statistics.students,
                            })}, {statistics.began} began and {statistics.finished}
                            {isProject ? "passed every item" : "finished"}.
                            {#if statistics.began < STATISTICS_RULES.fewestStudents}<b
                                    >That is too few to tell where the {isProject ? "project" : "lesson"} fails.</b
                                >{/if}
                        </p>
                        {#if statistics.began > 0}
                            {#if isProject}<ItemChart {statistics} />{:else}<StepChart {statistics} />{/if}
                            <Mistakes {statistics} {isProject} />
                            {#if statistics.variants.length > 0}<Variants {statistics} />{/if}
                        {/if}
                    {:catch error}<Problem text="{error.message} {error.advice}" />{/await}
                </div>
            </div>
        {/if}
    </Tabs>
</Modal>

<style>
    .figures {
        align-content: start;
        gap: 8px;
        min-height: 60dvh;
    }
    .figures :global(h3) {
        margin-top: 12px;
        font-size: var(--text-prose);
    }
</style>
