<!-- The pushes to main, of which an instructor can make any the submission. -->
<script lang="ts">
    import type { MarkingRow, Submitted } from "../../../../classroom/api/projects";
    import { dateWords } from "../../class/words";
    import { getBoardView } from "../board-view.svelte";
    import ConfirmButton from "../ConfirmButton.svelte";
    import { daysLateWords } from "../model/words";
    import type { MarkingView } from "./marking-view.svelte";

    let { marking, row, pushes }: { marking: MarkingView; row: MarkingRow; pushes: Submitted["pushes"] } = $props();
    const view = getBoardView();
    const heads = $derived(pushes.flatMap(({ head, ...push }) => (head === null ? [] : { head, ...push })).reverse());

    function choose(commit: string): void {
        const request = { student: row.students[0]!, lesson: marking.lesson.id, commit };
        async function submit(): Promise<void> {
            // opened anew, since staff know of this change
            if (await marking.run(() => view.client.call("board/choose-submission", request))) marking.openRow(row);
        }
        marking.leave(() => void submit());
    }
</script>

<section class="form" aria-label="Pushes to main">
    <h3>Pushes to main</h3>
    <ol class="plain-list form">
        {#each heads as { head, at, daysLate, cost } (`${head} ${at}`)}
            {@const id = head.slice(0, 7)}
            {@const lateness = daysLate > 0 ? `${daysLateWords(daysLate)}, which costs ${cost} %` : "on time"}
            <li class="form-row">
                <span><code>{id}</code>, pushed {dateWords(at)}, {lateness}</span>
                {#if head === row.submission?.commit}<b>The submission</b>
                {:else if view.isInstructor}
                    <ConfirmButton
                        label="Make it the submission"
                        subject={id}
                        warning="This push is {lateness}. It is tested again, and marks by hand count only for the commit that they were given for.{row.isReleased
                            ? ' The mark is released, so the team sees it change.'
                            : ''}"
                        confirm="Submit {id}"
                        onconfirm={() => choose(head)}
                    />
                {/if}
            </li>
        {/each}
    </ol>
</section>

<style>
    .form {
        gap: 6px;
    }
    h3 {
        font-size: var(--text-m);
    }
</style>
