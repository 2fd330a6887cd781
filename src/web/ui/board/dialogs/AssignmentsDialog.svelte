<script lang="ts">
    import { untrack } from "svelte";
    import type { Board } from "../../../../classroom/api/feed";
    import { dueWords } from "../../class/words";
    import Modal from "../../forms/Modal.svelte";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import LessonSelect from "../LessonSelect.svelte";
    import { placeWords } from "../model/words";

    let { board, onclose }: { board: Board; onclose: () => void } = $props();
    const view = getBoardView();
    const submission = new Submission();
    const { assignments } = $derived(board.settings);
    let lesson = $state("");
    /** As a datetime-local field has it, in this computer's time zone. */
    let due = $state("");
    let field: HTMLElement;

    function choose(id: string): void {
        lesson = id;
        const at = assignments.find(one => one.lesson === id)?.due;
        if (typeof at === "number")
            due = new Date(at - new Date(at).getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
        else if (at === null) due = "";
    }
    untrack(() => choose(view.lesson?.id ?? board.lessons[0]!.id));

    const assign = () => view.client.call("board/assign", { lesson, due: due === "" ? null : new Date(due).getTime() });

    async function unassign(id: string): Promise<void> {
        await view.client.call("board/unassign", { lesson: id });
        field.focus();
    }
</script>

<Modal title="Assignments" {onclose}>
    <div class="form">
        {#if assignments.length === 0}<p class="form-note">
                No lesson is assigned. Students can open any lesson either way.
            </p>
        {:else}
            <ul aria-label="Assigned lessons">
                {#each assignments as one (one.lesson)}
                    {@const title = placeWords(board, one.lesson, null)}
                    <li class="form-row">
                        <span><b>{title}</b> · {dueWords(one.due, view.now)}</span>
                        <button
                            class="button"
                            aria-label="Edit: {title}"
                            onclick={() => {
                                choose(one.lesson);
                                field.focus();
                            }}>Edit</button
                        >
                        <button
                            class="button"
                            aria-label="Remove: {title}"
                            onclick={() => submission.run(() => unassign(one.lesson))}>Remove</button
                        >
                    </li>
                {/each}
            </ul>
        {/if}
        <form class="form" onsubmit={submission.submit(assign)}>
            <LessonSelect lessons={board.lessons} value={lesson} onchange={choose} />
            <label class="form-field">
                Due (optional)
                <input
                    class="form-input"
                    type="datetime-local"
                    min="2000-01-01T00:00"
                    max="2999-12-31T23:59"
                    bind:this={field}
                    bind:value={due}
                />
            </label>
            <p class="form-note">
                Steps passed later are marked as late. You decide whether they count when you export.
            </p>
            <Problem text={submission.problem} />
            <div>
                <button class="button primary"
                    >{assignments.some(one => one.lesson === lesson) ? "Save the due date" : "Assign"}</button
                >
            </div>
        </form>
    </div>
</Modal>

<style>
    ul {
        padding: 0;
    }
    li {
        padding: 6px 0;
        border-bottom: 1px solid var(--line);
    }
    li span {
        flex: 1 1 14em;
    }
</style>
