<!-- The flags on a student's work in one lesson, and the instructor's decision on them. -->
<script lang="ts">
    import { english } from "../../../../shared/i18n/translate";
    import type { Board } from "../../../../classroom/api/feed";
    import { LIMITS } from "../../../../classroom/api/limits";
    import type { BoardLesson, Result } from "../../../../classroom/api/model";
    import { flagSentence, stepsToDecide, type Decision } from "../../../../classroom/hand-in/copy-flags";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import { flaggedSteps, isHeldAsCopy, isUndecided, withNames } from "../model/copies";

    let { board, lesson, result }: { board: Board; lesson: BoardLesson; result: Result } = $props();
    const view = getBoardView();
    const submission = new Submission();
    let note = $state("");
    let isForAll = $state(false);
    const flags = $derived(withNames(result.flags, view.students));
    const states = $derived(flaggedSteps(result).map(id => result.steps[id]?.copy));
    const others = $derived(
        board.results.filter(one => one.student === result.student && one.lesson !== lesson.id && isUndecided(one)),
    );
    const outcome = $derived.by(() => {
        if (isHeldAsCopy(result))
            return "This mark is held: it is not exported or sent to the LMS until an instructor decides.";
        if (states.includes("refused")) return "Refused: these steps earn no points, unless they are overridden.";
        if (states.includes("other-variant")) return "Only an override gives points for another variant.";
        return states.includes("accepted") ? "Accepted as the student's own work." : "This does not hold the mark.";
    });
    const titlesOf = (steps: readonly string[]): string =>
        lesson.steps.flatMap(({ id, title }) => (steps.includes(id) ? `"${title}"` : [])).join(", ");

    const decide = (decision: Decision | null) =>
        submission.run(async () => {
            for (const one of [result, ...(isForAll && decision ? others : [])]) {
                const steps = decision && one.flags ? stepsToDecide(one.flags) : flaggedSteps(one);
                const work = { student: one.student, lesson: one.lesson, steps };
                await view.client.call("board/decide-copy", { ...work, decision, note });
            }
            [note, isForAll] = ["", false];
        });
</script>

<section class="form" class:held={isHeldAsCopy(result)} aria-label="Possible copy">
    {#each flags as { kind, others: names, steps }, index (index)}
        <p>{flagSentence(kind, names, titlesOf(steps))}</p>
    {/each}
    <p role="status"><b>{outcome}</b></p>
    {#if view.isInstructor && (states.includes("refused") || flags.some(({ kind }) => kind !== "variant"))}
        <label class="form-field">
            Note for the history (optional; assistants see it, but the student does not)
            <input class="form-input" maxlength={LIMITS.note} bind:value={note} />
        </label>
        {#if others.length > 0}
            <label class="form-choice"
                ><input type="checkbox" bind:checked={isForAll} />Apply the decision to this student's {english(
                    "{count} {count, plural, one {other flagged lesson} other {other flagged lessons}}",
                    { count: others.length },
                )}</label
            >
        {/if}
        <div class="form-row">
            <button class="button" onclick={() => decide("accepted")}>Accept as own work</button>
            <button class="button" onclick={() => decide("refused")}>Refuse as a copy</button>
            {#if states.some(state => state !== undefined && state !== "held")}
                <button class="button" onclick={() => decide(null)}>Withdraw the decision</button>
            {/if}
        </div>
        <Problem text={submission.problem} />
    {/if}
</section>

<style>
    section {
        gap: 8px;
        padding: 10px 12px;
        border: 1px solid var(--line);
        border-radius: var(--radius);
        overflow-wrap: anywhere;
    }
    .held {
        background: var(--warn-soft);
    }
    .form-field {
        max-width: 520px;
    }
</style>
