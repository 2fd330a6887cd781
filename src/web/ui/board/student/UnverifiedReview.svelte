<!-- The instructor's decision on a student's passes that no replay has confirmed. -->
<script lang="ts">
    import type { Board } from "../../../../classroom/api/feed";
    import type { Result } from "../../../../classroom/api/model";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import { hasUnverified, isQueued } from "../model/unverified";

    let { board, result }: { board: Board; result: Result } = $props();
    const view = getBoardView();
    const submission = new Submission();
    const isHeld = $derived(hasUnverified(result, "held"));
    const outcome = $derived.by(() => {
        if (!isHeld) return "Accepted without verification: these steps count as the student's browser reports them.";
        return isQueued(board, result)
            ? "This mark is held until its replay is done."
            : "This mark is not verified. It is held until an instructor accepts it or overrides its steps.";
    });
    const decide = () =>
        submission.run(() =>
            view.client.call("board/accept-unverified", {
                student: result.student,
                lesson: result.lesson,
                accepted: isHeld,
            }),
        );
</script>

{#if isHeld || hasUnverified(result, "accepted")}
    <section class="form-row" class:held={isHeld} aria-label="Unverified work">
        <p role="status"><b>{outcome}</b></p>
        {#if view.isInstructor}
            <button class="button" onclick={decide}>{isHeld ? "Accept as reported" : "Hold the mark again"}</button>
        {/if}
        <Problem text={submission.problem} />
    </section>
{/if}

<style>
    section {
        padding: 10px 12px;
        border: 1px solid var(--line);
        border-radius: var(--radius);
    }
    p {
        flex: 1 1 18em;
    }
    .held {
        background: var(--warn-soft);
    }
</style>
