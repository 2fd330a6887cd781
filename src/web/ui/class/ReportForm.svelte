<script lang="ts">
    import { t } from "../../../shared/i18n/translate";
    import { textsOf } from "../../../course/checks/outcome";
    import { LIMITS } from "../../../classroom/api/limits";
    import Problem from "../forms/Problem.svelte";
    import { Submission } from "../forms/submission.svelte";
    import { warnIfUnsent } from "../forms/warn-if-unsent";
    import Sentence from "../lesson/Sentence.svelte";
    import { getClassView } from "./class-view.svelte";
    import type { CheckReport } from "./classroom";

    let { check }: { check: Omit<CheckReport, "message"> } = $props();
    const view = getClassView();
    const submission = new Submission();
    const status = $derived(view.member?.status.kind);
    let message = $state("");
    let isStored = $state(false);

    async function send(): Promise<void> {
        await view.classroom.report({ ...check, message });
        isStored = true;
    }
</script>

{#if isStored}
    <div class="form">
        <p role="status">
            {#if status === "saved"}{t("Your instructor has received your report.")}
            {:else if status === "sending"}{t("Sending your report…")}
            {:else}{t(
                    "Your report is stored in this browser, and is sent as soon as the class server is available.",
                )}{/if}
        </p>
        <div>
            <button class="button primary" onclick={() => view.close()} {@attach (done: HTMLElement) => done.focus()}
                >{t("Done")}</button
            >
        </div>
    </div>
{:else}
    <form class="form" onsubmit={submission.submit(send)}>
        <p class="typed">{t("The check said:")} <Sentence text={textsOf(check.result.result).message} /></p>
        <label class="form-field">
            {t("What did you do, and why should it pass?")}
            <textarea
                {@attach warnIfUnsent}
                class="form-input"
                rows="4"
                required
                maxlength={LIMITS.note}
                data-first
                bind:value={message}></textarea>
        </label>
        <p class="form-note">
            {t("Your instructor gets this with what the check saw, and can count the step as passed.")}
        </p>
        <Problem text={submission.problem} />
        <div><button class="button primary" aria-disabled={submission.busy}>{t("Send the report")}</button></div>
    </form>
{/if}
