<!-- What an instructor decides for the whole lesson. -->
<script lang="ts">
    import { untrack } from "svelte";
    import { english } from "../../../../shared/i18n/translate";
    import type { BoardLesson } from "../../../../classroom/api/model";
    import type { ProjectSettings } from "../../../../classroom/api/projects";
    import { getBoardView } from "../board-view.svelte";
    import ConfirmButton from "../ConfirmButton.svelte";
    import type { MarkingView } from "./marking-view.svelte";

    let { lesson, marking, settings }: { lesson: BoardLesson; marking: MarkingView; settings: ProjectSettings } =
        $props();
    const view = getBoardView();
    const draft = $state(untrack(() => ({ ...settings })));
    let outcome = $state("");

    const act = (work: () => Promise<string>): Promise<boolean> => marking.run(async () => (outcome = await work()));

    const release = (released: boolean): Promise<boolean> =>
        act(async () => {
            const counts = await view.client.call("board/release", { lesson: lesson.id, released });
            if (!released) return "The release is withdrawn. The LMS keeps the marks that it has.";
            const rest =
                counts.waiting > 0
                    ? ` Release again for the other ${counts.waiting}: their marks are held, or their extensions are running.`
                    : "";
            return `Released to ${english("{count} {count, plural, one {student} other {students}}", { count: counts.released })}.${rest}`;
        });

    function save(event: SubmitEvent): void {
        event.preventDefault();
        void act(() =>
            view.client.call("board/project-settings", { lesson: lesson.id, ...draft }).then(() => "Saved."),
        );
    }

    const runAgain = (): Promise<boolean> =>
        act(() => view.client.call("board/verify-again", { lesson: lesson.id }).then(() => "The tests are queued."));
</script>

<section class="form" aria-label="Release and settings">
    <div class="form-row">
        <ConfirmButton
            label="Release"
            warning="Each student whose work is fully marked gets their points, comments and the results of hidden tests, and so does the LMS. Their submission can no longer change."
            confirm="Release the marks"
            onconfirm={() => release(true)}
        />
        {#if marking.rows.some(({ isReleased }) => isReleased)}<button class="button" onclick={() => release(false)}
                >Withdraw the release</button
            >{/if}
        {#if lesson.project && view.board?.settings.verifying}
            {#if marking.rows.some(({ isReleased }) => isReleased)}<ConfirmButton
                    label="Run the tests now"
                    warning="This includes the released marks. If a result changes, so does the mark that the students and the LMS have."
                    confirm="Test every submission again"
                    onconfirm={runAgain}
                />
            {:else}<button class="button" onclick={runAgain}>Run the tests now</button>{/if}
        {/if}
    </div>
    {#if lesson.project}
        <form class="form-row" onsubmit={save}>
            <label class="form-choice"
                >Each late day costs <input
                    class="form-input"
                    type="number"
                    min="0"
                    max="100"
                    step="0.01"
                    required
                    bind:value={draft.latePercent}
                /> %</label
            >
            <label class="form-choice"><input type="checkbox" bind:checked={draft.isIndividual} />Without teams</label>
            <button class="button">Save the settings</button>
        </form>
    {/if}
    <p role="status">{outcome}</p>
</section>

<style>
    section {
        gap: 8px;
        padding-top: 12px;
        border-top: 1px solid var(--line);
    }
    .form-choice {
        align-items: center;
    }
    [type="number"] {
        width: 5.5em;
    }
</style>
