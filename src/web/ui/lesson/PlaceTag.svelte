<script lang="ts">
    import type { Place } from "../../../shared/domain/hosts";
    import { terminalOf } from "../../../course/format/solve-script";
    import { getWorkbench } from "../context";

    /** Where a line of the solution is typed. Nothing in a lesson without hosts. */
    let { line }: { line: { on?: Place } } = $props();
    const { proseActions } = getWorkbench();
    const place = $derived(proseActions.placeOf(terminalOf(line)));
</script>

{#if place !== undefined}<small>{place}</small>{/if}

<style>
    small {
        flex: none;
        margin-right: 6px;
        color: var(--ink-3);
        font-size: var(--text-s);
    }
</style>
