<script lang="ts">
    import { msg } from "../../../shared/i18n/message";
    import { t } from "../../../shared/i18n/translate";
    import { LIMITS } from "../../../classroom/api/limits";
    import Problem from "../forms/Problem.svelte";
    import { Submission } from "../forms/submission.svelte";
    import { warnIfUnsent } from "../forms/warn-if-unsent";
    import Rich from "../translation/Rich.svelte";
    import { getClassView } from "./class-view.svelte";
    import OwnQuestion from "./messages/OwnQuestion.svelte";

    const view = getClassView();
    const submission = new Submission();
    const place = $derived(view.member?.view?.hand ?? null);
    const helper = $derived(view.member?.view?.helper);
    let message = $state("");

    async function send(): Promise<void> {
        await view.classroom.hand(place === null ? message : null);
        view.close();
    }
</script>

{#snippet bdi(text: string)}<bdi>{text}</bdi>{/snippet}

<form class="form" onsubmit={submission.submit(send)}>
    {#if place === null}
        <label class="form-field">
            {t("What do you need help with? (optional)")}
            <textarea
                {@attach warnIfUnsent}
                class="form-input"
                rows="3"
                maxlength={LIMITS.note}
                data-first
                bind:value={message}></textarea>
        </label>
        <p class="form-note">{t("Your instructor sees your name, this message and the step that you are on.")}</p>
    {:else if helper !== undefined}
        <p><Rich text={msg("Your hand is raised, and <bdi>{helper}</bdi> is answering.", { helper })} {bdi} /></p>
    {:else}
        <p>
            {t("Your hand is raised. You are number {place} in the queue, and can keep working meanwhile.", { place })}
        </p>
    {/if}
    <OwnQuestion />
    <Problem text={submission.problem} />
    <div class="form-row">
        <button class="button primary" aria-disabled={submission.busy}
            >{place === null ? t("Raise my hand") : t("Lower my hand")}</button
        >
        {#if place !== null || view.member?.view?.inbox}<button
                type="button"
                class="button"
                onclick={() => (view.dialog = { kind: "messages" })}>{t("Messages")}</button
            >{/if}
    </div>
</form>
