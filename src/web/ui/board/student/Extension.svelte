<script lang="ts">
    import type { BoardStudent, Settings } from "../../../../classroom/api/model";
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
    let button = $state<HTMLElement>();

    function toggle(): void {
        until = extension ?? usual ?? null;
        isEditing = !isEditing;
    }

    async function save(due: number | null): Promise<void> {
        await view.client.call("board/extension", { student: student.id, lesson, due });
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
            <div class="form-row">
                <button class="button primary">Save the extension</button>
                {#if extension}
                    <button class="button" type="button" onclick={() => submission.run(() => save(null))}
                        >Remove the extension</button
                    >
                {/if}
            </div>
        </form>
    {/if}
{/if}
