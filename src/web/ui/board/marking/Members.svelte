<!-- Each member's total, adjustment and commits. A commit belongs to whoever pushed it first, since anyone can type an author's name. -->
<script lang="ts">
    import { untrack } from "svelte";
    import type { Board } from "../../../../classroom/api/feed";
    import { LIMITS } from "../../../../classroom/api/limits";
    import type { MarkingRow, Submitted } from "../../../../classroom/api/projects";
    import { staffRemote } from "../../../../shared/domain/class-git";
    import { english } from "../../../../shared/i18n/translate";
    import { dateWords } from "../../class/words";
    import { pointsWords } from "../../common/score-words";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";

    let {
        board,
        lesson,
        students,
        submitted,
        adjustments,
    }: {
        board: Board;
        lesson: string;
        students: number[];
        submitted: Submitted;
        adjustments: MarkingRow["adjustments"];
    } = $props();
    const view = getBoardView();
    const saving = new Submission();
    const drafts = $state(
        untrack(() =>
            students.map(student => ({
                points: null as number | null,
                note: "",
                ...adjustments.find(one => one.student === student),
                student,
            })),
        ),
    );
    const others = $derived(submitted.pushes.filter(({ student }) => student === null || !students.includes(student)));
    const remote = $derived(
        staffRemote(new URL(".", location.href).href, board.settings.about.id, students[0]!, lesson),
    );

    async function adjust({ student, points, note }: (typeof drafts)[number]): Promise<void> {
        await view.client.call("board/adjust-member", {
            student,
            lesson,
            adjustment: points ? { points, note } : null,
        });
    }
</script>

{#snippet commitList(pushes: Submitted["pushes"])}
    {@const commits = pushes.flatMap(({ at, commits: own }) => own.map(commit => ({ ...commit, at })))}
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
    {#each drafts as draft (draft.student)}
        {@const result = board.results.find(one => one.student === draft.student && one.lesson === lesson)}
        {@const name = view.students.get(draft.student)?.name}
        <section class="form" aria-label={name}>
            <h3>
                <bdi>{name}</bdi>{result
                    ? `: ${pointsWords(result.earned, result.possible)}${result.held ? " so far" : ""}`
                    : ""}
            </h3>
            {@render commitList(submitted.pushes.filter(({ student }) => student === draft.student))}
            {#if view.isInstructor}
                <form class="form-row" onsubmit={saving.submit(() => adjust(draft))}>
                    <input
                        class="form-input points"
                        type="number"
                        step="0.01"
                        aria-label="Points to add or deduct"
                        placeholder="± points"
                        bind:value={draft.points}
                    />
                    <input
                        class="form-input reason"
                        aria-label="Reason, for the student"
                        placeholder="Reason, for the student"
                        required={!!draft.points}
                        maxlength={LIMITS.note}
                        bind:value={draft.note}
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
    <Problem text={saving.problem} />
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
