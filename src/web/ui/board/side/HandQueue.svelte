<script lang="ts">
    import type { Board } from "../../../../classroom/api/feed";
    import { plural } from "../../common/format";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import { minutes, placeWords } from "../model/words";
    import SideSection from "./SideSection.svelte";
    import StudentLink from "./StudentLink.svelte";

    let { board }: { board: Board } = $props();
    const view = getBoardView();
    const lowering = new Submission();
    const queue = $derived(
        board.students
            .flatMap(({ id, name, hand }) => (hand ? [{ ...hand, student: id, name }] : []))
            .sort((one, other) => one.at - other.at || one.student - other.student),
    );
</script>

<SideSection
    title="Raised hands"
    items={queue}
    key={hand => hand.student}
    count={queue.length}
    empty="No hand is raised."
>
    {#snippet item({ student, name, lesson, step, message, at }, index)}
        <div class="head">
            <span>{index + 1}. <StudentLink {student} {lesson} {step} /></span>
            <button
                class="button"
                aria-label="Lower the hand of {name}"
                onclick={() => lowering.run(() => view.client.call("board/lower-hand", { student }))}>Lower</button
            >
        </div>
        <p class="form-note">{placeWords(board, lesson, step)} · {minutes(view.now - at)}</p>
        {#if message}<p class="typed">{message}</p>{/if}
    {/snippet}
    <Problem text={lowering.problem} />
</SideSection>
<p class="visually-hidden" role="status">{plural(queue.length, "raised hand")}</p>

<style>
    .head {
        display: flex;
        align-items: center;
        justify-content: space-between;
        gap: 8px;
    }
</style>
