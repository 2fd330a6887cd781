<script lang="ts">
    import { onMount } from "svelte";
    import type { ExamResult } from "../../../../classroom/api/exams/model";
    import { sumPoints } from "../../../../course/runner/scoring/score";
    import { pointsWords } from "../../common/score-words";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";

    let { load }: { load: () => Promise<ExamResult[]> } = $props();
    const loading = new Submission();
    let results = $state.raw<ExamResult[]>([]);
    const total = (field: "earned" | "possible"): number => sumPoints(results.map(result => result[field]));
    onMount(() => void loading.run(async () => (results = await load())));
</script>

<Problem text={loading.problem} />
{#if results.length > 0}
    <h2>Your result: {pointsWords(total("earned"), total("possible"))}</h2>
    <ul>
        {#each results as result (result)}
            <li>
                {result.title}: {pointsWords(result.earned, result.possible)}{result.isPending
                    ? ", not verified yet"
                    : ""}
                {#each result.notes as one (one)}<p class="typed form-note">{one.step}: {one.note}</p>{/each}
            </li>
        {/each}
    </ul>
{/if}
