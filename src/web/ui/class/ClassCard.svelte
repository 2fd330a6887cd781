<script lang="ts">
    import { msg } from "../../../shared/i18n/message";
    import { t } from "../../../shared/i18n/translate";
    import Rich from "../translation/Rich.svelte";
    import Assignments from "./Assignments.svelte";
    import { getClassView } from "./class-view.svelte";
    import { statusWords } from "./words";

    const view = getClassView();
    const { member, about } = $derived(view);
</script>

{#snippet bdi(text: string)}<bdi>{text}</bdi>{/snippet}

<section aria-label={t("Your class")}>
    <div class="head">
        <div class="words">
            {#if member}
                <h2><bdi>{about?.title ?? t("Your class")}</bdi></h2>
                <p>
                    <Rich text={msg("Signed in as <bdi>{name}</bdi>.", { name: member.name })} {bdi} />
                    {statusWords(member.status).long}
                </p>
            {:else}
                <h2>{t("This site runs a class")}</h2>
                <p>
                    {t(
                        "Join to save your work on the class server and show it to your instructor. Until then, none is sent.",
                    )}
                </p>
            {/if}
        </div>
        <button class="button" class:primary={!member} onclick={() => view.open()}
            >{!member
                ? t("Join or sign in")
                : member.personalCode
                  ? t("Personal code and sign-out")
                  : t("Class and sign-out")}</button
        >
    </div>
    {#if view.hasAssignments}<Assignments />{:else if member?.view}<p>{t("Nothing is assigned yet.")}</p>{/if}
</section>

<style>
    section {
        display: grid;
        gap: 10px;
        padding: 14px 18px;
        border: 1px solid var(--line);
        border-radius: var(--radius-l);
        background: var(--chrome);
    }
    .head {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 8px 16px;
    }
    .words {
        flex: 1 1 280px;
        min-width: 0;
        overflow-wrap: anywhere;
    }
    h2 {
        font-size: var(--text-prose);
    }
    p {
        color: var(--ink-2);
    }
</style>
