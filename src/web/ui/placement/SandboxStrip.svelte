<!-- What the student should know of a sandbox that has not failed: the queue, a lost connection, or its coming end. -->
<script lang="ts">
    import { msg, type Message } from "../../../shared/i18n/message";
    import { t, translate } from "../../../shared/i18n/translate";
    import type { TimeLimit } from "../../../machine/remote/protocol";
    import { elapsed } from "../common/format";
    import { getWorkbench } from "../context";
    import Rich from "../translation/Rich.svelte";
    import type { Placement } from "./placement";

    /** Milliseconds. Most dropped connections are back sooner, and the strip moves all the panes. */
    const BRIEF_STALL = 4_000;
    const why: Record<TimeLimit, Message> = {
        idle: msg("You have not used your sandbox for a while."),
        hidden: msg("This tab has been in the background for a while."),
        total: msg("Your sandbox has nearly reached its time limit. You can start a fresh one afterwards."),
    };

    let { placement }: { placement: Placement } = $props();
    const { machine } = getWorkbench();
    const { position, expiry } = $derived(machine.sandbox);
    let now = $state(Date.now());

    $effect(() => {
        if (!expiry && !machine.stall) return;
        now = Date.now();
        const timer = setInterval(() => (now = Date.now()), 1_000);
        return () => clearInterval(timer);
    });
</script>

{#snippet fallBack()}<button class="button" onclick={() => placement.fallBack()}>{t("Run in this tab")}</button
    >{/snippet}

<section aria-label={t("Sandbox")} aria-live="polite">
    {#if machine.leaving}
        <div><p>{t("Saving your work. The page then reloads.")}</p></div>
    {:else if placement.onServer && machine.stall && now - machine.stall.since >= BRIEF_STALL}
        <div>
            <p>
                <b>{t("The connection to your sandbox is lost.")}</b>
                {t(
                    "The page keeps trying. You can also continue in this tab, with your files but without your containers.",
                )}
            </p>
            {@render fallBack()}
        </div>
    {:else if position}
        <div>
            <p>
                <b>{t("The server is full. You are number {position} in the queue.", { position })}</b>
                {t("Wait for a sandbox, or start now with the slower machine in this tab.")}
            </p>
            {@render fallBack()}
        </div>
    {:else if expiry}
        <div>
            <p>
                <b
                    ><Rich text={msg("Your sandbox ends in <timer>{time}</timer>.", { time: elapsed(expiry.at - now) })}
                        >{#snippet timer(time)}<span role="timer" aria-live="off">{time}</span>{/snippet}</Rich
                    ></b
                >
                {translate(why[expiry.limit])}
                {t("Your files and progress are kept; containers and images are not.")}
            </p>
            {#if expiry.limit !== "total"}
                <button class="button primary" onclick={() => placement.stay()}>{t("Keep it running")}</button>
            {/if}
        </div>
    {/if}
</section>

<style>
    div {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 6px 20px;
        padding: 8px 16px;
        border-bottom: 1px solid var(--line);
        background: var(--warn-soft);
        font-variant-numeric: tabular-nums;
    }
    p {
        flex: 1 1 300px;
    }
</style>
