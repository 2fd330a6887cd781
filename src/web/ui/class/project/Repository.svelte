<!-- A project's repository: what counts as the submission, and how to reach it. -->
<script lang="ts">
    import type { OwnWork } from "../../../../classroom/api/projects";
    import { laptopRemote } from "../../../../shared/domain/class-git";
    import { list, msg } from "../../../../shared/i18n/message";
    import { t, translate } from "../../../../shared/i18n/translate";
    import { getWorkbench } from "../../context";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { pressRun } from "../../lesson/press-run";
    import { getClassView } from "../class-view.svelte";
    import { dateWords } from "../words";
    import Rich from "../../translation/Rich.svelte";
    import { cloneIntoWorkspace } from "./git-commands";

    let { lesson, repository }: { lesson: string; repository: NonNullable<OwnWork["repository"]> } = $props();
    const [view, workbench, asking] = [getClassView(), getWorkbench(), new Submission()];
    const { team, members, due, latePercent, submission, hasLaterPush } = $derived(repository);
    const remote = $derived(laptopRemote(new URL(".", location.href).href, lesson).replace("://", "://student@"));
    let password = $state<string>();

    function clone(): void {
        const { student, name } = view.member!.view!;
        pressRun(workbench, cloneIntoWorkspace(lesson, student, name), { terminal: undefined, interrupt: false });
    }
</script>

{#snippet bdi(text: string)}<bdi>{text}</bdi>{/snippet}

<section aria-label={t("Repository")}>
    <h2>
        {#if team === null}{t("Your repository")}{:else}<Rich
                text={msg("Repository of <bdi>{team}</bdi>", { team })}
                {bdi}
            />{/if}
    </h2>
    {#if team !== null}<p class="form-note typed">{translate(list(members, "commas"))}</p>{/if}
    <p role="status">
        {#if submission}
            {@const commit = submission.commit.slice(0, 7)}
            {@const date = dateWords(submission.at)}
            <Rich
                text={submission.daysLate > 0
                    ? msg(
                          "Submitted: <code>{commit}</code>, pushed {date}, {days, plural, one {# day} other {# days}} late.",
                          { commit, date, days: submission.daysLate },
                      )
                    : msg("Submitted: <code>{commit}</code>, pushed {date}.", { commit, date })}
            />
            {#if hasLaterPush}{t("Later pushes do not count.")}{/if}
        {:else}<b>{t("Nothing is submitted yet.")}</b>{/if}
    </p>
    <p class="form-note">
        <Rich
            text={due === null
                ? msg("Your last push to <code>main</code> is the submission.")
                : msg("Your last push to <code>main</code> before {date} is the submission.", { date: dateWords(due) })}
        />
        {#if due !== null && latePercent > 0}{t("Without one, each late day costs {percent, number} %.", {
                percent: latePercent,
            })}{/if}
    </p>
    <div><button class="button" onclick={clone}>{t("Clone into the workspace")}</button></div>
    <details>
        <summary>{t("On your own computer")}</summary>
        <pre class="typed">git clone {remote}</pre>
        {#if password}<p><Rich text={msg("Your password for git: <code>{password}</code>", { password })} /></p>{/if}
        <button class="button" onclick={() => asking.run(async () => (password = await view.classroom.gitPassword()))}
            >{t("Create a password")}</button
        >
        <p class="form-note">{t("It replaces your earlier one.")}</p>
        <Problem text={asking.problem} />
    </details>
</section>

<style>
    section {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        gap: 6px;
        padding: 12px 14px;
        border: 1px solid var(--line);
        border-radius: var(--radius-l);
        background: var(--paper);
        font-size: var(--text-m);
        overflow-wrap: anywhere;
    }
    h2 {
        font-size: inherit;
    }
    summary {
        width: fit-content;
        cursor: pointer;
    }
    details > :not(summary) {
        margin-top: 6px;
    }
</style>
