<!-- The teams that the roster's groups would make or change, for an instructor to confirm. -->
<script lang="ts">
    import { untrack } from "svelte";
    import type { ResponseOf } from "../../../../classroom/api/routes";
    import type { GroupChoice } from "../../../../classroom/api/teams";
    import { DrydockError } from "../../../../shared/errors";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import { choiceOf, choiceValue, outcomeWords, teamLabel, warningsOf } from "./proposal-words";

    /** `undecided`: how many students the board's feed reports as waiting. */
    let { undecided }: { undecided: number } = $props();
    const view = getBoardView();
    const submission = new Submission();
    /** With the choices that it was made for, so that only what is shown can be confirmed. */
    let shown = $state.raw<ResponseOf<"board/roster-teams"> & { choices: Record<string, GroupChoice> }>();
    let isConfirmed = $state(false);
    let heading = $state<HTMLElement>();

    async function propose(choices: Record<string, GroupChoice>): Promise<void> {
        shown = { ...(await view.client.call("board/roster-teams", { choices })), choices };
        view.teamChoices = choices;
    }

    async function load(): Promise<void> {
        try {
            await propose(view.teamChoices);
        } catch (thrown) {
            // a new roster may lack the group that another was merged into
            if (!(thrown instanceof DrydockError) || thrown.code !== "class.bad-request") throw thrown;
            await propose({});
        }
    }

    $effect(() => {
        if (undecided > 0) untrack(() => void submission.run(load));
    });

    async function choose(key: string, select: HTMLSelectElement): Promise<void> {
        const choices = { ...shown!.choices, [key]: choiceOf(select.value) };
        await submission.run(() => propose(choices));
        // a choice that was refused must not stay on the screen
        const group = shown!.groups.find(one => one.key === key);
        if (group) select.value = choiceValue(group.choice);
    }

    async function confirm(): Promise<void> {
        const { revision, choices } = shown!;
        try {
            await view.client.call("board/confirm-teams", { revision, choices });
            view.teamChoices = {};
            isConfirmed = true;
            heading?.focus();
        } finally {
            await load();
        }
    }
</script>

{#if undecided > 0 || isConfirmed}
    <section class="form" aria-labelledby="roster-teams">
        <h3 id="roster-teams" tabindex="-1" bind:this={heading}>Teams from the roster</h3>
        {#if undecided > 0 && shown?.groups.length}
            <p class="form-note">
                Nothing changes until you confirm. Students who have no team yet cannot hand in until then. Projects
                that are past their due date or released keep their teams.
            </p>
            <ul class="plain-list">
                {#each shown.groups as group (group.key)}
                    <li>
                        <label>
                            <b><bdi>{teamLabel(group)}</bdi></b>
                            <select
                                class="form-input"
                                value={choiceValue(group.choice)}
                                onchange={({ currentTarget }) => choose(group.key, currentTarget)}
                            >
                                <option value="team">Make it a team</option>
                                {#each group.similar as other (other.key)}
                                    <option value={other.key}>Merge into {teamLabel(other)}</option>
                                {/each}
                                <option value="none">No team</option>
                                <option value="skip">Leave as it is</option>
                            </select>
                        </label>
                        <p>
                            {group.members
                                .map(({ name, from, isMoved }) => (isMoved && from ? `${name} (from ${from})` : name))
                                .join(", ")}
                        </p>
                        <p class="form-note">{outcomeWords(group)}</p>
                        {#each warningsOf(group) as warning, at (at)}<p class="warning">{warning}</p>{/each}
                    </li>
                {/each}
            </ul>
            <div><button class="button primary" onclick={() => submission.run(confirm)}>Confirm the teams</button></div>
        {/if}
        <p role="status">{isConfirmed ? "The teams are confirmed." : ""}</p>
        <Problem text={submission.problem} />
    </section>
{/if}

<style>
    section {
        gap: 8px;
        border-bottom: 1px solid var(--line);
        overflow-wrap: anywhere;
    }
    h3 {
        font-size: var(--text-prose);
    }
    li {
        display: grid;
        gap: 3px;
        padding: 8px 0;
        border-top: 1px solid var(--line);
    }
    label {
        display: grid;
        grid-template-columns: minmax(0, 1fr) minmax(0, 12em);
        align-items: center;
        gap: 8px;
    }
    .warning {
        padding: 3px 8px;
        border-radius: var(--radius);
        background: var(--warn-soft);
        font-size: var(--text-s);
    }
</style>
