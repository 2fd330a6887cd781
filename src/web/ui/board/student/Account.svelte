<script lang="ts">
    import { untrack } from "svelte";
    import { LIMITS } from "../../../../classroom/api/limits";
    import type { BoardStudent } from "../../../../classroom/api/model";
    import BigCode from "../../class/BigCode.svelte";
    import { dateWords } from "../../class/words";
    import { saveBlob } from "../../common/save-file";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import ConfirmButton from "../ConfirmButton.svelte";

    let { student: shown, onclose }: { student: BoardStudent; onclose: () => void } = $props();
    const view = getBoardView();
    const { client } = view;
    const student = untrack(() => shown.id);
    const submission = new Submission();
    let name = $state(view.storedName(student));
    let code = $state<string>();

    async function resetCode(): Promise<void> {
        code = (await client.call("board/reset-code", { student })).personalCode;
    }

    async function download(): Promise<void> {
        const file = await client.download("board/hand-ins", { student });
        saveBlob(file.name, file.content);
    }

    async function remove(): Promise<void> {
        await client.call("board/delete-student", { student });
        onclose();
    }
</script>

<div class="form account">
    <p class="form-note">Joined {dateWords(shown.joinedAt)}. Student number in class: {student}.</p>
    <Problem text={submission.problem} />
    <form class="form-row" onsubmit={submission.submit(() => client.call("board/rename", { student, name }))}>
        <input class="form-input" aria-label="Name" required maxlength={LIMITS.name} bind:value={name} />
        <button class="button">Rename</button>
    </form>
    <div class="form-row">
        <button class="button" onclick={() => submission.run(download)}>Download this student's hand-in</button>
        <span class="form-note">It includes their practice history.</span>
    </div>
    <ConfirmButton
        label="Reset the personal code"
        warning="The old code stops working, and the student is signed out on every computer. Their work stays."
        confirm="Reset it"
        onconfirm={() => submission.run(resetCode)}
    />
    {#if code}
        <BigCode {code} label="New personal code" />
        <p>Give this code to the student now. It cannot be shown again.</p>
    {/if}
    <ConfirmButton
        label="Delete this student"
        warning="Their results, files, transcripts, reports and practice history are erased from the class server. Earlier backups still have them. This cannot be undone."
        confirm="Delete for good"
        onconfirm={() => submission.run(remove)}
    />
</div>

<style>
    .account {
        max-width: 520px;
    }
</style>
