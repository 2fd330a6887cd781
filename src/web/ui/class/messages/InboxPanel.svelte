<script lang="ts">
    import { untrack } from "svelte";
    import { t } from "../../../../shared/i18n/translate";
    import { getClassView } from "../class-view.svelte";
    import type { Membership } from "../classroom";
    import MessageForm from "./MessageForm.svelte";
    import MessageList from "./MessageList.svelte";
    import OwnQuestion from "./OwnQuestion.svelte";

    let { member }: { member: Membership } = $props();
    const view = getClassView();
    const { inbox, mail } = $derived(member);
    const messages = $derived(
        [
            ...inbox.messages.map(({ id, staff, ...rest }) => ({
                ...rest,
                key: `message ${id}`,
                author: staff ?? t("You", undefined, "author of a message"),
                isOwn: staff === null,
            })),
            ...inbox.announcements.map(({ id, staff, section, ...rest }) => ({
                ...rest,
                key: `announcement ${id}`,
                author: staff,
                note: section === null ? t("to the class") : t("to {section}", { section }),
                isOwn: false,
            })),
        ].sort((one, other) => one.at - other.at),
    );
    const mayWrite = $derived(inbox.messages.length > 0 || (member.view?.hand ?? null) !== null);

    $effect(() => void (inbox && untrack(() => mail.markRead())));

    function run(command: string): void {
        view.close();
        // a tab would ask the shell to complete
        view.desk?.run(command.replaceAll("\t", "    "));
    }
</script>

<div class="form">
    <OwnQuestion />
    <MessageList label={t("Messages")} {messages} onrun={view.desk?.mayRun ? run : undefined} />
    {#if mayWrite}<MessageForm
            label={t("Your message to the staff")}
            send={draft => mail.send(draft)}
            bind:text={view.draft}
        />
    {:else}<p class="form-note">{t("To ask a question, raise your hand.")}</p>{/if}
</div>
