<!-- Those who have claimed a teammate's name with the join code. -->
<script lang="ts">
    import { msg } from "../../../../shared/i18n/message";
    import { t } from "../../../../shared/i18n/translate";
    import { getWorkbench } from "../../context";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import Rich from "../../translation/Rich.svelte";
    import { getClassView } from "../class-view.svelte";
    import type { Repository } from "./words";

    let { lesson, unconfirmed }: { lesson: string; unconfirmed: Repository["unconfirmed"] } = $props();
    const [view, { question }, confirming] = [getClassView(), getWorkbench(), new Submission()];

    async function confirm(student: number, name: string): Promise<void> {
        const isKnown = await question.ask({
            title: t("Is this really {name}?", { name }),
            text: t(
                "Anybody with the join code can claim a name. Confirm only if {name} has told you that they joined. Whoever it is can then read, change and hand in your team's work.",
                { name },
            ),
            yes: t("Yes, confirm"),
            no: t("Cancel"),
        });
        if (!isKnown) return;
        await view.classroom.confirmTeammate(lesson, student);
        await view.loadOwnWork(lesson);
    }
</script>

{#snippet bdi(text: string)}<bdi>{text}</bdi>{/snippet}

{#each unconfirmed as { student, name } (student)}
    <div>
        <p>
            <Rich text={msg("Somebody has joined as your teammate <bdi>{name}</bdi>.", { name })} {bdi} />
            {t("Confirm them only if you know that it is really them.")}
        </p>
        <button class="button" onclick={() => confirming.run(() => confirm(student, name))}
            >{t("Confirm {name}", { name })}</button
        >
    </div>
{/each}
<Problem text={confirming.problem} />

<style>
    div {
        display: grid;
        justify-items: start;
        gap: 6px;
        padding: 8px 12px;
        border-radius: var(--radius);
        background: var(--warn-soft);
    }
    button {
        max-width: 100%;
        height: auto;
        min-height: 28px;
        white-space: normal;
    }
</style>
