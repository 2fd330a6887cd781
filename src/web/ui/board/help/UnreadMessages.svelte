<script lang="ts">
    import { english } from "../../../../shared/i18n/translate";
    import type { Board } from "../../../../classroom/api/feed";
    import SideSection from "../side/SideSection.svelte";
    import StudentLink from "../side/StudentLink.svelte";
    import ReplyButton from "./ReplyButton.svelte";

    let { board }: { board: Board } = $props();
    const waiting = $derived(
        board.students
            .flatMap(({ id, messages }) => (messages?.unread ? { student: id, ...messages } : []))
            .sort((one, other) => one.latest - other.latest),
    );
</script>

{#if waiting.length > 0}
    <SideSection title="Unread messages" items={waiting} key={one => one.student} count={waiting.length} empty="">
        {#snippet item({ student, unread })}
            <p>
                <StudentLink {student} lesson={null} step={null} /> · {english(
                    "{count} {count, plural, one {message} other {messages}}",
                    { count: unread },
                )}
            </p>
            <div><ReplyButton {student} /></div>
        {/snippet}
    </SideSection>
{/if}
<p class="visually-hidden" role="status">
    {waiting.length > 0
        ? `Unread messages from ${english("{count} {count, plural, one {student} other {students}}", { count: waiting.length })}`
        : ""}
</p>
