<script lang="ts">
    import { untrack } from "svelte";
    import type { Board } from "../../../../classroom/api/feed";
    import { hasPublicSolution, PUBLIC_SOLUTION } from "../../../../course/project/public-solution";
    import { dueWords } from "../../class/words";
    import Modal from "../../forms/Modal.svelte";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import ConfirmButton from "../ConfirmButton.svelte";
    import CourseChanges from "../courses/CourseChanges.svelte";
    import DueField from "../DueField.svelte";
    import LessonSelect from "../LessonSelect.svelte";
    import { placeWords } from "../model/words";

    let { board, onclose }: { board: Board; onclose: () => void } = $props();
    const view = getBoardView();
    const submission = new Submission();
    const { assignments, sectionDues = [], courseChanges = 0 } = $derived(board.settings);
    const rows = $derived(
        assignments.flatMap(one => [
            { ...one, section: "" },
            ...sectionDues.filter(other => other.lesson === one.lesson),
        ]),
    );
    let lesson = $state("");
    /** "" for the whole class. */
    let section = $state("");
    let due = $state<number | null>(null);
    let field: { focus(): void };
    const isAssigned = $derived(assignments.some(one => one.lesson === lesson));
    const isPublic = $derived(board.lessons.some(one => one.id === lesson && hasPublicSolution(one)));

    function choose(id: string, inSection = ""): void {
        [lesson, section] = [id, inSection];
        const found = [...sectionDues.filter(one => one.section === section), ...assignments].find(
            one => one.lesson === id,
        );
        due = found?.due ?? null;
    }
    untrack(() => choose(view.lesson?.id ?? board.lessons[0]!.id));

    const assign = () =>
        section === ""
            ? view.client.call("board/assign", { lesson, due })
            : view.client.call("board/section-due", { section, lesson, due });

    async function unassign(id: string, inSection: string): Promise<void> {
        if (inSection === "") await view.client.call("board/unassign", { lesson: id });
        else await view.client.call("board/section-due", { section: inSection, lesson: id, due: null });
        choose(lesson);
        field.focus();
    }
</script>

<Modal title="Assignments" {onclose}>
    <div class="form">
        <CourseChanges count={courseChanges} />
        {#if assignments.length === 0}<p class="form-note">
                No lesson is assigned. Students can open any lesson either way.
            </p>
        {:else}
            <ul aria-label="Assigned lessons">
                {#each rows as one (`${one.lesson} ${one.section}`)}
                    {@const title = placeWords(board, one.lesson, null) + (one.section && `, ${one.section}`)}
                    <li class="form-row">
                        <span><b>{title}</b> · {dueWords(one.due, view.now)}</span>
                        <button
                            class="button"
                            aria-label="Edit: {title}"
                            onclick={() => {
                                choose(one.lesson, one.section);
                                field.focus();
                            }}>Edit</button
                        >
                        <ConfirmButton
                            label="Remove"
                            subject={title}
                            warning={one.section
                                ? "The class's due date then applies to this section, which may change what is late."
                                : "The lesson then has no due date, so no work in it is late. Students' work stays."}
                            confirm={one.section ? "Remove the due date" : "Remove the assignment"}
                            onconfirm={() => submission.run(() => unassign(one.lesson, one.section))}
                        />
                    </li>
                {/each}
            </ul>
        {/if}
        <form class="form" onsubmit={submission.submit(assign)}>
            <LessonSelect lessons={board.lessons} value={lesson} onchange={choose} />
            {#if isPublic}<p class="form-note" role="note">{PUBLIC_SOLUTION}</p>{/if}
            {#if isAssigned && view.sections.length > 0}
                <label class="form-field">
                    For
                    <select class="form-input" bind:value={() => section, chosen => choose(lesson, chosen)}>
                        <option value="">The whole class</option>
                        {#each view.sections as one (one)}<option>{one}</option>{/each}
                    </select>
                </label>
            {/if}
            <DueField label="Due (optional)" bind:this={field} bind:value={due} />
            <p class="form-note">
                Steps passed later are marked as late. You decide whether they count when you export.
                {#if board.settings.lms}
                    A due date alone changes no mark in the LMS. Choose under LMS how late steps count.
                {/if}
            </p>
            <Problem text={submission.problem} />
            <div>
                <button class="button primary">{isAssigned ? "Save the due date" : "Assign"}</button>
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
    /* the question gets a line of its own, and its button stays in place */
    li > :global(div) {
        display: contents;
    }
    li :global(.asking) {
        flex-basis: 100%;
    }
    li span {
        flex: 1 1 14em;
    }
</style>
