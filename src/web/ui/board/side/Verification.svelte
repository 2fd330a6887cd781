<script lang="ts">
    import { english } from "../../../../shared/i18n/translate";
    import type { Board } from "../../../../classroom/api/feed";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import ConfirmButton from "../ConfirmButton.svelte";
    import { hasUnverified, isQueued, replays } from "../model/unverified";
    import { placeWords, unverifiedWords, verdictWords } from "../model/words";
    import SideSection from "./SideSection.svelte";
    import StudentLink from "./StudentLink.svelte";

    let { board }: { board: Board } = $props();
    const view = getBoardView();
    const submission = new Submission();
    const { queue, minutes, problem } = $derived(
        board.settings.verifying ?? { queue: [], minutes: null, problem: null },
    );
    const toReview = $derived(
        board.results.flatMap(result => {
            const { student, lesson, steps } = result;
            // a project's failing test needs no decision
            if (board.lessons.some(({ id, project }) => project && id === lesson))
                return !isQueued(board, result) && Object.values(steps).some(one => one.unmarked && one.verdict)
                    ? { student, lesson, words: "needs review, under Marking" }
                    : [];
            if (hasUnverified(result, "held") && !isQueued(board, result))
                return { student, lesson, words: unverifiedWords.held };
            const step = Object.values(steps).find(
                one =>
                    one.verdict && one.verdict.status !== "verified" && !one.override && one.unverified !== "accepted",
            );
            return step?.verdict ? { student, lesson, words: verdictWords[step.verdict.status] } : [];
        }),
    );
    const items = $derived([
        ...toReview,
        ...queue.map(one => ({ ...one, words: one.running ? "running" : "waiting" })),
    ]);
    const again = (lesson: string, student?: number) =>
        submission.run(() => view.client.call("board/verify-again", { lesson, student }));
    const acceptAll = (lesson: string) =>
        submission.run(() => view.client.call("board/accept-unverified", { lesson, accepted: true }));
    const heldLessons = $derived(
        board.lessons.filter(({ id }) => toReview.some(one => one.lesson === id && one.words === unverifiedWords.held)),
    );
</script>

<SideSection
    title="Verification"
    {items}
    key={one => `${one.student} ${one.lesson} ${one.words}`}
    count={items.length}
    empty="Nothing is waiting."
>
    {#snippet item(one)}
        {@const { student, lesson, words } = one}
        <p><StudentLink {student} {lesson} step={null} /></p>
        <p class="form-note">{placeWords(board, lesson, null)} · {words}</p>
        {#if view.isInstructor && !("running" in one) && replays(board)}
            <div><button class="button" onclick={() => again(lesson, student)}>Verify again</button></div>
        {/if}
    {/snippet}
    {#if queue.length > 0}
        <p class="form-note">
            {queue.length} in the queue · {minutes === null
                ? "no estimate until the first is done"
                : `about ${english("{count} {count, plural, one {minute} other {minutes}}", { count: minutes })}`}
        </p>
    {/if}
    {#if !replays(board)}
        <p class="form-note">This server replays nothing. Accept these marks, or override their steps.</p>
    {/if}
    {#each view.isInstructor ? heldLessons : [] as { id, title } (id)}
        <p class="form-note">Held in <bdi>{title}</bdi>:</p>
        <ConfirmButton
            label="Accept all as reported"
            warning="Every held pass in this challenge then counts without a replay, even if it is forged."
            confirm="Accept them"
            onconfirm={() => acceptAll(id)}
        />
    {/each}
    {#if view.isInstructor && view.lesson?.challenge && replays(board)}
        {@const { id } = view.lesson}
        <ConfirmButton
            label="Verify everyone again"
            warning="Do this after you have corrected this challenge's checks. Marks may change, and unverified ones are held."
            confirm="Queue them"
            onconfirm={() => again(id)}
        />
    {/if}
    <Problem
        text={submission.problem ??
            (problem ? `A replay could not run, and will be tried again. ${problem}` : undefined)}
    />
</SideSection>
