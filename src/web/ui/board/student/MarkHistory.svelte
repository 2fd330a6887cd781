<!-- How a student's mark in a lesson came about: the points of each step, and what happened when. -->
<script lang="ts">
    import { untrack } from "svelte";
    import type { MarkHistory } from "../../../../classroom/api/marks";
    import type { BoardLesson, Result } from "../../../../classroom/api/model";
    import { dateWords } from "../../class/words";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import { stepReasons, timelineOf } from "../model/mark-history";

    let { student, lesson, result }: { student: number; lesson: BoardLesson; result: Result | undefined } = $props();
    const { client } = getBoardView();
    const loading = new Submission();
    let history = $state.raw<MarkHistory>();
    const timeline = $derived(history ? timelineOf(lesson, result, history) : []);

    const load = () =>
        loading.run(async () => {
            let loadedFor;
            do {
                loadedFor = result;
                history = await client.call("board/mark-history", { student, lesson: lesson.id });
            } while (loadedFor !== result);
        });

    // every override, decision and verdict comes with a new result; what the LMS answers does not
    $effect(() => {
        void result;
        void untrack(load);
    });
</script>

<div class="form">
    <Problem text={loading.problem} />
    {#if history}
        <table class="full-table">
            <thead
                ><tr
                    ><th scope="col">{lesson.project ? "Item" : "Step"}</th><th scope="col">Points</th><th scope="col"
                        >Why</th
                    ></tr
                ></thead
            >
            <tbody>
                {#each lesson.steps as { id, title, points } (id)}
                    {@const step = result?.steps[id]}
                    <tr>
                        <th scope="row">{title}</th>
                        <td class="points">{step?.earned ?? 0} of {points}</td>
                        <td>{stepReasons(points, history.reported[id] ?? 0, step, lesson.project)}</td>
                    </tr>
                {/each}
            </tbody>
        </table>
        <p class="form-note">
            {#if history.due === null}This {lesson.project ? "project" : "lesson"} has no due date.
            {:else if lesson.project}Due {dateWords(history.due)}. The late percentage and any adjustment apply to the
                sum of these points.
            {:else}Due {dateWords(history.due)} for this student. Late steps count here; an export or the LMS's settings can
                drop them.{/if}
        </p>
        <h3>History</h3>
        {#if timeline.length === 0}<p class="form-note">Nothing has happened yet.</p>
        {:else}
            <ol class="plain-list">
                {#each timeline as { at, text, detail }, index (index)}
                    <li>
                        <span class="form-note">{dateWords(at)}</span>
                        <div>
                            <p>{text}</p>
                            {#if detail}<p class="typed form-note">{detail}</p>{/if}
                        </div>
                    </li>
                {/each}
            </ol>
        {/if}
    {:else if loading.busy}<p role="status">Loading…</p>{/if}
    <div><button class="button" onclick={load}>Refresh</button></div>
</div>

<style>
    th,
    td {
        padding: 6px 12px 6px 0;
        border-bottom: 1px solid var(--line);
        font-weight: 400;
        text-align: left;
        vertical-align: top;
    }
    thead th {
        color: var(--ink-2);
        font-size: var(--text-s);
    }
    .points {
        white-space: nowrap;
    }
    h3 {
        font-size: var(--text-m);
    }
    ol {
        display: grid;
        gap: 6px;
    }
    li {
        display: flex;
        flex-wrap: wrap;
        align-items: baseline;
        column-gap: 12px;
    }
    li > span {
        flex: 0 0 12em;
    }
    li > div {
        flex: 1 1 18em;
        min-width: 0;
        overflow-wrap: anywhere;
    }
</style>
