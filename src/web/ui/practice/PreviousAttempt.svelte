<!-- A reload after an attempt has ended begins the next one. This keeps the explanation of the ended one within reach. -->
<script lang="ts">
    import { untrack } from "svelte";
    import { t } from "../../../shared/i18n/translate";
    import { Watched } from "../common/watched.svelte";
    import { getWorkbench } from "../context";
    import Prose from "../lesson/Prose.svelte";
    import type { OpenDrill } from "./drill";
    import { readEndedAttempt, saveEndedAttempt } from "./ended-attempt";
    import { OUTCOME_WORDS } from "./words";

    let { drill }: { drill: OpenDrill } = $props();
    const view = getWorkbench().lesson;
    const { id } = view.lesson;
    const outcome = untrack(() => new Watched(drill.outcome));
    const previous = readEndedAttempt(id);
    let open = $state(false);

    $effect(() => {
        if (outcome.state)
            saveEndedAttempt(id, {
                outcome: outcome.state,
                explanations: view.lesson.steps.flatMap(({ after }) => after ?? []),
            });
    });
</script>

{#if previous && previous.explanations.length > 0 && !outcome.state}
    <details ontoggle={({ currentTarget }) => (open = currentTarget.open)}>
        <summary>{t("This is a new attempt. Show the cause of the previous one")}</summary>
        {#if open}
            <p>{t("{outcome}.", { outcome: OUTCOME_WORDS[previous.outcome] })}</p>
            {#each previous.explanations as markdown, index (index)}<Prose {markdown} />{/each}
        {/if}
    </details>
{/if}

<style>
    details {
        margin-block: 8px;
        padding: 8px 12px;
        border-radius: var(--radius);
        background: var(--sunken);
    }
    summary {
        color: var(--ink-2);
        font-size: var(--text-m);
        cursor: pointer;
    }
    p {
        margin-block: 8px;
        font-weight: 600;
    }
</style>
