<script lang="ts">
    import { LIMITS } from "../../../../classroom/api/limits";
    import type { MarkingRow } from "../../../../classroom/api/projects";
    import { dateWords } from "../../class/words";
    import { pointsWords } from "../../common/score-words";
    import type { MarkingView } from "./marking-view.svelte";

    let { marking, regrade }: { marking: MarkingView; regrade: NonNullable<MarkingRow["regrade"]> } = $props();
    const { draft, item } = $derived(marking);
    const sent = $derived(regrade.answer ?? "");

    function send(event: SubmitEvent): void {
        event.preventDefault();
        void marking.sendAnswer();
    }
</script>

<form class="form" aria-label="Regrade request" onsubmit={send}>
    <p><b>Regrade request</b> of {dateWords(regrade.at)}, at {pointsWords(regrade.points, item.points)}</p>
    <p class="typed">{regrade.request}</p>
    <label class="form-field"
        >Answer
        <textarea
            class="form-input"
            rows="2"
            maxlength={LIMITS.note}
            bind:value={() => draft.answer ?? sent, text => (draft.answer = text === sent ? undefined : text)}
        ></textarea>
    </label>
    <p class="form-note" role="status">
        {regrade.answer === null ? "To change the points, use the fields below first." : "The answer has been sent."}
    </p>
    <div><button class="button">{regrade.answer === null ? "Send the answer" : "Replace the answer"}</button></div>
</form>

<style>
    .form {
        gap: 6px;
        padding: 10px 12px;
        border-radius: var(--radius);
        background: var(--accent-soft);
    }
</style>
