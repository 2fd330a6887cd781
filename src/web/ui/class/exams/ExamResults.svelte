<script lang="ts">
    import { onMount } from "svelte";
    import { t } from "../../../../shared/i18n/translate";
    import type { ExamResult } from "../../../../classroom/api/exams/model";
    import { sumPoints } from "../../../../course/runner/scoring/score";
    import { pointsWords } from "../../common/score-words";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";

    let { load }: { load: () => Promise<ExamResult[]> } = $props();
    const loading = new Submission();
    let results = $state.raw<ExamResult[]>([]);
    const total = (field: "earned" | "possible"): number => sumPoints(results.map(result => result[field]));
    const outcome = ({ earned, possible, isPending, isUnverified }: ExamResult): string =>
        isPending
            ? t("not verified yet")
            : isUnverified
              ? t("{points}, accepted without verification", { points: pointsWords(earned, possible) })
              : pointsWords(earned, possible);
    const isPending = $derived(results.some(result => result.isPending));
    onMount(() => void loading.run(async () => (results = await load())));
</script>

<Problem text={loading.problem} />
{#if results.length > 0}
    {#if isPending}
        <h2>{t("Your result is not final")}</h2>
        <p>
            {t("Some of your work still awaits verification or your instructor's review. Check this page again later.")}
        </p>
    {:else}<h2>{t("Your result: {points}", { points: pointsWords(total("earned"), total("possible")) })}</h2>{/if}
    <ul>
        {#each results as result (result)}
            <li>
                {result.title}: {outcome(result)}
                {#each result.notes as one (one)}<p class="typed form-note">{one.step}: {one.note}</p>{/each}
            </li>
        {/each}
    </ul>
{/if}
