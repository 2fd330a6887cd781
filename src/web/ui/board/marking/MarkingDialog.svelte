<script lang="ts">
    import { untrack } from "svelte";
    import { english } from "../../../../shared/i18n/translate";
    import type { Board } from "../../../../classroom/api/feed";
    import type { BoardLesson } from "../../../../classroom/api/model";
    import Modal from "../../forms/Modal.svelte";
    import Problem from "../../forms/Problem.svelte";
    import { getBoardView } from "../board-view.svelte";
    import LessonSelect from "../LessonSelect.svelte";
    import ItemMark from "./ItemMark.svelte";
    import { MarkingView } from "./marking-view.svelte";
    import ReleaseForm from "./ReleaseForm.svelte";
    import SubmittedWork from "./SubmittedWork.svelte";

    let { board, onclose }: { board: Board; onclose: () => void } = $props();
    const view = getBoardView();
    const itemsOf = ({ project, steps }: BoardLesson): BoardLesson["steps"] =>
        steps.filter(({ manual }) => project ?? manual);
    const lessons = $derived(board.lessons.filter(one => itemsOf(one).length > 0));
    let lessonId = $state(untrack(() => view.lesson?.id));
    let itemId = $state<string>();
    let hidesNames = $state(false);
    const lesson = $derived(lessons.find(({ id }) => id === lessonId) ?? lessons[0]!);
    const items = $derived(itemsOf(lesson));
    const item = $derived(items.find(({ id }) => id === itemId) ?? items.find(({ manual }) => manual) ?? items[0]!);
    // by id, since the feed replaces the lessons when it reconnects
    const shownLesson = $derived(lesson.id);
    const shownItem = $derived(item.id);
    const marking = $derived(new MarkingView(view.client, shownLesson, shownItem));
    $effect(() => {
        const opened = marking;
        void untrack(() => opened.open());
    });
    const { row, rows, index } = $derived(marking);
    const work = $derived(row && `${lesson.id} ${row.students[0]!} ${row.revision}`);
    const unmarked = (step: string): number =>
        board.results.filter(one => one.lesson === lesson.id && one.steps[step]?.unmarked).length;
    const nameOf = (at: number): string => {
        const { students, team } = rows[at]!;
        const names = students.map(id => view.students.get(id)?.name).join(", ");
        return hidesNames ? `Submission ${at + 1}` : team === null ? names : `${team}: ${names}`;
    };

    /** What the server's tests find arrives in the feed. */
    const results = $derived(
        JSON.stringify(
            board.results.flatMap(one => (one.lesson === lesson.id && one.steps[item.id]?.verdict?.status) || []),
        ),
    );
    $effect(() => {
        void results;
        void untrack(() => marking.run());
    });

    function onkeydown(event: KeyboardEvent): void {
        const isTyping = (event.target as Element).matches("textarea, select, input:not([type=checkbox])");
        if (isTyping || event.ctrlKey || event.metaKey || event.altKey || !row) return;
        const comment = marking.marking?.comments[Number(event.key) - 1];
        const focus = (field: string): void => document.getElementById(`marking-${field}`)?.focus();
        const actions: Partial<Record<string, () => unknown>> = {
            j: () => marking.choose(index + 1),
            k: () => marking.choose(index - 1),
            n: () => marking.finish(row.mark?.points ?? null),
            p: () => focus("points"),
            c: () => focus("comment"),
        };
        const action = comment ? () => marking.toggle(comment.id) : actions[event.key];
        if (action) event.preventDefault();
        void action?.();
    }
</script>

<svelte:window {onkeydown} />

<Modal title="Marking" wide {onclose}>
    <div class="form" class:anonymous={hidesNames}>
        <div class="form-row">
            <LessonSelect {lessons} value={lesson.id} onchange={id => (lessonId = id)} />
            <select
                class="form-input"
                aria-label="Item"
                value={item.id}
                onchange={event => (itemId = event.currentTarget.value)}
            >
                {#each items as { id, title } (id)}
                    <option value={id}
                        >{title}{unmarked(id) > 0
                            ? ` (${english("{count} {count, plural, one {student} other {students}}", { count: unmarked(id) })} to mark)`
                            : ""}</option
                    >
                {/each}
            </select>
            <label class="form-choice"><input type="checkbox" bind:checked={hidesNames} />Hide names</label>
        </div>
        <Problem text={marking.problem} />
        {#if row}
            <div class="form-row">
                <button class="button" aria-keyshortcuts="k" onclick={() => marking.choose(index - 1)}
                    >Previous <kbd>K</kbd></button
                >
                <select
                    class="form-input"
                    aria-label="Submission"
                    value={index}
                    onchange={event => marking.choose(Number(event.currentTarget.value))}
                >
                    {#each rows as { points }, at (at)}<option value={at}>{nameOf(at)} · {points ?? "to mark"}</option
                        >{/each}
                </select>
                <button class="button" aria-keyshortcuts="j" onclick={() => marking.choose(index + 1)}
                    >Next <kbd>J</kbd></button
                >
                <span class="form-note"
                    >{rows.filter(({ points }) => points !== null).length} of {rows.length} marked</span
                >
            </div>
            <div class="panes">
                <ItemMark {marking} {row} {item} />
                {#key work}<SubmittedWork {board} {marking} {row} {hidesNames} />{/key}
            </div>
        {:else if marking.marking}<p>Nothing is submitted yet.</p>
        {:else}<p role="status">Loading…</p>{/if}
        {#if view.isInstructor && marking.marking}{#key lesson.id}<ReleaseForm
                    {lesson}
                    {marking}
                    settings={marking.marking.settings}
                />{/key}{/if}
    </div>
</Modal>

<style>
    /* the grid behind it has names */
    :global(dialog:has(.anonymous)::backdrop) {
        background: var(--sunken);
    }
    .panes {
        display: grid;
        grid-template-columns: minmax(0, 340px) minmax(0, 1fr);
        align-items: start;
        gap: 20px;
    }
    .form-row > :global(select) {
        width: auto;
        max-width: 100%;
    }
    @media (max-width: 799px) {
        .panes {
            grid-template-columns: minmax(0, 1fr);
        }
    }
</style>
