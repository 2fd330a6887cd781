<!-- One submission's points and comments for one item. -->
<script lang="ts">
    import { commentWords } from "../../../../classroom/api/feedback";
    import { LIMITS } from "../../../../classroom/api/limits";
    import type { MarkingRow } from "../../../../classroom/api/projects";
    import { pointsWords } from "../../common/score-words";
    import TestResult from "../../project/TestResult.svelte";
    import type { MarkingView } from "./marking-view.svelte";
    import RegradeAnswer from "./RegradeAnswer.svelte";
    import ReusableComments from "./ReusableComments.svelte";

    let { marking, row }: { marking: MarkingView; row: MarkingRow } = $props();
    const { item, draft } = $derived(marking);
    const { mark } = $derived(row);
    const student = $derived(row.students[0]);
    let heading: HTMLElement;

    /** Where the shortcuts work. */
    const rest = (): void => heading.focus({ preventScroll: true });

    $effect(() => {
        void student;
        if (!document.activeElement?.matches("[aria-label=Submission], [aria-keyshortcuts]")) rest();
    });

    const submit =
        (save: () => Promise<boolean>) =>
        (event: SubmitEvent): void => {
            event.preventDefault();
            rest();
            void save();
        };
</script>

<section class="form" aria-label="Mark">
    <h3 tabindex="-1" bind:this={heading} aria-live="polite">
        {row.result?.title ?? item.title}: {row.points === null ? "not marked" : pointsWords(row.points, item.points)}
    </h3>
    {#if row.result}<TestResult result={row.result} />
    {:else if !item.manual}<p class="form-note">The tests have not run yet.</p>{/if}
    {#if mark?.isOutdated}<p role="note">
            {#if mark.outOf !== undefined && mark.outOf !== item.points}{mark.by} marked this item out of {mark.outOf} points,
                and it now has {item.points}. Check the points and deductions.
            {:else}The work has changed since {mark.by} marked it.{/if} The mark counts again once you save it.
        </p>
    {:else if mark}<p class="form-note">
            Marked by {mark.by}.{row.isReleased ? " It is released, so the student sees any change." : ""}
        </p>{/if}
    {#if row.regrade}<RegradeAnswer {marking} regrade={row.regrade} />{/if}
    <ReusableComments {marking} ondone={rest} />
    {#each mark?.comments ?? [] as comment, index (index)}
        <div class="comment">
            <p class="typed">{commentWords(comment)}</p>
            <button
                class="button quiet"
                aria-label="Remove: {comment.text}"
                onclick={() => (rest(), marking.removeComment(comment))}>Remove</button
            >
        </div>
    {/each}
    <form class="form" onsubmit={submit(() => marking.saveMark())}>
        <label class="form-field"
            ><span>Comment <kbd>C</kbd></span>
            <textarea
                id="marking-comment"
                class="form-input"
                rows="2"
                maxlength={LIMITS.note}
                bind:value={draft.comment}></textarea>
        </label>
        <label class="form-field"
            >Deduction, to reuse it (optional)
            <input
                id="marking-deduction"
                class="form-input"
                inputmode="decimal"
                autocomplete="off"
                bind:value={draft.deduction}
            />
        </label>
        <div><button class="button">Add the comment</button></div>
    </form>
    <form class="form" onsubmit={submit(() => marking.finish())}>
        <label class="form-field"
            ><span>Points, in place of the deductions (optional) <kbd>P</kbd></span>
            <input
                id="marking-points"
                class="form-input"
                inputmode="decimal"
                autocomplete="off"
                bind:value={
                    () => draft.points ?? String(mark?.points ?? ""),
                    text => (draft.points = text === "" && (mark?.points ?? null) === null ? undefined : text)
                }
            />
        </label>
        <div class="form-row">
            <button id="marking-finish" class="button primary" aria-keyshortcuts="n"
                >Save, and next to mark <kbd>N</kbd></button
            >
            {#if mark}<button type="button" class="button" onclick={() => (rest(), marking.removeMark())}
                    >Remove the mark</button
                >{/if}
        </div>
    </form>
</section>

<style>
    .form {
        gap: 8px;
    }
    h3 {
        font-size: var(--text-l);
        outline: none;
    }
    section :global(.comment) {
        display: flex;
        align-items: baseline;
        justify-content: space-between;
        gap: 8px;
    }
    [inputmode] {
        width: 8em;
    }
</style>
