<script lang="ts">
    import { msg, sentences, type Message } from "../../../../shared/i18n/message";
    import { t, translate } from "../../../../shared/i18n/translate";
    import Problem from "../../forms/Problem.svelte";
    import type { Outcome } from "./hand-in";
    import type { HandInView } from "./hand-in-view.svelte";
    import { shortCommit, type Repository } from "./words";

    let { view, repository }: { view: HandInView; repository: Repository } = $props();
    const state = $derived(view.state);
    const isRunning = $derived(state.kind === "running");
    const outcome = $derived(state.kind === "done" ? state.outcome : undefined);
    /** A teammate may have handed in since. */
    const counts = $derived(outcome !== undefined && outcome.commit === repository.submission?.commit);

    function outcomeWords({ kind, commit: id }: Outcome): Message {
        const commit = shortCommit(id);
        if (kind === "updated") return msg("Your workspace has everything that was pushed to main.");
        if (kind === "starter") return msg("There is nothing to hand in yet: you have not changed any file.");
        if (kind === "declined") return msg("Nothing was handed in. Your work stays in the workspace.");
        return counts
            ? msg("Handed in. The class server confirms that {commit} is your submission.", { commit })
            : msg("The class server has your commit {commit}, but it is not the submission.", { commit });
    }

    /** The explanation of a failure is longer than what a short pane has left. */
    const reveal = (element: HTMLElement): void => element.scrollIntoView({ block: "nearest" });
</script>

<div class="buttons">
    <!-- not `disabled`, which would drop the focus -->
    <button
        class="button"
        class:primary={!repository.isLocked}
        aria-disabled={isRunning}
        onclick={() => view.run("hand-in")}>{repository.isLocked ? t("Commit and push") : t("Hand in")}</button
    >
    <button class="button" aria-disabled={isRunning} onclick={() => view.run("update")}
        >{t("Get the latest files")}</button
    >
    {#if state.kind === "running"}<button class="button" onclick={state.stop}>{t("Cancel")}</button>{/if}
</div>
<div role="status">
    {#if state.kind === "running"}
        <p>
            {state.action === "hand-in" ? t("Handing in…") : t("Getting the latest files…")}
            {t("Keep this page open. The terminal shows the commands.")}
        </p>
    {:else if outcome}
        <p class="outcome" class:counts={counts && outcome.kind !== "updated"} {@attach reveal}>
            {translate(sentences(outcomeWords(outcome), ...outcome.notes))}
        </p>
    {/if}
</div>
{#if state.kind === "failed"}
    <div {@attach reveal}>
        <Problem text={sentences(state.action === "hand-in" && msg("The hand-in did not finish."), state.problem)} />
    </div>
{/if}

<style>
    .buttons {
        display: flex;
        flex-wrap: wrap;
        gap: 8px;
    }
    [aria-disabled="true"] {
        opacity: 0.6;
        cursor: default;
    }
    .outcome {
        padding: 8px 12px;
        border-radius: var(--radius);
        background: var(--accent-soft);
    }
    .counts {
        background: var(--pass-soft);
    }
</style>
