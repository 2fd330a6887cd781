<script lang="ts">
    import { t } from "../../../shared/i18n/translate";
    import Problem from "../forms/Problem.svelte";
    import { Submission } from "../forms/submission.svelte";
    import { getClassView } from "./class-view.svelte";
    import type { GuestWork } from "./classroom";
    import CodeField from "./CodeField.svelte";
    import GuestWorkChoice from "./GuestWorkChoice.svelte";

    let { hasWork }: { hasWork: boolean } = $props();
    const { classroom } = getClassView();
    const submission = new Submission();
    let code = $state("");
    let work = $state<GuestWork>();
</script>

<form class="form" onsubmit={submission.submit(() => classroom.resume(code, work ?? "not-mine"))}>
    <CodeField label={t("Personal code")} bind:value={code} />
    <p class="form-note">
        {t("You got it when you joined. If you have lost it, your instructor can give you a new one.")}
    </p>
    {#if hasWork}<GuestWorkChoice bind:work />{/if}
    <Problem text={submission.problem} />
    <div><button class="button primary" aria-disabled={submission.busy}>{t("Sign in")}</button></div>
</form>
