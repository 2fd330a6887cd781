<script lang="ts">
    import { english } from "../../../../shared/i18n/translate";
    import { EXAM_LIMITS, phaseOf, type Attempt, type BoardExam } from "../../../../classroom/api/exams/model";
    import type { Board } from "../../../../classroom/api/feed";
    import { dateWords } from "../../class/words";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import ConfirmButton from "../ConfirmButton.svelte";
    import { hasUnverified, releaseNotes } from "../model/unverified";

    let { board, exam, onchange }: { board: Board; exam: BoardExam; onchange: () => Promise<void> } = $props();
    const view = getBoardView();
    const submission = new Submission();
    const rows = $derived(
        board.students
            .map(({ id, name }) => ({
                name,
                ...(exam.students.find(one => one.student === id) ?? { student: id, extraMinutes: 0, attempt: null }),
            }))
            .sort((one, other) => one.name.localeCompare(other.name)),
    );
    const isRunning = (attempt: Attempt | null): boolean => phaseOf({ ...exam, attempt }, view.now) === "running";
    const started = $derived(rows.filter(({ attempt }) => attempt).length);
    const running = $derived(rows.filter(({ attempt }) => isRunning(attempt)).length);
    const isMissing = $derived(exam.lessons.some(id => !board.lessons.some(lesson => lesson.id === id)));
    const notes = $derived(releaseNotes(board, exam.lessons));
    const results = $derived(board.results.filter(({ lesson }) => exam.lessons.includes(lesson)));
    const releaseWarning = $derived(
        [
            "Students see their points and your notes, a linked LMS gets the marks, and nobody else can start.",
            ...notes,
            ...(results.some(({ held }) => held) ? ["Held marks follow once they are settled."] : []),
        ].join(" "),
    );
    let student = $state<number>();
    let minutes = $state(15);

    function status(attempt: Attempt | null): string {
        if (!attempt) return "not started";
        if (attempt.finishedAt !== null) return `finished ${dateWords(attempt.finishedAt)}`;
        return `${isRunning(attempt) ? "working until" : "time ended"} ${dateWords(attempt.deadline)}`;
    }

    const setExtra = (): Promise<void> =>
        view.client.call("board/extra-time", { exam: exam.id, student: student!, minutes }).then(onchange);
    const reopen = (student: number): Promise<void> =>
        view.client.call("board/reopen-exam", { exam: exam.id, student }).then(onchange);
    const toggleRelease = (): Promise<void> =>
        view.client.call("board/release-exam", { exam: exam.id, released: !exam.released }).then(onchange);
    async function acceptAll(): Promise<void> {
        for (const lesson of exam.lessons)
            await view.client.call("board/accept-unverified", { lesson, accepted: true });
    }
    const remove = (): Promise<void> => view.client.call("board/delete-exam", { exam: exam.id }).then(onchange);
</script>

<p>
    {english("{count} {count, plural, one {challenge} other {challenges}}", { count: exam.lessons.length })} in {english(
        "{count} {count, plural, one {minute} other {minutes}}",
        { count: exam.minutes },
    )}, between {dateWords(exam.opens)} and
    {dateWords(exam.closes)}. Results are <b>{exam.released ? "released" : "withheld"}</b>.
</p>
{#if isMissing && view.connection.kind === "live"}
    <Problem
        text="The server lacks a challenge of this exam, so nobody can take it. Restart it with the exam's course."
    />
{/if}
{#if notes.length > 0}<p class="form-note">{notes.join(" ")}</p>{/if}
{#if view.isInstructor}
    <div class="form-row actions">
        <ConfirmButton
            label={exam.released ? "Withhold results" : "Release results"}
            warning={exam.released
                ? "Students no longer see their results. Marks that an LMS has received stay there."
                : releaseWarning}
            confirm={exam.released ? "Withhold" : "Release"}
            onconfirm={() => submission.run(toggleRelease)}
        />
        {#if results.some(result => hasUnverified(result, "held"))}
            <ConfirmButton
                label="Accept unverified marks"
                warning="These steps then count as students' browsers report them, which a student can forge. They are no longer replayed."
                confirm="Accept all"
                onconfirm={() => submission.run(acceptAll)}
            />
        {/if}
        {#if started === 0}
            <ConfirmButton
                label="Delete the exam"
                warning="Its times and extra time are deleted. Its challenges stay hidden."
                confirm="Delete"
                onconfirm={() => submission.run(remove)}
            />
        {/if}
    </div>
    {#if !view.projector && !exam.released && rows.length > 0}
        <form class="form-row" onsubmit={submission.submit(setExtra)}>
            <label class="form-field who">
                Extra time for
                <select class="form-input" required bind:value={student}>
                    {#each rows as row (row.student)}<option value={row.student}>{row.name}</option>{/each}
                </select>
            </label>
            <label class="form-field">
                Extra minutes
                <input
                    class="form-input"
                    type="number"
                    required
                    min="0"
                    max={EXAM_LIMITS.minutes}
                    bind:value={minutes}
                />
            </label>
            <button class="button">Set</button>
        </form>
    {/if}
{/if}
<Problem text={submission.problem} />
<h3>{rows.length - started} not started · {running} working · {started - running} done</h3>
<!-- extra time can reveal a disability -->
{#if !view.projector && rows.length > 0}
    <ul aria-label="Students in this exam">
        {#each rows as { student, name, attempt, extraMinutes } (student)}
            <li class="form-row">
                <bdi class="who">{name}</bdi>
                <span class="form-note">{extraMinutes > 0 ? `+${extraMinutes} min · ` : ""}{status(attempt)}</span>
                {#if view.isInstructor && attempt?.finishedAt && isRunning({ ...attempt, finishedAt: null })}
                    <button
                        class="button"
                        aria-label="Reopen: {name}"
                        onclick={() => submission.run(() => reopen(student))}>Reopen</button
                    >
                {/if}
            </li>
        {/each}
    </ul>
{/if}

<style>
    .actions {
        align-items: start;
    }
    form.form-row {
        align-items: end;
    }
    .who {
        flex: 1 1 9em;
        min-width: 0;
        overflow-wrap: anywhere;
    }
    h3 {
        font-size: var(--text-m);
    }
    ul {
        padding: 0;
    }
    li {
        padding: 6px 0;
        border-top: 1px solid var(--line);
    }
</style>
