<script lang="ts">
    import { untrack } from "svelte";
    import { LIMITS } from "../../../../classroom/api/limits";
    import type { BoardLesson, Override } from "../../../../classroom/api/model";
    import type { RequestOf } from "../../../../classroom/api/routes";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { warnIfUnsent } from "../../forms/warn-if-unsent";
    import { getBoardView } from "../board-view.svelte";

    interface Props {
        student: number;
        lesson: string;
        step: BoardLesson["steps"][number];
        before: Override | undefined;
        ondone: () => unknown;
    }
    let { student, lesson, step, before, ondone }: Props = $props();
    const { client } = getBoardView();
    const submission = new Submission();
    const name = $props.id();
    const draft = $state(
        untrack(() => ({ passed: before?.passed ?? true, points: before?.points ?? null, note: before?.note ?? "" })),
    );

    async function save(override: RequestOf<"board/override">["override"]): Promise<void> {
        await client.call("board/override", { student, lesson, step: step.id, override });
        ondone();
    }
</script>

<form class="form" onsubmit={submission.submit(() => save({ ...draft }))}>
    <!-- points that were typed for the other outcome would outweigh this one -->
    <fieldset onchange={() => (draft.points = null)}>
        <legend>Count this step as</legend>
        <label class="form-choice"><input type="radio" {name} value={true} bind:group={draft.passed} />Passed</label>
        <label class="form-choice"
            ><input type="radio" {name} value={false} bind:group={draft.passed} />Not passed</label
        >
    </fieldset>
    {#if step.points > 0}
        <label class="form-field">
            Points (optional)
            <input class="form-input" type="number" min="0" max={step.points} step="0.01" bind:value={draft.points} />
            <span class="form-note">If empty: {draft.passed ? `${step.points}, less the cost of help` : "0"}.</span>
        </label>
    {/if}
    <label class="form-field">
        Note for the student
        <textarea
            class="form-input"
            rows="2"
            required
            maxlength={LIMITS.note}
            bind:value={draft.note}
            {@attach warnIfUnsent}></textarea>
    </label>
    <Problem text={submission.problem} />
    <div class="form-row">
        <button class="button primary">Save the override</button>
        {#if before}
            <button class="button" type="button" onclick={() => submission.run(() => save(null))}
                >Remove the override</button
            >
        {/if}
    </div>
</form>

<style>
    form {
        max-width: 520px;
        margin: 8px 0 4px;
    }
    [type="number"] {
        width: 8em;
    }
</style>
