<script lang="ts">
    import { onDestroy } from "svelte";
    import { siteUrl } from "../../../../shared/browser/site";
    import { LIVE_LIMITS } from "../../../../classroom/api/live/protocol";
    import { connectTo } from "../../../../classroom/api/live/socket";
    import { Watcher } from "../../../../classroom/api/live/watcher";
    import Later from "../../common/Later.svelte";
    import type { Settings } from "../../common/settings.svelte";
    import { Watched } from "../../common/watched.svelte";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";

    interface Props {
        student: number;
        name: string;
        online: boolean;
        /** A colleague has the student's hand. */
        isClaimed: boolean;
        settings: Settings;
    }
    let { student, name, online, isClaimed, settings }: Props = $props();
    const view = getBoardView();
    /** Taking over clears the refusal that advised it. */
    const asking = $derived((void isClaimed, new Submission()));
    const closed = new AbortController();
    const load = () => import("../../class/live/RemoteTerminalView.svelte");
    let watcher = $state.raw<Watcher>();
    let isTooLong = $state(false);
    let toggle: HTMLElement;
    const watched = $derived(watcher && new Watched(watcher));
    const seen = $derived(watched?.state);
    const current = $derived(seen?.stage === "ended" ? undefined : seen);

    async function ask(): Promise<void> {
        const { ticket } = await view.client.call("board/watch", { student }, closed.signal);
        if (!closed.signal.aborted) watcher = new Watcher(connectTo(siteUrl("").href), ticket);
    }

    function stop(): void {
        watcher?.close();
        watcher = undefined;
    }

    const onkeys = (text: string): void => void (isTooLong = watcher?.type(text) === false);

    function leaveTerminal(event: KeyboardEvent): void {
        if (event.key !== "F6") return;
        event.preventDefault();
        toggle.focus();
    }

    /** Escape in a terminal belongs to its program, and must not close the dialog. */
    function keepOpen(event: KeyboardEvent): void {
        if (event.key === "Escape") event.preventDefault();
    }

    onDestroy(() => {
        closed.abort();
        stop();
    });
</script>

<svelte:window onkeydown={leaveTerminal} />

<section class="form" aria-label="Their screen">
    <p role="status">
        {#if !current && !online}The student is offline, so there is nothing to watch.
        {:else if !seen}The student must agree before you see their terminal and their open file.
        {:else if seen.stage === "ended"}{seen.why}
        {:else if seen.blocker === "no-page"}The student has no page open. They are asked as soon as they open one.
        {:else if seen.blocker === "hidden-terminal"}Your last keys were not typed, because the student cannot see the
            terminal. Ask again.
        {:else if seen.stage === "asked"}Waiting for the student to agree…
        {:else if seen.stage === "asked-to-type"}Waiting for the student to let you type…
        {:else if seen.stage === "typing"}You can type in the terminal, and F6 leaves it. Their transcript records your
            keys.
        {:else if seen.mayType}You are watching.
        {:else}You are watching. Nobody else can type in a challenge or an exam.{/if}
    </p>
    <div class="form-row">
        <button
            class="button"
            aria-disabled={!current && !online}
            bind:this={toggle}
            onclick={() => (current ? stop() : online && asking.run(ask))}
            >{!current ? "Ask to watch" : current.stage === "asked" ? "Cancel" : "Stop watching"}</button
        >
        {#if current?.stage === "watching" && current.mayType}
            <button class="button" onclick={() => watcher?.askToType()}>Ask to type</button>
        {/if}
        {#if current && current.stage !== "asked"}
            <label class="form-choice form-note"
                ><input
                    type="checkbox"
                    checked={settings.screenReader}
                    onchange={() => settings.toggleScreenReader()}
                />Screen reader mode</label
            >
        {/if}
    </div>
    <Problem text={asking.problem} />
    {#if watcher && current && current.stage !== "asked"}
        <div class="terminal" onkeydowncapture={keepOpen}>
            <Later
                {load}
                props={{
                    terminal: watcher.terminal,
                    settings,
                    label: `Terminal of ${name}`,
                    onkeys: current.stage === "typing" ? onkeys : undefined,
                }}
            />
        </div>
        {#if isTooLong}<Problem text="Nothing was typed. Paste at most {LIVE_LIMITS.keys} characters at once." />{/if}
        {#if current.file}
            <p class="typed"><b>{current.file.path}</b>{current.file.isCut ? " (only its beginning)" : ""}</p>
            <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
            <pre role="group" aria-label="Open file" tabindex="0" translate="no">{current.file.text}</pre>
        {:else}<p class="form-note">No file is open.</p>{/if}
    {/if}
</section>

<style>
    .terminal {
        height: 38dvh;
        min-height: 140px;
        overflow: hidden;
        border: 1px solid var(--line-strong);
        border-radius: var(--radius);
    }
    pre {
        max-height: 22dvh;
        padding: 10px 12px;
        overflow: auto;
        border-radius: var(--radius);
        background: var(--sunken);
        unicode-bidi: isolate;
    }
</style>
