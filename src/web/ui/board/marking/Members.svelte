<!-- Each member's total, adjustment and commits. A commit belongs to whoever pushed it first, since anyone can type an author's name. -->
<script lang="ts">
    import { getAbortSignal } from "svelte";
    import type { Board } from "../../../../classroom/api/feed";
    import { LIMITS } from "../../../../classroom/api/limits";
    import type { MarkingRow, Submitted } from "../../../../classroom/api/projects";
    import { staffRemote } from "../../../../shared/domain/class-git";
    import { textWithAdviceOf } from "../../../../shared/errors";
    import type { Translatable } from "../../../../shared/i18n/message";
    import { english } from "../../../../shared/i18n/translate";
    import { dateWords } from "../../class/words";
    import { pointsWords } from "../../common/score-words";
    import Problem from "../../forms/Problem.svelte";
    import { getBoardView } from "../board-view.svelte";
    import type { Draft } from "./draft";
    import type { MarkingView } from "./marking-view.svelte";
    import Pushes from "./Pushes.svelte";
    import { saveAdjustment } from "./save-draft";

    let { board, marking, row }: { board: Board; marking: MarkingView; row: MarkingRow } = $props();
    const view = getBoardView();
    const { students } = $derived(row);
    const lesson = $derived(marking.lesson.id);
    let pushes = $state.raw<Submitted["pushes"]>([]);
    let problem = $state.raw<Translatable>();
    const others = $derived(pushes.filter(({ student }) => student === null || !students.includes(student)));
    const remote = $derived(
        staffRemote(new URL(".", location.href).href, board.settings.about.id, students[0]!, lesson),
    );

    // each push and each change of the terms brings a new row
    $effect(() => {
        const signal = getAbortSignal();
        view.client.call("board/submitted", { student: students[0]!, lesson }, signal).then(
            submitted => ([pushes, problem] = [submitted.pushes, undefined]),
            (thrown: unknown) => signal.aborted || (problem = textWithAdviceOf(thrown)),
        );
    });

    function type(student: number, fields: Draft["adjustments"][number]): void {
        marking.draft.adjustments[student] = { ...marking.draft.adjustments[student], ...fields };
    }

    function adjust(event: SubmitEvent, student: number): void {
        event.preventDefault();
        if (marking.draft.adjustments[student]) void marking.savePart(saving => saveAdjustment(saving, student));
    }
</script>

{#snippet commitList(listed: Submitted["pushes"])}
    {@const commits = listed.flatMap(({ at, commits: own }) => own.map(commit => ({ ...commit, at })))}
    <details>
        <summary
            >{english("{count} {count, plural, one {commit} other {commits}}", { count: commits.length })} pushed</summary
        >
        <ul>
            {#each commits as { commit, subject, author, at }, index (index)}
                <li>
                    <code>{commit.slice(0, 7)}</code> <bdi>{subject}</bdi>
                    <span class="form-note">by <bdi>{author}</bdi>, pushed {dateWords(at)}</span>
                </li>
            {/each}
        </ul>
    </details>
{/snippet}

<div class="form">
    {#each students as student (student)}
        {@const stored = row.adjustments.find(one => one.student === student)}
        {@const typed = marking.draft.adjustments[student]}
        {@const result = board.results.find(one => one.student === student && one.lesson === lesson)}
        {@const name = view.students.get(student)?.name}
        <section class="form" aria-label={name}>
            <h3>
                <bdi>{name}</bdi>{result
                    ? `: ${pointsWords(result.earned, result.possible)}${result.held ? " so far" : ""}`
                    : ""}
            </h3>
            {@render commitList(pushes.filter(push => push.student === student))}
            {#if view.isInstructor}
                <form class="form-row" onsubmit={event => adjust(event, student)}>
                    <input
                        class="form-input points"
                        aria-label="Points to add or deduct"
                        placeholder="± points"
                        bind:value={
                            () => typed?.points ?? String(stored?.points ?? ""), points => type(student, { points })
                        }
                    />
                    <input
                        class="form-input reason"
                        aria-label="Reason, for the student"
                        placeholder="Reason, for the student"
                        maxlength={LIMITS.note}
                        bind:value={() => typed?.note ?? stored?.note ?? "", note => type(student, { note })}
                    />
                    <button class="button">Adjust</button>
                </form>
            {/if}
        </section>
    {/each}
    {#if others.length > 0}<section>
            <h3>Others</h3>
            {@render commitList(others)}
        </section>{/if}
    <Pushes {marking} {row} {pushes} />
    <Problem text={problem} />
    <p class="form-note typed">
        To clone it, give the secret in your board's link as the password: <code>{remote}</code>
    </p>
</div>

<style>
    section {
        gap: 6px;
    }
    h3 {
        font-size: var(--text-m);
    }
    ul {
        padding-left: 1.3em;
        overflow-wrap: anywhere;
    }
    .points {
        width: 7.5em;
    }
    .reason {
        flex: 1 1 10em;
        width: auto;
    }
</style>
