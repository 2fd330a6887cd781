<script lang="ts">
    import { english } from "../../../../shared/i18n/translate";
    import type { Board } from "../../../../classroom/api/feed";
    import Sentence from "../../lesson/Sentence.svelte";
    import { getBoardView } from "../board-view.svelte";
    import { commonFailures, type FailureGroup } from "../model/failures";
    import { placeWords } from "../model/words";
    import SideSection from "./SideSection.svelte";
    import StudentLink from "./StudentLink.svelte";

    let { board }: { board: Board } = $props();
    const view = getBoardView();
    const groups = $derived(commonFailures(board, view.lesson?.id));
    /** Of a group's different messages. */
    const MESSAGES = 2;
    /** The group whose students are listed. */
    let opened = $state<string>();
</script>

<SideSection title="Common failures" items={groups} key={group => group.key} empty="No check has failed.">
    {#snippet item({ key, lesson, step, students, resolved, messages }: FailureGroup)}
        <p>
            <b>{english("{count} {count, plural, one {student} other {students}}", { count: students.length })}</b>
            {#if resolved > 0}<span class="form-note">· {resolved} got past it</span>{/if}
        </p>
        <p class="form-note">{placeWords(board, lesson, step)}</p>
        {#each messages.slice(0, MESSAGES) as { text, count } (text)}
            <p class="typed">{messages.length > 1 ? `${count}× ` : ""}<Sentence {text} /></p>
        {/each}
        {#if messages.length > MESSAGES}
            <p class="form-note">
                and {english("{count} {count, plural, one {similar message} other {similar messages}}", {
                    count: messages.length - MESSAGES,
                })}
            </p>
        {/if}
        {#if students.length > 0 && !view.projector}
            <div class="who">
                <button
                    class="button"
                    aria-expanded={opened === key}
                    onclick={() => (opened = opened === key ? undefined : key)}>Who?</button
                >
                {#if opened === key}
                    {#each students as student (student)}<StudentLink {student} {lesson} {step} />{/each}
                {/if}
            </div>
        {/if}
    {/snippet}
</SideSection>

<style>
    .who {
        display: flex;
        flex-wrap: wrap;
        gap: 2px 12px;
    }
</style>
