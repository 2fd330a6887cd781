<script lang="ts">
    import { untrack } from "svelte";
    import { english } from "../../../../shared/i18n/translate";
    import type { Board } from "../../../../classroom/api/feed";
    import Modal from "../../forms/Modal.svelte";
    import Problem from "../../forms/Problem.svelte";
    import { getBoardView } from "../board-view.svelte";
    import LessonSelect from "../LessonSelect.svelte";
    import { activeLessons } from "../model/grid";
    import { proposing } from "../proposing";
    import ItemMark from "./ItemMark.svelte";
    import { itemsOf, MarkingView } from "./marking-view.svelte";
    import ReleaseForm from "./ReleaseForm.svelte";
    import SubmittedWork from "./SubmittedWork.svelte";
    import UnsavedDialog from "./UnsavedDialog.svelte";

    interface Props {
        board: Board;
        /** Where it opens. */
        at?: { student: number; lesson: string; step: string } | undefined;
        onclose: () => void;
    }
    let { board, at: start, onclose }: Props = $props();
    const view = getBoardView();
    const lessons = $derived(board.lessons.filter(one => itemsOf(one).length > 0));
    const marking = untrack(() => {
        const first = [lessons.find(({ id }) => id === start?.lesson), view.lesson, ...activeLessons(board)].find(
            one => one && itemsOf(one).length > 0,
        );
        return new MarkingView(view.client, () => lessons, first ?? lessons[0]!, start);
    });
    const { lesson, item, row, rows, index } = $derived(marking);
    let hidesNames = $state(false);
    let content: HTMLElement;
    const work = $derived(row && `${lesson.id} ${row.students[0]!} ${row.revision}`);
    const unmarked = (step: string): number =>
        board.results.filter(one => one.lesson === lesson.id && one.steps[step]?.unmarked).length;
    const nameOf = (at: number): string => {
        const { students, team } = rows[at]!;
        const names = students.map(id => view.students.get(id)?.name).join(", ");
        return hidesNames ? `Submission ${at + 1}` : team === null ? names : `${team}: ${names}`;
    };

    /** Tests, pushes and colleagues' changes arrive in the feed: any for the open submission, and this item's for the others. */
    const results = $derived(board.results.filter(one => one.lesson === lesson.id));
    const ofItem = $derived(JSON.stringify(results.map(({ steps }) => steps[item.id])));
    const ofOpen = $derived(results.find(({ student }) => student === row?.students[0]));
    $effect(() => {
        void [ofItem, ofOpen];
        untrack(() => marking.refresh());
    });

    function close(): void {
        // a phone's Back button has closed it already
        content.closest("dialog")!.showModal();
        marking.leave(onclose);
    }

    function onkeydown(event: KeyboardEvent): void {
        if (event.isComposing || event.ctrlKey || event.metaKey || event.altKey) return;
        if (event.key === "Escape") {
            event.preventDefault();
            return marking.isAsking ? marking.answer("stay") : close();
        }
        const target = event.target as Element;
        // letters mean nothing in the mark's numbers, so they stay shortcuts there
        const isInNumber = target.matches("#marking-points, #marking-deduction");
        if (marking.isAsking || !row || (!isInNumber && target.matches("textarea, select, input:not([type=checkbox])")))
            return;
        const comment = isInNumber ? undefined : marking.marking?.comments[Number(event.key) - 1];
        const field = (name: string): HTMLInputElement => content.querySelector(`#marking-${name}`)!;
        const actions: Partial<Record<string, () => unknown>> = {
            j: () => marking.move(1),
            k: () => marking.move(-1),
            // holding it down would give full marks to work that nobody has read
            n: () => event.repeat || field("finish").click(),
            p: () => (field("points").focus(), field("points").select()),
            c: () => field("comment").focus(),
        };
        const action = comment ? () => marking.toggle(comment.id) : actions[event.key.toLowerCase()];
        if (action) event.preventDefault();
        void action?.();
    }
</script>

<svelte:window {onkeydown} onbeforeunload={(event: Event) => marking.isUnsettled && event.preventDefault()} />

<Modal title="Marking" wide onclose={close}>
    <div class="form" class:anonymous={hidesNames} bind:this={content}>
        <div class="form-row">
            <LessonSelect
                {lessons}
                value={lesson.id}
                onchange={id => marking.openItem(lessons.find(one => one.id === id)!)}
            />
            <select
                class="form-input"
                aria-label="Item"
                value={item.id}
                onchange={proposing(
                    () => item.id,
                    id =>
                        marking.openItem(
                            lesson,
                            lesson.steps.find(one => one.id === id),
                        ),
                )}
            >
                {#each itemsOf(lesson) as { id, title } (id)}
                    <option value={id}
                        >{title}{unmarked(id) > 0
                            ? ` (${english("{count} {count, plural, one {student} other {students}}", { count: unmarked(id) })} to mark)`
                            : ""}</option
                    >
                {/each}
            </select>
            <label class="form-choice"><input type="checkbox" bind:checked={hidesNames} />Hide names</label>
        </div>
        {#if marking.problem}{#key marking.problem}<div
                    {@attach (node: HTMLElement) => node.scrollIntoView({ block: "nearest" })}
                >
                    <Problem text={marking.problem} />
                </div>{/key}{/if}
        {#if rows.length > 0}
            <div class="form-row">
                <button class="button" aria-keyshortcuts="k" onclick={() => marking.move(-1)}
                    >Previous <kbd>K</kbd></button
                >
                <select
                    class="form-input"
                    aria-label="Submission"
                    value={String(index)}
                    onchange={proposing(
                        () => String(index),
                        at => marking.openRow(rows[Number(at)]!),
                    )}
                >
                    {#each rows as { points, regrade }, at (at)}<option value={String(at)}
                            >{nameOf(at)} · {points ?? "to mark"}{regrade?.answer === null
                                ? " · regrade request"
                                : ""}</option
                        >{/each}
                </select>
                <button class="button" aria-keyshortcuts="j" onclick={() => marking.move(1)}>Next <kbd>J</kbd></button>
                <span class="form-note"
                    >{rows.filter(({ points }) => points !== null).length} of {rows.length} marked</span
                >
            </div>
            {#if row}<div class="panes">
                    <ItemMark {marking} {row} />
                    {#key work}<SubmittedWork {board} {marking} {row} {hidesNames} />{/key}
                </div>{:else}<p role="status">This submission is no longer listed. Choose another one.</p>{/if}
        {:else if marking.marking}<p>Nothing is submitted yet.</p>
        {:else}<p role="status">Loading…</p>{/if}
        {#if view.isInstructor && marking.marking}{#key lesson.id}<ReleaseForm
                    {marking}
                    name={row && nameOf(index)}
                    settings={marking.marking.settings}
                />{/key}{/if}
    </div>
</Modal>
{#if marking.isAsking}<UnsavedDialog {marking} name={row && nameOf(index)} />{/if}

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
