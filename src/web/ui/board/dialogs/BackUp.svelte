<script lang="ts">
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";

    const { client } = getBoardView();
    const submission = new Submission();
    let folder = $state<string>();

    async function backUp(): Promise<void> {
        folder = undefined;
        ({ folder } = await client.call("board/backup", {}));
    }
</script>

<div class="form-row">
    <button class="button" onclick={() => submission.run(backUp)}>Back up the server now</button>
    <p class="typed" aria-live="polite">
        {#if submission.busy}Backing up…{:else if folder}Saved on the server in {folder}{/if}
    </p>
    <Problem text={submission.problem} />
</div>

<style>
    div {
        margin-top: 14px;
        padding-top: 14px;
        border-top: 1px solid var(--line);
    }
</style>
