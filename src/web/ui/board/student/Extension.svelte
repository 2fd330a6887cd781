<script lang="ts">
    import type { BoardStudent, Settings } from "../../../../classroom/api/model";
    import { DrydockError } from "../../../../shared/errors";
    import { dateWords } from "../../class/words";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import DueField from "../DueField.svelte";

    let { settings, student, lesson }: { settings: Settings; student: BoardStudent; lesson: string } = $props();
    const view = getBoardView();
    const submission = new Submission();
    const assignment = $derived(settings.assignments.find(one => one.lesson === lesson));
    const ofSection = $derived(
        settings.sectionDues?.find(one => one.lesson === lesson && one.section === student.section),
    );
    const usual = $derived(assignment && (ofSection ?? assignment).due);
    const extension = $derived(student.extensions?.find(one => one.lesson === lesson)?.due);
    let until = $state<number | null>(null);
    let isEditing = $state(false);
    /** The server has refused the extension because of a release. */
    let offersReopening = $state(false);
    let button = $state<HTMLElement>();

    function toggle(): void {
        until = extension ?? usual ?? null;
        isEditing = !isEditing;
        offersReopening = false;
    }

    async function save(due: number | null, reopen = false): Promise<void> {
        try {
            await view.client.call("board/extension", { student: student.id, lesson, due, reopen });
        } catch (thrown) {
            offersReopening = thrown instanceof DrydockError && thrown.code === "class.released";
            if (offersReopening) return;
            throw thrown;
        }
        isEditing = false;
        button?.focus();
    }
</script>

{#if typeof usual === "number"}
    <div class="form-row">
        <span
            >Due {dateWords(usual)}{extension && extension > usual ? `, extended to ${dateWords(extension)}` : ""}</span
        >
        {#if view.isInstructor}
            <button class="button" aria-expanded={isEditing} bind:this={button} onclick={toggle}>Extension</button>
        {/if}
    </div>
    {#if isEditing}
        <form class="form" onsubmit={submission.submit(() => save(until))}>
            <DueField label="Extend until" required bind:value={until} />
            <Problem text={submission.problem} />
            {#if offersReopening}
                <p role="alert">
                    The results of this work have been released, so new work would not count. Reopening it withdraws the
                    release and lets the student, or their whole team, submit again. They have had the chance to see
                    their results, with any hidden tests, and can use them. The LMS keeps the mark that it has until you
                    release again.
                </p>
            {/if}
            <div class="form-row">
                <button class="button primary">Save the extension</button>
                {#if offersReopening}
                    <button
                        class="button danger"
                        type="button"
                        disabled={until === null}
                        onclick={() => submission.run(() => save(until, true))}>Reopen the work and extend</button
                    >
                {/if}
                {#if extension}
                    <button class="button" type="button" onclick={() => submission.run(() => save(null))}
                        >Remove the extension</button
                    >
                {/if}
            </div>
        </form>
    {/if}
{/if}
