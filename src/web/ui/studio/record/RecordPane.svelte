<script lang="ts">
    import Square from "@lucide/svelte/icons/square";
    import { untrack } from "svelte";
    import { isFocusFree } from "../../accessibility/keep-focus";
    import { getWorkbench } from "../../context";
    import type { CourseView } from "../course-view.svelte";
    import TaskStatus from "../TaskStatus.svelte";
    import type { Recording } from "./recording.svelte";
    import Review from "./Review.svelte";
    import StepList from "./StepList.svelte";

    let { course, recording }: { course: CourseView; recording: Recording } = $props();
    const workbench = getWorkbench();
    const { take, task } = $derived(recording);
    const step = $derived(course.lesson?.steps.find(({ id }) => id === take?.step)?.title);
    const words = $derived({
        step: [
            "a step",
            "Do the step in the terminal and the editor, as a student would. You can drop typos afterwards.",
        ],
        setup: ["the start", "Write or add the files that students begin with. Commands become the lesson's setup."],
        right: ["another right way", `Do "${step}" in another way that its checks should accept.`],
        wrong: ["a wrong way", `Make a mistake in "${step}" that its checks should refuse.`],
    });
    let heading: HTMLElement;

    // the button that was pressed is gone by now
    $effect(() => {
        if (task.isBusy || task.problem) return;
        if (recording.isRunning) untrack(() => void workbench.focusPane("terminal"));
        else if ((void take, isFocusFree())) heading.focus();
    });
</script>

<div class="studio-sheet">
    <h1 tabindex="-1" bind:this={heading}>
        {take ? `${recording.isRunning ? "Recording" : "Review"} ${words[take.kind][0]}` : "Steps"}
    </h1>
    {#if !take}
        <StepList steps={course.lesson?.steps ?? []} {recording} />
    {:else if recording.isRunning}
        <p>{words[take.kind][1]}</p>
        <div>
            <button class="button primary" onclick={() => recording.stop()}
                ><Square size={12} fill="currentColor" aria-hidden="true" />Stop</button
            >
        </div>
        <ol class="studio-list studio-code" aria-label="Recorded so far">
            {#each take.actions as action, index (index)}<li>
                    {action.kind === "save" ? `Save ${action.path}` : `$ ${action.command}`}
                </li>{/each}
        </ol>
    {:else}
        <Review {recording} />
    {/if}
    <TaskStatus {task} />
</div>

<style>
    .studio-sheet {
        gap: 14px;
        height: 100%;
        padding: 18px 18px 28px;
        scroll-padding-bottom: 56px; /* for the review's buttons */
        background: var(--chrome);
    }
</style>
