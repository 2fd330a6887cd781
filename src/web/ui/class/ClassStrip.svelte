<!-- Below the header of every page: who is watching or asks to, the terminal that is presented, and unread messages. -->
<script lang="ts">
    import { plural } from "../common/format";
    import { getClassView } from "./class-view.svelte";

    /** Characters of a message. The dialog has the rest. */
    const EXCERPT = 200;

    const view = getClassView();
    const { member, sharing, desk, presenter, presenting, presentation } = $derived(view);
    const actions = $derived(member?.link.sharing);
    const audience = $derived(presenter?.section ? `Section ${presenter.section}` : "The class");
    const unread = $derived(
        [...(member?.inbox.messages ?? []), ...(member?.inbox.announcements ?? [])]
            .filter(({ staff, isRead }) => staff !== null && !isRead)
            .sort((one, other) => other.at - one.at),
    );

    function excerpt(text: string): string {
        const line = text.replace(/^```.*$/gm, "").replace(/\s+/g, " ");
        return line.length > EXCERPT ? `${line.slice(0, EXCERPT)}…` : line;
    }
</script>

<section aria-label="From your class" aria-live="polite">
    {#if sharing && actions}
        <div class="watch">
            <p>
                <b
                    ><bdi>{sharing.staff}</bdi>
                    {#if sharing.stage === "asked"}asks to watch your terminal and your open file.
                    {:else if !sharing.isHere}is watching your terminal in another tab or browser.
                    {:else if sharing.stage === "watching"}is watching your terminal and your open file.
                    {:else if sharing.stage === "asked-to-type"}is watching, and asks to type in your terminal.
                    {:else}is watching, and can type in your terminal.{/if}</b
                >
                {#if sharing.stage === "asked"}
                    {desk ? "That includes the terminal's earlier output." : "Open a lesson to allow it."}
                {:else if sharing.stage === "asked-to-type" && sharing.isHere && !desk?.isInLesson}
                    Return to your lesson to allow it.
                {/if}
            </p>
            {#if sharing.stage === "asked"}
                {#if desk}
                    <button class="button primary" onclick={() => actions.allowWatching(desk)}>Allow watching</button>
                {/if}
                <button class="button" onclick={() => actions.stopWatching()}>Decline</button>
            {:else}
                {#if sharing.stage === "asked-to-type" && sharing.isHere}
                    {#if desk?.isInLesson}<button class="button primary" onclick={() => actions.allowTyping()}
                            >Allow typing</button
                        >{/if}
                    <button class="button" onclick={() => actions.stopTyping()}>Decline</button>
                {:else if sharing.stage === "typing"}
                    <button class="button" onclick={() => actions.stopTyping()}>Stop their typing</button>
                {/if}
                <button class="button" onclick={() => actions.stopWatching()}>Stop sharing</button>
            {/if}
        </div>
    {/if}
    {#if presenter && presenting && desk}
        <div class:watch={presenting.kind !== "off"}>
            {#if presenting.kind === "off"}
                <p><b>{audience} does not see this terminal.</b> {presenting.why ?? ""}</p>
                <button class="button primary" onclick={() => presenter.start(desk)}
                    >Show it to {presenter.section ?? "the class"}</button
                >
            {:else}
                <p>
                    <b
                        >{presenting.kind === "on"
                            ? `${audience} sees this terminal.`
                            : "Connecting to the class server…"}</b
                    >
                </p>
                <button class="button" onclick={() => presenter.stop()}>Stop showing</button>
            {/if}
        </div>
    {/if}
    {#if presentation && view.hidesPresentation}
        <div>
            <p><bdi>{presentation.name}</bdi> is showing a terminal.</p>
            <button class="button" onclick={() => (view.hidesPresentation = false)}>Show it</button>
        </div>
    {:else if presentation}
        <p class="visually-hidden">{presentation.name} is showing a terminal, beside yours.</p>
    {/if}
    {#if unread[0] && view.dialog?.kind !== "messages"}
        <div>
            <p>
                <b><bdi>{unread[0].staff}</bdi> {"section" in unread[0] ? "announces" : "writes"}:</b>
                <bdi>{excerpt(unread[0].text)}</bdi>
            </p>
            <button class="button" onclick={() => (view.dialog = { kind: "messages" })}
                >Read {plural(unread.length, "message")}</button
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
    div > p {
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
