<!-- The student's budget of late days, and those spent on this project. -->
<script lang="ts">
    import type { LateDays } from "../../../../classroom/api/projects";
    import { t } from "../../../../shared/i18n/translate";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getClassView } from "../class-view.svelte";
    import type { Repository } from "./words";

    let { lesson, repository, lateDays }: { lesson: string; repository: Repository; lateDays: LateDays } = $props();
    const [view, spending] = [getClassView(), new Submission()];
    const { spent, left, most } = $derived(lateDays);

    const spend = (days: number): Promise<void> =>
        spending.run(() => view.classroom.spendLateDays(lesson, days).finally(() => view.loadOwnWork(lesson)));
</script>

<div class="late-days" role="group" aria-label={t("Late days")}>
    <p role="status">
        <b>{t("Late days: {spent, number} spent on this project, {left, number} left.", { spent, left })}</b>
    </p>
    {#if !repository.isLocked}
        <div class="form-row">
            <!-- not `disabled`, which would drop the focus -->
            <button class="button" aria-disabled={spent >= most} onclick={() => spent < most && spend(spent + 1)}
                >{t("Spend a late day")}</button
            >
            <button class="button" aria-disabled={spent === 0} onclick={() => spent > 0 && spend(spent - 1)}
                >{t("Take one back")}</button
            >
        </div>
        <p class="form-note">
            {t(
                "Each moves the due date by 24 hours, also after you have handed in. Those that you do not need come back with your mark.",
            )}
            {#if repository.team !== null}{t("Every member of your team pays for them.")}{/if}
            {#if spent >= most && left > 0}{t("No more can be spent on this project.")}{/if}
        </p>
    {/if}
    <Problem text={spending.problem} />
</div>

<style>
    .late-days {
        display: grid;
        gap: 6px;
    }
    [aria-disabled="true"] {
        opacity: 0.6;
        cursor: default;
    }
</style>
