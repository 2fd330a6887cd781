<script lang="ts">
    import { untrack } from "svelte";
    import type { Board } from "../../../../classroom/api/feed";
    import type { ParsedRequest } from "../../../../classroom/api/routes";
    import { fromBase64 } from "../../../../shared/bytes/bytes";
    import { english } from "../../../../shared/i18n/translate";
    import { saveBlob } from "../../common/save-file";
    import Modal from "../../forms/Modal.svelte";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import LateSelect from "../LateSelect.svelte";
    import { activeLessons } from "../model/grid";
    import { replays } from "../model/unverified";
    import BackUp from "./BackUp.svelte";
    import RosterColumn from "./RosterColumn.svelte";

    let { board, onclose }: { board: Board; onclose: () => void } = $props();
    const view = getBoardView();
    const submission = new Submission();
    const active = $derived(activeLessons(board));
    let chosen = $state(
        untrack(() => {
            const assigned = board.settings.assignments.map(({ lesson }) => lesson);
            return active.map(({ id }) => id).filter(id => assigned.length === 0 || assigned.includes(id));
        }),
    );
    let late = $state<ParsedRequest<"board/gradebook">["late"]>("count");
    let column = $state("");
    let outOf = $state<number | null>(null);
    let saved = $state.raw<{ name: string; notes: string[] }>();
    const lessons = $derived(active.map(({ id }) => id).filter(id => chosen.includes(id)));

    async function gradebook(format: "csv" | "roster"): Promise<{ name: string; content: Blob; notes: string[] }> {
        const target = format === "roster" && { column: column || undefined, outOf: outOf ?? undefined };
        const file = await view.client.call("board/gradebook-file", { format, lessons, late, ...target });
        return { ...file, content: new Blob([fromBase64(file.content)], { type: "text/csv" }) };
    }

    function fillRoster(event: SubmitEvent): void {
        event.preventDefault();
        void download("roster");
    }

    const download = (format: "csv" | "roster" | "hand-ins") =>
        submission.run(async () => {
            saved = undefined;
            const { name, content, notes } = await (format === "hand-ins"
                ? view.client.download("board/hand-ins", { lessons, late })
                : gradebook(format));
            saveBlob(name, content);
            saved = { name, notes };
        });
</script>

<Modal title="Export" {onclose}>
    {#if active.length === 0}<p>There is nothing to export until a lesson is assigned or begun.</p>
    {:else}
        <form class="form" onsubmit={fillRoster}>
            <fieldset>
                <legend>Lessons</legend>
                {#each active as { id, title } (id)}
                    <label class="form-choice"><input type="checkbox" value={id} bind:group={chosen} />{title}</label>
                {/each}
            </fieldset>
            <LateSelect bind:late />
            {#if board.settings.roster.length > 0}<RosterColumn bind:column bind:outOf />{/if}
            <div class="form-row">
                <button
                    type="button"
                    class="button"
                    class:primary={board.settings.roster.length === 0}
                    disabled={lessons.length === 0}
                    onclick={() => download("csv")}>Gradebook (CSV)</button
                >
                {#if board.settings.roster.length > 0}
                    <button class="button primary" disabled={lessons.length === 0}>Roster, filled in</button>
                {/if}
                <button
                    class="button"
                    disabled={lessons.length === 0}
                    type="button"
                    onclick={() => download("hand-ins")}>Hand-ins (zip)</button
                >
            </div>
            <Problem text={submission.problem} />
            <div role="status">
                {#if submission.busy}Exporting…
                {:else if saved}
                    <p>Downloaded {saved.name}.</p>
                    {#if view.projector && saved.notes.length > 0}
                        <p>
                            Projector mode hides {english("{count} {count, plural, one {note} other {notes}}", {
                                count: saved.notes.length,
                            })} on it.
                        </p>
                    {:else if saved.notes.length > 0}
                        <ul>
                            {#each saved.notes as note, index (index)}<li><bdi>{note}</bdi></li>{/each}
                        </ul>
                    {/if}
                {/if}
            </div>
            <p class="form-note">
                {#if replays(board)}Steps that failed verification earn no points. Lessons that are not challenges count
                    as students' browsers report them.{:else}
                    Students' browsers report these results. <code>drydock grades --from-board</code> regrades the challenges
                    in the hand-ins, and keeps your overrides and your choice for late steps.{/if}
                {#if board.results.some(({ held, lesson }) => held && lessons.includes(lesson))}
                    Possible copies, unmarked work and unverified challenges are held, and left out until you decide on
                    them.
                {/if}
                {#if board.settings.roster.length === 0}
                    To get your LMS's gradebook export back filled in, start the class with <code>--roster</code>.
                {/if}
            </p>
        </form>
    {/if}
    {#if view.isOperator}<BackUp />{/if}
</Modal>

<style>
    ul {
        padding-left: 1.3em;
        overflow-wrap: anywhere;
    }
</style>
