<!-- An item's reusable comments, and which of them the open mark uses. -->
<script lang="ts">
    import { commentWords } from "../../../../classroom/api/feedback";
    import { LIMITS } from "../../../../classroom/api/limits";
    import { getBoardView } from "../board-view.svelte";
    import ConfirmButton from "../ConfirmButton.svelte";
    import type { MarkingView } from "./marking-view.svelte";
    import { saveEdit } from "./save-draft";

    /** `ondone`: the control that had the focus is gone. */
    let { marking, ondone }: { marking: MarkingView; ondone: () => void } = $props();
    const view = getBoardView();

    function close(id: number): void {
        marking.draft.edits[id] = undefined;
        ondone();
    }

    async function save(event: SubmitEvent, id: number): Promise<void> {
        event.preventDefault();
        if (await marking.savePart(saving => saveEdit(saving, id))) ondone();
    }

    async function remove(id: number): Promise<void> {
        if (await marking.run(() => view.client.call("board/change-comment", { id, comment: null }))) close(id);
    }
</script>

{#each marking.marking?.comments ?? [] as comment, index (comment.id)}
    {@const edit = marking.draft.edits[comment.id]}
    <div class="comment">
        <label class="form-choice">
            <input
                type="checkbox"
                checked={marking.row?.mark?.reused.includes(comment.id)}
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
        {#if view.isInstructor && !edit}<button
                class="button quiet"
                aria-label="Edit: {comment.text}"
                onclick={() => (marking.draft.edits[comment.id] = {})}>Edit</button
            >{/if}
    </div>
    {#if edit}
        <form class="form" aria-label="Edit: {comment.text}" onsubmit={event => save(event, comment.id)}>
            <textarea
                class="form-input"
                aria-label="Reusable text"
                rows="2"
                maxlength={LIMITS.note}
                bind:value={() => edit.text ?? comment.text, text => (edit.text = text)}
                {@attach (field: HTMLElement) => field.focus()}></textarea>
            <label class="form-choice"
                >Deducts
                <input
                    class="form-input"
                    inputmode="decimal"
                    size="6"
                    bind:value={() => edit.deduction ?? String(comment.deduction), text => (edit.deduction = text)}
                />
            </label>
            <div class="form-row">
                <button class="button">Change it in all marks</button>
                <button type="button" class="button" onclick={() => close(comment.id)}>Cancel</button>
            </div>
        </form>
        <ConfirmButton
            label="Remove it from all"
            warning="Every mark that uses this comment loses it and its deduction, released marks too."
            confirm="Remove the comment"
            onconfirm={() => remove(comment.id)}
        />
    {/if}
{/each}

<style>
    .form {
        gap: 8px;
    }
</style>
