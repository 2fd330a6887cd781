<script lang="ts">
    import Circle from "@lucide/svelte/icons/circle";
    import CircleCheck from "@lucide/svelte/icons/circle-check";
    import CircleDashed from "@lucide/svelte/icons/circle-dashed";
    import CircleX from "@lucide/svelte/icons/circle-x";
    import Lock from "@lucide/svelte/icons/lock";
    import { msg, type Message } from "../../../shared/i18n/message";
    import { translate } from "../../../shared/i18n/translate";
    import type { StepMark } from "./lesson-view.svelte";

    let { mark, current = false }: { mark: StepMark; current?: boolean } = $props();
    const words: Record<StepMark, Message> = {
        locked: msg("(locked)"),
        open: msg("(to do)"),
        failed: msg("(not yet)"),
        checking: msg("(checking)"),
        passed: msg("(passed)"),
    };
</script>

<span class="mark {mark}" class:current>
    {#if mark === "passed"}<CircleCheck size={18} aria-hidden="true" />
    {:else if mark === "failed"}<CircleX size={18} aria-hidden="true" />
    {:else if mark === "checking"}<CircleDashed size={18} aria-hidden="true" />
    {:else if mark === "locked"}<Lock size={16} aria-hidden="true" />
    {:else}<Circle size={18} aria-hidden="true" />{/if}
    <span class="visually-hidden">{translate(words[mark])}</span>
</span>

<style>
    .mark {
        display: inline-grid;
        place-items: center;
        width: 18px;
        height: 18px;
        flex: none;
        color: var(--ink-3);
    }
    .passed {
        color: var(--pass);
    }
    .failed {
        color: var(--fail);
    }
    .checking,
    .current.open {
        color: var(--accent);
    }
</style>
