<!-- Students who have claimed a team member's name, and reach none of its work yet. -->
<script lang="ts">
    import type { Board } from "../../../../classroom/api/feed";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import ConfirmButton from "../ConfirmButton.svelte";
    import { teamLabel } from "../people/proposal-words";
    import SideSection from "./SideSection.svelte";

    let { board }: { board: Board } = $props();
    const UNDECIDED = "The roster's groups would make or change teams.";
    const view = getBoardView();
    const submission = new Submission();
    const waiting = $derived(board.students.filter(({ unconfirmed }) => unconfirmed));
    const undecided = $derived(view.isInstructor && board.settings.undecidedTeams !== undefined);
    let isUsed = $state(false);

    function confirm(students: number[]): Promise<void> {
        isUsed = true;
        return submission.run(() => view.client.call("board/confirm-students", { students }));
    }
</script>

{#if view.hasTeamsToConfirm || (isUsed && !view.projector)}
    <SideSection
        title="Teams to confirm"
        items={waiting}
        key={({ id }) => id}
        count={waiting.length}
        empty={undecided ? UNDECIDED : "No member waits to be confirmed."}
    >
        {#snippet item({ id, name, team = "", section })}
            <p><b><bdi>{name}</bdi></b> in <bdi>{teamLabel({ name: team, section })}</bdi></p>
            <div><button class="button" aria-label="Confirm {name}" onclick={() => confirm([id])}>Confirm</button></div>
        {/snippet}
        <div class="form">
            {#if waiting.length > 0}
                <p class="form-note">
                    Anyone with the join code could have claimed these names. They reach their team's work once you or a
                    teammate confirm that it is them.
                </p>
            {/if}
            {#if waiting.length > 1}
                <ConfirmButton
                    label="Confirm all {waiting.length}"
                    warning="Has any student found their name taken? Reset that code first."
                    confirm="Confirm all"
                    onconfirm={() => confirm(waiting.map(({ id }) => id))}
                />
            {/if}
            {#if undecided}
                {#if waiting.length > 0}<p class="form-note">{UNDECIDED}</p>{/if}
                <div>
                    <button class="button" onclick={() => (view.dialog = { kind: "people" })}>Review the teams</button>
                </div>
            {/if}
            <Problem text={submission.problem} />
        </div>
    </SideSection>
{/if}

<style>
    .form {
        gap: 6px;
    }
</style>
