<script lang="ts">
    import CloudOff from "@lucide/svelte/icons/cloud-off";
    import Hand from "@lucide/svelte/icons/hand";
    import MessageSquare from "@lucide/svelte/icons/message-square";
    import Users from "@lucide/svelte/icons/users";
    import { t } from "../../../shared/i18n/translate";
    import { getClassView } from "./class-view.svelte";
    import Countdown from "./exams/Countdown.svelte";

    const view = getClassView();
    const { member } = $derived(view);
    const place = $derived(member?.view?.hand ?? null);
    const inbox = $derived(member?.view?.inbox);
    const isConnected = $derived(member?.status.kind === "saved" || member?.status.kind === "sending");
</script>

{#if member}
    <Countdown />
    {#if inbox}
        <button
            class="button quiet messages"
            aria-label={inbox.unread > 0
                ? t("Messages: {count, plural, one {# unread} other {# unread}}", { count: inbox.unread })
                : t("Messages")}
            title={t("Messages")}
            onclick={() => (view.dialog = { kind: "messages" })}
            ><MessageSquare size={16} aria-hidden="true" />{inbox.unread || ""}</button
        >
    {/if}
    <button
        class="button quiet hand"
        class:raised={place !== null}
        aria-label={place === null ? t("Raise hand") : t("Hand raised: number {place} in the queue", { place })}
        title={place === null ? t("Raise hand") : t("Hand raised: number {place} in the queue", { place })}
        onclick={() => (view.dialog = { kind: "hand" })}><Hand size={16} aria-hidden="true" />{place}</button
    >
    <button
        class="button quiet"
        class:in-exam={view.exams.running}
        aria-label={t("Class: {name}", { name: member.name })}
        title={t("Your class")}
        onclick={() => view.open()}
    >
        {#if isConnected}<Users size={16} aria-hidden="true" />{:else}<CloudOff size={16} aria-hidden="true" />{/if}
        <bdi class="words">{member.name}</bdi>
    </button>
{:else}
    <button class="button primary join" aria-label={t("Join class")} onclick={() => view.open()}
        ><Users size={15} aria-hidden="true" /><span class="words">{t("Join class")}</span></button
    >
{/if}

<style>
    .button {
        flex: none;
        padding-inline: 7px;
    }
    .join {
        margin-right: 4px;
    }
    .button.raised {
        background: var(--warn-soft);
        color: var(--warn);
    }
    .words {
        max-width: 130px;
        overflow: hidden;
        text-overflow: ellipsis;
    }
    @media (max-width: 799px) {
        .words {
            display: none;
        }
    }
    /* the raised hand's dialog leads to them too */
    @media (max-width: 599px) {
        .messages {
            display: none;
        }
    }
    /* the countdown needs the room, and the start page has the same button */
    @media (max-width: 479px) {
        .in-exam {
            display: none;
        }
    }
</style>
