<script lang="ts">
    import { onMount } from "svelte";
    import { t } from "../../../shared/i18n/translate";
    import Problem from "../forms/Problem.svelte";
    import { Submission } from "../forms/submission.svelte";
    import Tabs from "../forms/Tabs.svelte";
    import { getClassView } from "./class-view.svelte";
    import JoinForm from "./JoinForm.svelte";
    import ResumeForm from "./ResumeForm.svelte";

    const view = getClassView();
    const loading = new Submission();
    const tabs = $derived([
        ["join", t("I am new here")],
        ["resume", t("I have a personal code")],
    ] as const);
    let chosen = $state<"join" | "resume">("join");
    /** Whether somebody has worked in this browser without signing in; undefined until that is known. */
    let hasWork = $state<boolean>();

    const load = () =>
        loading.run(async () => {
            const [{ joining }, found] = await Promise.all([view.classroom.loadAbout(), view.classroom.hasGuestWork()]);
            if (joining === "closed") chosen = "resume";
            hasWork = found;
        });
    onMount(() => void load());
</script>

<div class="form">
    {#if hasWork !== undefined && view.about}
        <div>
            <Tabs label={t("How to sign in")} {tabs} bind:chosen>
                {#if chosen === "resume"}<ResumeForm {hasWork} />
                {:else if view.about.joining === "closed"}
                    <p>{t("This class is closed to new students. Ask your instructor to open it.")}</p>
                {:else}<JoinForm {hasWork} fromRoster={view.about.joining === "roster"} />{/if}
            </Tabs>
        </div>
    {:else if loading.problem}
        <Problem text={loading.problem} />
        <div><button class="button" onclick={load}>{t("Try again")}</button></div>
    {:else}<p role="status">{t("Contacting the class server…")}</p>{/if}
    <section class="form-note">
        <h3>{t("What is sent once you are signed in")}</h3>
        <p>
            {t(
                "Your name, the step that you are on, your results, answers and help used, your workspace files and the commands that you run, in the playground too. In a challenge, also what you type into programs. The class server saves them and your instructor can read them, so type no real passwords.",
            )}
            {#if location.protocol === "http:"}{t("The connection is not encrypted.")}{/if}
        </p>
        <p>{t("Lessons also work without joining. None of this is sent then.")}</p>
    </section>
</div>

<style>
    section {
        display: grid;
        gap: 4px;
        padding-top: 12px;
        border-top: 1px solid var(--line);
    }
    h3 {
        color: var(--ink);
        font-size: inherit;
    }
</style>
