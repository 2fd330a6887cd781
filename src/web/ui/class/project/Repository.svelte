<!-- A project's repository: what counts as the submission, and how to reach it. -->
<script lang="ts">
    import type { OwnWork } from "../../../../classroom/api/projects";
    import { laptopRemote } from "../../../../shared/domain/class-git";
    import { plural } from "../../common/format";
    import { getWorkbench } from "../../context";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { pressRun } from "../../lesson/press-run";
    import { getClassView } from "../class-view.svelte";
    import { dateWords } from "../words";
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

<section aria-label="Repository">
    <h2>
        {#if team === null}Your repository{:else}Repository of <bdi>{team}</bdi>{/if}
    </h2>
    {#if team !== null}<p class="form-note typed">{members.join(", ")}</p>{/if}
    <p role="status">
        {#if submission}
            Submitted: <code>{submission.commit.slice(0, 7)}</code>, pushed {dateWords(
                submission.at,
            )}{submission.daysLate > 0 ? `, ${plural(submission.daysLate, "day")} late` : ""}.
            {#if hasLaterPush}Later pushes do not count.{/if}
        {:else}<b>Nothing is submitted yet.</b>{/if}
    </p>
    <p class="form-note">
        Your last push to <code>main</code>{due === null ? "" : ` before ${dateWords(due)}`} is the submission.
        {#if due !== null && latePercent > 0}Without one, each late day costs {latePercent} %.{/if}
    </p>
    <div><button class="button" onclick={clone}>Clone into the workspace</button></div>
    <details>
        <summary>On your own computer</summary>
        <pre class="typed">git clone {remote}</pre>
        {#if password}<p>Your password for git: <code>{password}</code></p>{/if}
        <button class="button" onclick={() => asking.run(async () => (password = await view.classroom.gitPassword()))}
            >Create a password</button
        >
        <p class="form-note">It replaces your earlier one.</p>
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
