<!-- Below the header of every page: who is watching or asks to, the terminal that is presented, new feedback and unread messages. -->
<script lang="ts">
    import Sentence from "../lesson/Sentence.svelte";
    import { msg, type Message } from "../../../shared/i18n/message";
    import { t } from "../../../shared/i18n/translate";
    import type { SharingState } from "../../../classroom/api/live/sharing";
    import Rich from "../translation/Rich.svelte";
    import { getClassView } from "./class-view.svelte";
    import FeedbackNotice from "./FeedbackNotice.svelte";

    /** Characters of a message. The dialog has the rest. */
    const EXCERPT = 200;

    const view = getClassView();
    const { member, sharing, desk, presenter, presenting, presentation } = $derived(view);
    const actions = $derived(member?.link.sharing);
    const section = $derived(presenter?.section);
    const unread = $derived(
        [...(member?.inbox.messages ?? []), ...(member?.inbox.announcements ?? [])]
            .filter(({ staff, isRead }) => staff !== null && !isRead)
            .sort((one, other) => other.at - one.at),
    );

    $effect(() => member?.view && view.news.keepOnly(member.view.feedback ?? []));

    function watching({ staff, stage, isHere }: SharingState): Message {
        if (stage === "asked")
            return msg("<bdi>{staff}</bdi> asks to watch your terminal and your open file.", { staff });
        if (!isHere) return msg("<bdi>{staff}</bdi> is watching your terminal in another tab or browser.", { staff });
        if (stage === "watching")
            return msg("<bdi>{staff}</bdi> is watching your terminal and your open file.", { staff });
        return stage === "asked-to-type"
            ? msg("<bdi>{staff}</bdi> is watching, and asks to type in your terminal.", { staff })
            : msg("<bdi>{staff}</bdi> is watching, and can type in your terminal.", { staff });
    }

    function excerpt(text: string): string {
        const line = text.replace(/^```.*$/gm, "").replace(/\s+/g, " ");
        return line.length > EXCERPT ? `${line.slice(0, EXCERPT)}…` : line;
    }
</script>

{#snippet bdi(text: string)}<bdi>{text}</bdi>{/snippet}

<section aria-label={t("From your class")} aria-live="polite">
    {#if sharing && actions}
        <div class="watch">
            <p>
                <b><Rich text={watching(sharing)} {bdi} /></b>
                {#if sharing.stage === "asked"}
                    {desk ? t("That includes the terminal's earlier output.") : t("Open a lesson to allow it.")}
                {:else if sharing.stage === "asked-to-type" && sharing.isHere && !desk?.isInLesson}
                    {t("Return to your lesson to allow it.")}
                {/if}
            </p>
            {#if sharing.stage === "asked"}
                {#if desk}
                    <button class="button primary" onclick={() => actions.allowWatching(desk)}
                        >{t("Allow watching")}</button
                    >
                {/if}
                <button class="button" onclick={() => actions.stopWatching()}>{t("Decline")}</button>
            {:else}
                {#if sharing.stage === "asked-to-type" && sharing.isHere}
                    {#if desk?.isInLesson}<button class="button primary" onclick={() => actions.allowTyping()}
                            >{t("Allow typing")}</button
                        >{/if}
                    <button class="button" onclick={() => actions.stopTyping()}>{t("Decline")}</button>
                {:else if sharing.stage === "typing"}
                    <button class="button" onclick={() => actions.stopTyping()}>{t("Stop their typing")}</button>
                {/if}
                <button class="button" onclick={() => actions.stopWatching()}>{t("Stop sharing")}</button>
            {/if}
        </div>
    {/if}
    {#if presenter && presenting && desk}
        <div class:watch={presenting.kind !== "off"}>
            {#if presenting.kind === "off"}
                <p>
                    <b
                        >{section
                            ? t("Section {section} does not see this terminal.", { section })
                            : t("The class does not see this terminal.")}</b
                    >
                    {presenting.why ?? ""}
                </p>
                <button class="button primary" onclick={() => presenter.start(desk)}
                    >{section ? t("Show it to {section}", { section }) : t("Show it to the class")}</button
                >
            {:else}
                <p>
                    <b
                        >{presenting.kind === "on"
                            ? section
                                ? t("Section {section} sees this terminal.", { section })
                                : t("The class sees this terminal.")
                            : t("Connecting to the class server…")}</b
                    >
                </p>
                <button class="button" onclick={() => presenter.stop()}>{t("Stop showing")}</button>
            {/if}
        </div>
    {/if}
    {#if presentation && view.hidesPresentation}
        <div>
            <p><Rich text={msg("<bdi>{name}</bdi> is showing a terminal.", { name: presentation.name })} {bdi} /></p>
            <button class="button" onclick={() => (view.hidesPresentation = false)}
                >{t("Show it", undefined, "a terminal")}</button
            >
        </div>
    {:else if presentation}
        <p class="visually-hidden">{t("{name} is showing a terminal, beside yours.", { name: presentation.name })}</p>
    {/if}
    {#each view.exams.running ? [] : view.newFeedback.slice(0, 1) as lesson (lesson)}
        <div><FeedbackNotice {lesson} /></div>
    {/each}
    {#if unread[0] && view.dialog?.kind !== "messages"}
        {@const staff = unread[0].staff ?? ""}
        <div>
            <p>
                <b
                    ><Rich
                        text={"section" in unread[0]
                            ? msg("<bdi>{staff}</bdi> announces:", { staff })
                            : msg("<bdi>{staff}</bdi> writes:", { staff })}
                        {bdi}
                    /></b
                >
                <bdi><Sentence text={excerpt(unread[0].text)} /></bdi>
            </p>
            <button class="button" onclick={() => (view.dialog = { kind: "messages" })}
                >{t("Read {count, plural, one {# message} other {# messages}}", { count: unread.length })}</button
            >
        </div>
    {/if}
</section>

<style>
    section {
        flex: none;
    }
    /* The pages outside the lessons scroll below their header, and a student must always see who is watching. */
    :global(.page) > section {
        position: sticky;
        z-index: 4;
        top: 46px;
    }
    div {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 6px 8px;
        padding: 6px 16px;
        border-bottom: 1px solid var(--line);
        background: var(--accent-soft);
    }
    .watch {
        background: var(--warn-soft);
    }
    div > :global(p) {
        flex: 1 1 300px;
        min-width: 0;
        overflow: hidden;
        overflow-wrap: anywhere;
    }
    @media print {
        section {
            display: none;
        }
    }
</style>
