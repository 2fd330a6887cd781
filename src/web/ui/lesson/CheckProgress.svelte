<script lang="ts">
    import { msg } from "../../../shared/i18n/message";
    import type { RunningCheck } from "../../../course/checks/runner/run";
    import Sentence from "./Sentence.svelte";

    /** Milliseconds. Most checks are over sooner, and showing each would only be noise. */
    const NOTICEABLE = 300;

    /** Which of a step's checks is running. */
    let { running }: { running: RunningCheck | undefined } = $props();
    let shown = $state.raw<RunningCheck>();
    $effect(() => {
        const now = running;
        if (!now) return void (shown = undefined);
        const timer = setTimeout(() => (shown = now), NOTICEABLE);
        return () => clearTimeout(timer);
    });
</script>

<p class:visually-hidden={!shown}>
    {#if shown}<Sentence
            text={msg("Checking {number} of {total}: {what}", {
                number: shown.number,
                total: shown.of,
                what: shown.description,
            })}
        />{/if}
</p>

<style>
    p {
        color: var(--ink-2);
        font-size: var(--text-m);
        overflow-wrap: anywhere;
    }
</style>
