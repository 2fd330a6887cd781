<script lang="ts">
    import { msg } from "../../../shared/i18n/message";
    import { t } from "../../../shared/i18n/translate";
    import { copyText } from "../common/clipboard";
    import Problem from "../forms/Problem.svelte";
    import { Submission } from "../forms/submission.svelte";
    import Rich from "../translation/Rich.svelte";
    import BigCode from "./BigCode.svelte";
    import { getClassView } from "./class-view.svelte";
    import type { Membership } from "./classroom";

    let { member }: { member: Membership } = $props();
    const view = getClassView();
    const submission = new Submission();
    let copied = $state(false);

    async function copy(): Promise<void> {
        await copyText(member.personalCode);
        copied = true;
    }

    function confirm(): void {
        view.classroom.confirmCode();
        view.close();
    }
</script>

{#snippet bdi(text: string)}<bdi>{text}</bdi>{/snippet}

<div class="form">
    <p><Rich text={msg("You have joined as <b><bdi>{name}</bdi></b>.", { name: member.name })} {bdi} /></p>
    <BigCode code={member.personalCode} label={t("Your personal code")} />
    <p>
        {t(
            "Write it down or take a photo. You need it to continue on another computer, at a new address, or after signing out. Keep it to yourself: whoever has it can work under your name.",
        )}
    </p>
    <Problem text={submission.problem} />
    <div class="form-row">
        <button class="button primary" onclick={() => submission.run(confirm)}>{t("I have written it down")}</button>
        <button class="button" onclick={() => submission.run(copy)}
            >{copied ? t("Copied") : t("Copy", undefined, "button")}</button
        >
    </div>
</div>
