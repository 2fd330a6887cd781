<script lang="ts">
    import { tick } from "svelte";
    import type { BoardLesson, BoardStudent, Result } from "../../../../classroom/api/model";
    import { dateWords } from "../../class/words";
    import { pointsWords } from "../../common/score-words";
    import Sentence from "../../lesson/Sentence.svelte";
    import { getBoardView } from "../board-view.svelte";
    import StatusMark from "../grid/StatusMark.svelte";
    import { stepCell } from "../model/grid";
    import OverrideForm from "./OverrideForm.svelte";

    interface Props {
        student: BoardStudent;
        lesson: BoardLesson;
        step: BoardLesson["steps"][number];
        result: Result | undefined;
        /** The dialog was opened for this step. */
        isFirst: boolean;
    }
    let { student, lesson, step, result, isFirst }: Props = $props();
    const view = getBoardView();
    const own = $derived(result?.steps[step.id]);
    const cell = $derived(stepCell(student, lesson, step.id, result, view.now));
    let isEditing = $state(false);
    let button = $state<HTMLElement>();

    async function ondone(): Promise<void> {
        isEditing = false;
        await tick();
        button?.focus();
    }
</script>

<li class:first={isFirst}>
    <div class="form-row">
        <StatusMark status={cell.status} isUnverified={cell.isUnverified} />
        <h3>{step.title}</h3>
        {#if own?.unverified === "held"}<span>held</span>
        {:else if step.points > 0}<span>{pointsWords(own?.earned ?? 0, step.points)}</span>{/if}
        {#if view.isInstructor}
            <button
                class="button"
                aria-label="Override: {step.title}"
                aria-expanded={isEditing}
                data-first={isFirst ? "" : undefined}
                bind:this={button}
                onclick={() => (isEditing = !isEditing)}>Override</button
            >
        {/if}
    </div>
    <p class="typed form-note"><Sentence text={cell.words} /></p>
    {#if own?.pass && lesson.project}<p class="form-note">Pushed {dateWords(own.pass.receivedAt)}</p>
    {:else if own?.pass && step.manual}<p class="form-note">Handed in {dateWords(own.pass.receivedAt)}</p>
    {:else if own?.pass}
        <p class="form-note">
            Passed {dateWords(own.pass.at)} by the student's clock, received {dateWords(own.pass.receivedAt)}
            {#if own.pass.first}(the verified work; the first pass arrived {dateWords(own.pass.first.receivedAt)}){/if}
        </p>
    {/if}
    {#if own?.verdict?.why}<p class="typed"><Sentence text={own.verdict.why} /></p>{/if}
    {#if own?.override}<p class="typed">Note of {dateWords(own.override.at)}: {own.override.note}</p>{/if}
    {#if isEditing}<OverrideForm student={student.id} lesson={lesson.id} {step} before={own?.override} {ondone} />{/if}
</li>

<style>
    li {
        display: grid;
        gap: 3px;
        min-width: 0;
        padding: 8px 12px;
        border: 1px solid var(--line);
        border-radius: var(--radius);
    }
    .first {
        border-color: var(--accent);
    }
    h3 {
        flex: 1 1 8em;
        font-size: var(--text-m);
    }
</style>
