<script lang="ts">
    import type { Snippet } from "svelte";
    import type { Hand } from "../../../../classroom/api/model";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";

    let { student, name, hand, children }: { student: number; name: string; hand: Hand; children?: Snippet } = $props();
    const view = getBoardView();
    const isMine = $derived(hand.claim !== undefined && view.isOwn(hand.claim));
    /** Taking over clears the refusal that advised it. */
    const submission = $derived((void isMine, new Submission()));
    const [action, words] = $derived(
        !hand.claim
            ? (["claim", "Claim"] as const)
            : isMine
              ? (["release", "Release"] as const)
              : (["take-over", "Take over"] as const),
    );
</script>

{#if hand.claim}<p>
        <b
            >{#if isMine}You are{:else}<bdi>{hand.claim.name}</bdi> is{/if} answering.</b
        >
    </p>{/if}
<div class="form-row">
    {@render children?.()}
    <button
        class="button"
        aria-label="{words} the hand of {name}"
        onclick={() => submission.run(() => view.client.call("board/claim-hand", { student, action }))}>{words}</button
    >
    <button
        class="button"
        aria-label="Lower the hand of {name}"
        onclick={() => submission.run(() => view.client.call("board/lower-hand", { student }))}>Lower</button
    >
</div>
<Problem text={submission.problem} />
