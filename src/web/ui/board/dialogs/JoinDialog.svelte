<script lang="ts">
    import type { Board } from "../../../../classroom/api/feed";
    import Modal from "../../forms/Modal.svelte";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import ConfirmButton from "../ConfirmButton.svelte";
    import JoinInfo from "./JoinInfo.svelte";

    let { board, onclose }: { board: Board; onclose: () => void } = $props();
    const view = getBoardView();
    const submission = new Submission();
    const { settings, students } = $derived(board);
    const isOpen = $derived(settings.about.joining !== "closed");
    const absent = $derived(settings.roster.filter(({ entry }) => students.every(student => student.entry !== entry)));
    const change = (open: boolean, newCode: boolean) =>
        submission.run(() => view.client.call("board/joining", { open, newCode }));
</script>

<Modal title="Join {settings.about.title}" wide {onclose}>
    <div class="form">
        <JoinInfo {settings} />
        <p>{students.length}{settings.roster.length > 0 ? ` of ${settings.roster.length}` : ""} joined</p>
        {#if absent.length > 0 && !view.projector}
            <details>
                <summary>Who has not joined?</summary>
                <p class="typed">{absent.map(({ name }) => name).join("; ")}</p>
            </details>
        {/if}
        <Problem text={submission.problem} />
        {#if view.isInstructor}
            <div class="form-row">
                <button class="button" onclick={() => change(!isOpen, false)}
                    >{isOpen ? "Close" : "Open"} to new students</button
                >
                <ConfirmButton
                    label="Replace the join code"
                    warning="The old code and QR code stop working. Students who have joined are not affected."
                    confirm="Replace it"
                    onconfirm={() => change(isOpen, true)}
                />
            </div>
        {/if}
    </div>
</Modal>

<style>
    .form-row {
        align-items: flex-start;
    }
</style>
