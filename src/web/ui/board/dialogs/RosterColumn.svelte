<script lang="ts">
    import type { ResponseOf } from "../../../../classroom/api/routes";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";

    /** `column`: a heading of the roster, or "" for a column for each lesson. */
    let { column = $bindable(), outOf = $bindable() }: { column: string; outOf: number | null } = $props();
    const view = getBoardView();
    const loading = new Submission();
    let roster = $state.raw<ResponseOf<"board/roster-columns">>();
    const stated = $derived(roster?.columns.find(({ heading }) => heading === column)?.outOf);

    void loading.run(async () => {
        roster = await view.client.call("board/roster-columns", {});
        column = roster.only ?? "";
    });
</script>

<Problem text={loading.problem} />
{#if roster}
    <label class="form-field">
        Column of the roster to fill in
        <select class="form-input" bind:value={column} onchange={() => (outOf = null)}>
            {#if roster.only === null}<option value="">One for each lesson</option>{/if}
            {#each roster.columns as { heading }, index (index)}<option value={heading}>{heading}</option>{/each}
        </select>
    </label>
    <label class="form-field">
        Out of
        <input
            class="form-input"
            type="number"
            min="0.01"
            max="1000000"
            step="0.01"
            required={column !== "" && !stated}
            placeholder={stated
                ? `${stated}, as the roster says`
                : column
                  ? "The column's maximum in your LMS"
                  : "Optional"}
            bind:value={outOf}
        />
    </label>
    <p class="form-note">
        <!-- the sentences after the first quote rows, which may hold names -->
        {view.projector ? roster.layout[0] : roster.layout.join(" ")}
        For a newer assignment, restart the class with a new export as <code>--roster</code>.
    </p>
{/if}
