<!-- One submission's points and comments for one item. -->
<script lang="ts">
    import { commentWords } from "../../../../classroom/api/feedback";
    import { LIMITS } from "../../../../classroom/api/limits";
    import type { BoardLesson } from "../../../../classroom/api/model";
    import type { MarkingRow, ReusableComment } from "../../../../classroom/api/projects";
    import { pointsWords } from "../../common/score-words";
    import { warnIfUnsent } from "../../forms/warn-if-unsent";
    import TestResult from "../../project/TestResult.svelte";
    import { getBoardView } from "../board-view.svelte";
    import type { MarkingView } from "./marking-view.svelte";

    let { marking, row, item }: { marking: MarkingView; row: MarkingRow; item: BoardLesson["steps"][number] } =
        $props();
    const view = getBoardView();
    const { mark } = $derived(row);
    let text = $state("");
    let deduction = $state<number | null>(null);
    let editing = $state<number>();
    let heading: HTMLElement;

    async function savePoints(event: SubmitEvent & { currentTarget: HTMLFormElement }): Promise<void> {
        event.preventDefault();
        const { valueAsNumber } = event.currentTarget.querySelector("input")!;
        heading.focus();
        await marking.finish(Number.isNaN(valueAsNumber) ? null : valueAsNumber);
    }

    const changeComment = (id: number, comment: Omit<ReusableComment, "id"> | null): Promise<boolean> =>
        marking.run(() => view.client.call("board/change-comment", { id, comment }));

    async function saveComment(event: SubmitEvent): Promise<void> {
        event.preventDefault();
        heading.focus();
        if (
            await (editing === undefined
                ? marking.comment(text, deduction)
                : changeComment(editing, { text, deduction: deduction ?? 0 }))
        )
            edit(undefined);
    }

    function edit(comment: ReusableComment | undefined): void {
        [editing, text, deduction] = [comment?.id, comment?.text ?? "", comment?.deduction ?? null];
    }
</script>

<section class="form" aria-label="Mark">
    <h3
        tabindex="-1"
        bind:this={heading}
        aria-live="polite"
        {@attach (node: HTMLElement) => node.focus({ preventScroll: true })}
    >
        {row.result?.title ?? item.title}: {row.points === null ? "not marked" : pointsWords(row.points, item.points)}
    </h3>
    {#if row.result}<TestResult result={row.result} />
    {:else if !item.manual}<p class="form-note">The tests have not run yet.</p>{/if}
    {#if mark?.isOutdated}<p role="note">
            The work has changed since {mark.by} marked it. The mark counts again once you save it.
        </p>
    {:else if mark}<p class="form-note">
            Marked by {mark.by}.{row.isReleased ? " It is released, so the student sees any change." : ""}
        </p>{/if}
    {#each marking.marking?.comments ?? [] as comment, index (comment.id)}
        <div class="comment">
            <label class="form-choice">
                <input
                    type="checkbox"
                    checked={mark?.reused.includes(comment.id)}
                    onclick={event => {
                        event.preventDefault();
                        void marking.toggle(comment.id);
                    }}
                />
                <span class="typed"
                    >{#if index < 9}<kbd>{index + 1}</kbd>{/if}
                    {commentWords(comment)}</span
                >
            </label>
            {#if view.isInstructor}<button
                    class="button quiet"
                    aria-label="Edit: {comment.text}"
                    onclick={() => edit(comment)}>Edit</button
                >{/if}
        </div>
    {/each}
    {#each mark?.comments ?? [] as comment, index (index)}
        <div class="comment">
            <p class="typed">{commentWords(comment)}</p>
            <button
                class="button quiet"
                aria-label="Remove: {comment.text}"
                onclick={() => marking.change(before => ({ ...before, comments: before.comments.toSpliced(index, 1) }))}
                >Remove</button
            >
        </div>
    {/each}
    <form class="form" onsubmit={saveComment}>
        <label class="form-field"
            ><span>Comment <kbd>C</kbd></span>
            <textarea
                id="marking-comment"
                class="form-input"
                rows="2"
                required
                maxlength={LIMITS.note}
                bind:value={text}
                {@attach warnIfUnsent}></textarea>
        </label>
        <label class="form-field"
            >Deduction, to reuse it (optional)
            <input class="form-input" type="number" min="0" max={item.points} step="0.01" bind:value={deduction} />
        </label>
        <div class="form-row">
            <button class="button">{editing === undefined ? "Add the comment" : "Change it in all marks"}</button>
            {#if editing !== undefined}
                <button
                    type="button"
                    class="button danger"
                    onclick={async () => (await changeComment(editing!, null)) && edit(undefined)}
                    >Remove it from all</button
                >
                <button type="button" class="button" onclick={() => edit(undefined)}>Cancel</button>
            {/if}
        </div>
    </form>
    {#key row.students[0]}
        <form class="form" onsubmit={savePoints}>
            <label class="form-field"
                ><span>Points, in place of the deductions (optional) <kbd>P</kbd></span>
                <input
                    id="marking-points"
                    class="form-input"
                    type="number"
                    min="0"
                    max={item.points}
                    step="0.01"
                    value={mark?.points}
                />
            </label>
            <div class="form-row">
                <button class="button primary" aria-keyshortcuts="n">Save, and next to mark <kbd>N</kbd></button>
                {#if mark}<button type="button" class="button" onclick={() => marking.change(() => null)}
                        >Remove the mark</button
                    >{/if}
            </div>
        </form>
    {/key}
</section>

<style>
    .form {
        gap: 8px;
    }
    h3 {
        font-size: var(--text-l);
        outline: none;
    }
    .comment {
        display: flex;
        align-items: baseline;
        justify-content: space-between;
        gap: 8px;
    }
    [type="number"] {
        width: 8em;
    }
</style>
