<script lang="ts">
    import { dateWords } from "../../class/words";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import Address from "./Address.svelte";

    const view = getBoardView();
    const submission = new Submission();
    let typed = $state("");
    let invitation = $state.raw<{ url: string; expires: number }>();

    async function invite(): Promise<void> {
        invitation = undefined;
        invitation = await view.client.call("board/lms/invite", { origins: typed.match(/[^\s,]+/g) ?? [] });
    }
</script>

<form class="form" onsubmit={submission.submit(invite)}>
    <label class="form-field">
        Address of the LMS
        <input class="form-input" required placeholder="https://lms.example.edu" bind:value={typed} />
        <span class="form-note">If it has several, separate them with spaces. This server calls no others.</span>
    </label>
    <div><button class="button primary">Create a registration URL</button></div>
    <Problem text={submission.problem} />
    {#if invitation}
        <Address label="Registration URL" url={invitation.url} />
        <p class="form-note" role="status">
            Give it to the LMS's administrator for dynamic registration. It works once, until {dateWords(
                invitation.expires,
            )}.
        </p>
    {/if}
</form>
