<script lang="ts">
    import { onMount } from "svelte";
    import { DrydockError } from "../../../shared/errors";
    import { t } from "../../../shared/i18n/translate";
    import { formatCode, normalizeCode } from "../../../classroom/api/codes";
    import { LIMITS } from "../../../classroom/api/limits";
    import type { RosterChoice } from "../../../classroom/api/model";
    import Problem from "../forms/Problem.svelte";
    import { Submission } from "../forms/submission.svelte";
    import { getClassView } from "./class-view.svelte";
    import type { GuestWork } from "./classroom";
    import CodeField from "./CodeField.svelte";
    import GuestWorkChoice from "./GuestWorkChoice.svelte";

    let { hasWork, fromRoster }: { hasWork: boolean; fromRoster: boolean } = $props();
    const { classroom, joinCode: linked } = getClassView();
    const submission = new Submission();
    let code = $state(formatCode(normalizeCode(linked ?? "")));
    let name = $state("");
    let entry = $state("");
    let work = $state<GuestWork>();
    /** undefined until the server has accepted the join code. */
    let roster = $state.raw<RosterChoice[]>();
    const needsRoster = $derived(fromRoster && !roster);

    /** The last name that was refused because a student has it. */
    let takenName = $state<string>();
    let isNamesake = $state(false);

    async function join(): Promise<void> {
        const typed = name;
        try {
            await classroom.join(
                code,
                fromRoster ? { entry } : { name },
                work ?? "not-mine",
                isNamesake && name === takenName,
            );
        } catch (thrown) {
            if (thrown instanceof DrydockError && thrown.code === "class.name-taken") takenName = typed;
            throw thrown;
        }
    }

    async function next(): Promise<void> {
        if (!needsRoster) return join();
        roster = (await classroom.roster(code)).toSorted((one, other) => one.name.localeCompare(other.name));
    }
    onMount(() => void (needsRoster && code !== "" && submission.run(next)));

    const focusAfterCode = (field: HTMLElement): void => {
        if (field.closest("form")?.querySelector("input")?.value && document.activeElement?.role !== "tab")
            field.focus();
    };
</script>

<form class="form" onsubmit={submission.submit(next)}>
    <CodeField label={t("Join code")} bind:value={code} />
    {#if !fromRoster}
        <label class="form-field">
            {t("Your name")}
            <input
                class="form-input"
                required
                maxlength={LIMITS.name}
                autocomplete="name"
                bind:value={name}
                {@attach focusAfterCode}
            />
        </label>
    {:else if roster}
        <label class="form-field">
            {t("Your name")}
            <select class="form-input" required bind:value={entry} {@attach focusAfterCode}>
                <option value="">{t("Choose your name")}</option>
                {#each roster as choice (choice.entry)}
                    <option value={choice.entry}>{choice.name}{choice.detail ? ` (${choice.detail})` : ""}</option>
                {/each}
            </select>
        </label>
        <p class="form-note">
            {t(
                "Names that have joined are not listed. If yours is missing, use your personal code or ask your instructor.",
            )}
        </p>
    {/if}
    {#if hasWork && !needsRoster}<GuestWorkChoice bind:work />{/if}
    <Problem text={submission.problem} />
    {#if name === takenName}
        <label class="form-choice"
            ><input type="checkbox" bind:checked={isNamesake} />{t(
                "I am a different student with the same name",
            )}</label
        >
    {/if}
    <div>
        <button class="button primary" aria-disabled={submission.busy}
            >{needsRoster ? t("Continue") : t("Join", undefined, "button")}</button
        >
    </div>
</form>
