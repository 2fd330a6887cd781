<!-- A project's repository: what is submitted, what counts, and how to hand in. -->
<script lang="ts">
    import { WAITING } from "../../../../classroom/api/waiting";
    import { laptopRemote } from "../../../../shared/domain/class-git";
    import { list, msg, sentences } from "../../../../shared/i18n/message";
    import { t, translate } from "../../../../shared/i18n/translate";
    import { getWorkbench } from "../../context";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import Rich from "../../translation/Rich.svelte";
    import { getClassView } from "../class-view.svelte";
    import { dateWords } from "../words";
    import { handInViewOf } from "./hand-in-view.svelte";
    import HandInButtons from "./HandInButtons.svelte";
    import LateDays from "./LateDays.svelte";
    import UnconfirmedTeammates from "./UnconfirmedTeammates.svelte";
    import { costWords, ruleWords, shortCommit, type Repository } from "./words";

    let { lesson, repository }: { lesson: string; repository: Repository } = $props();
    const [view, asking, replacing] = [getClassView(), new Submission(), new Submission()];
    const handIn = handInViewOf(getWorkbench(), view);
    const { team, members, submission, chosenBy, cost, offer, hasLaterPush, waitsFor } = $derived(repository);
    const remote = $derived(laptopRemote(new URL(".", location.href).href, lesson).replace("://", "://student@"));
    let password = $state<string>();
</script>

{#snippet bdi(text: string)}<bdi>{text}</bdi>{/snippet}

<section aria-label={t("Submission")}>
    <h2>
        {#if team === null}{t("Your submission")}{:else}<Rich
                text={msg("Submission of <bdi>{team}</bdi>", { team })}
                {bdi}
            />{/if}
    </h2>
    {#if team !== null}<p class="form-note typed">{translate(list(members, "commas"))}</p>{/if}
    <UnconfirmedTeammates {lesson} unconfirmed={repository.unconfirmed} />
    <p role="status">
        {#if waitsFor}
            <b>{translate(WAITING[waitsFor].message)}</b>
            {translate(sentences(WAITING[waitsFor].advice, msg("You can already work on the files here.")))}
        {:else if submission}
            <Rich
                text={msg("<b>Submitted:</b> <code>{commit}</code>, pushed {date}.", {
                    commit: shortCommit(submission.commit),
                    date: dateWords(submission.at),
                })}
            />
            {#if submission.daysLate > 0}{translate(costWords({ ...submission, cost }))}{/if}
            {#if chosenBy !== null}<Rich text={msg("<bdi>{name}</bdi> submitted it.", { name: chosenBy })} {bdi} />{/if}
            {#if hasLaterPush && !offer}{t("A later push does not count.")}{/if}
        {:else}<b>{t("Nothing is submitted yet.")}</b>{/if}
    </p>
    {#if offer}
        <div class="offer">
            <p>
                <Rich
                    text={msg("A later push does not count: <code>{commit}</code>, pushed {date}.", {
                        commit: shortCommit(offer.commit),
                        date: dateWords(offer.at),
                    })}
                />
                {translate(costWords(offer))}
            </p>
            <button class="button" onclick={() => replacing.run(() => handIn.replace(repository, offer))}
                >{t("Submit it instead")}</button
            >
        </div>
    {/if}
    <Problem text={replacing.problem} />
    {#if !waitsFor}
        <p>{translate(ruleWords(repository))}</p>
        <HandInButtons view={handIn} {repository} />
        {#if !repository.isLocked}
            <p class="form-note">
                {t(
                    "Hand in commits the files in your workspace, merges what was pushed meanwhile, and pushes the result with git. Files that you have only saved are not submitted.",
                )}
                {t("Your feedback appears here when your instructor releases it, and the start page announces it.")}
            </p>
        {/if}
        {#if repository.lateDays}<LateDays {lesson} {repository} lateDays={repository.lateDays} />{/if}
        <details>
            <summary>{t("On your own computer")}</summary>
            <pre class="typed">git clone {remote}</pre>
            <p><Rich text={msg("To hand in from there, commit and push to <code>main</code>:")} /></p>
            <pre
                class="typed">{'git add --all\ngit commit -m "Hand in"\ngit pull --no-rebase\ngit push origin main'}</pre>
            {#if password}<p>
                    <Rich text={msg("Your password for git: <code>{password}</code>", { password })} />
                </p>{/if}
            <button
                class="button"
                onclick={() => asking.run(async () => (password = await view.classroom.gitPassword()))}
                >{t("Create a password")}</button
            >
            <p class="form-note">{t("It replaces your earlier one.")}</p>
            <Problem text={asking.problem} />
        </details>
    {/if}
</section>

<style>
    section {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        gap: 8px;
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
    .offer {
        display: grid;
        justify-items: start;
        gap: 6px;
    }
</style>
