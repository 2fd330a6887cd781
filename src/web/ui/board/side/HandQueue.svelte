<script lang="ts">
    import { english } from "../../../../shared/i18n/translate";
    import type { Board } from "../../../../classroom/api/feed";
    import { getBoardView } from "../board-view.svelte";
    import HandActions from "../help/HandActions.svelte";
    import ReplyButton from "../help/ReplyButton.svelte";
    import { minutes, placeWords } from "../model/words";
    import SideSection from "./SideSection.svelte";
    import StudentLink from "./StudentLink.svelte";

    let { board }: { board: Board } = $props();
    const view = getBoardView();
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
    {#snippet item(hand, index)}
        {@const { student, name, lesson, step, message, at } = hand}
        <p>{index + 1}. <StudentLink {student} {lesson} {step} /></p>
        <p class="form-note">{placeWords(board, lesson, step)} · {minutes(view.now - at)}</p>
        {#if message}<p class="typed">{message}</p>{/if}
        <HandActions {student} {name} {hand}><ReplyButton {student} /></HandActions>
    {/snippet}
</SideSection>
<p class="visually-hidden" role="status">
    {english("{count} {count, plural, one {raised hand} other {raised hands}}", { count: queue.length })}
</p>
