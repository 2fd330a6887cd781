<script lang="ts">
    import { onMount } from "svelte";
    import { addressOf } from "../routes/address";
    import Problem from "../forms/Problem.svelte";
    import { Submission } from "../forms/submission.svelte";
    import Assignments from "./Assignments.svelte";
    import BigCode from "./BigCode.svelte";
    import { getClassView } from "./class-view.svelte";
    import type { Membership } from "./classroom";
    import ResumeForm from "./ResumeForm.svelte";
    import { overrideWords, statusWords } from "./words";

    let { member }: { member: Membership } = $props();
    const view = getClassView();
    const leaving = new Submission();
    const { status } = $derived(member);
    const isRevoked = $derived(status.kind === "ended" && status.error.code === "class.signed-out");
    let isCodeShown = $state(false);
    onMount(() => void view.list.load());
</script>

<div class="form">
    <p>
        Signed in as <b><bdi>{member.name}</bdi></b>{member.view ? ` (#${member.view.student})` : ""}. {statusWords(
            status,
        ).long}
    </p>
    {#if isRevoked}<ResumeForm hasWork={false} />{/if}
    {#if view.hasAssignments}
        <section>
            <h3>Assigned lessons</h3>
            <Assignments />
        </section>
    {/if}
    {#if view.overrides.length > 0}
        <section>
            <h3>Results that your instructor changed</h3>
            <ul>
                {#each view.overrides as override (`${override.lesson} ${override.step}`)}
                    {@const lesson = view.lesson(override.lesson)}
                    {@const step = lesson?.steps.find(({ id }) => id === override.step)}
                    <li>
                        <a href={addressOf(override.lesson, override.step)} onclick={() => view.close()}
                            >{lesson?.title ?? override.lesson}: {step?.title ?? override.step}</a
                        >
                        counts as {overrideWords(override)}.
                        <p class="typed form-note">{override.note}</p>
                    </li>
                {/each}
            </ul>
        </section>
    {/if}
    <section>
        <h3>Leaving this computer?</h3>
        <p class="form-note">
            Sign out, so that the next person neither sees your work nor adds to it.
            {member.personalCode
                ? "You need your personal code to sign in again."
                : "A link in your LMS signs you in again."}
            {#if status.kind === "away" && status.unsent}
                <b>Some of your work has not been sent.</b> It stays on this computer, and is sent under your name when this
                site is next open here and the server is back.
            {/if}
        </p>
        {#if isCodeShown && !isRevoked}<BigCode code={member.personalCode} label="Your personal code" />{/if}
        <Problem text={leaving.problem} />
        <div class="form-row">
            <button
                class="button"
                aria-disabled={leaving.busy}
                onclick={() => leaving.run(() => view.classroom.signOut())}
                >{leaving.busy ? "Signing out…" : "Sign out"}</button
            >
            {#if !isRevoked && member.personalCode}
                <button class="button" onclick={() => (isCodeShown = !isCodeShown)}
                    >{isCodeShown ? "Hide" : "Show"} my personal code</button
                >
            {/if}
        </div>
    </section>
</div>

<style>
    section {
        display: grid;
        gap: 8px;
        margin-top: 6px;
    }
    h3 {
        font-size: var(--text-m);
    }
    ul {
        display: grid;
        gap: 6px;
        padding: 0;
        list-style: none;
    }
</style>
