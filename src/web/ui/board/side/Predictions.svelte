<script lang="ts">
    import { english } from "../../../../shared/i18n/translate";
    import type { Board } from "../../../../classroom/api/feed";
    import type { Prediction } from "../../../../classroom/api/model";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import Sentence from "../../lesson/Sentence.svelte";
    import { getBoardView } from "../board-view.svelte";
    import { spreadOf } from "../model/predictions";
    import SideSection from "./SideSection.svelte";
    import { untrack } from "svelte";

    let { board, lesson }: { board: Board; lesson: string } = $props();
    const view = getBoardView();
    const loading = new Submission();
    const isLive = $derived(view.connection.kind === "live");
    const results = $derived(board.results.filter(result => result.lesson === lesson));
    let predictions = $state.raw<Prediction[]>();

    async function load(): Promise<void> {
        const loaded = await view.client.call("board/predictions", { lesson });
        predictions = loaded.predictions;
        view.lessonWords = loaded.words ?? [];
    }
    $effect(() => void (isLive && untrack(() => loading.run(load))));
</script>

{#snippet bar(count: number, total: number)}
    <b>{count}</b><span class="bar" aria-hidden="true"><span style:width="{(100 * count) / (total || 1)}%"></span></span
    >
{/snippet}

<SideSection
    title="Predictions"
    items={predictions ?? []}
    key={prediction => prediction.id}
    empty={predictions ? "This lesson asks for none." : ""}
>
    {#snippet item(prediction)}
        {@const { total, answers, others } = spreadOf(prediction, results, view.projector ? 2 : 1)}
        <p><b><Sentence text={prediction.ask} /></b></p>
        <p class="form-note">
            {english("{count} {count, plural, one {first answer} other {first answers}}", { count: total })}
        </p>
        <ul>
            {#each answers as { text, count }, index (index)}
                <li><span class="typed"><Sentence text={text.slice(0, 200)} /></span> {@render bar(count, total)}</li>
            {/each}
            {#if others > 0}<li><i>Other answers</i> {@render bar(others, total)}</li>{/if}
        </ul>
    {/snippet}
    <Problem text={loading.problem} />
</SideSection>

<style>
    ul {
        display: grid;
        gap: 6px;
        padding: 0;
    }
    li {
        display: grid;
        grid-template-columns: minmax(0, 1fr) auto;
        gap: 2px 8px;
    }
    .bar {
        grid-column: 1 / -1;
        height: 6px;
        border-radius: 3px;
        background: var(--sunken);
    }
    .bar span {
        display: block;
        height: 100%;
        border-radius: inherit;
        background: var(--accent);
        forced-color-adjust: none;
    }
</style>
