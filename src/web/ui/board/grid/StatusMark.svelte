<!-- Each status has a shape of its own, so that none depends on colour. One path, because a grid has thousands. -->
<script lang="ts" module>
    import type { CellStatus } from "../model/grid";

    const paths: Record<CellStatus | "unverified", string> = {
        unverified: "M7 1a6 6 0 1 0 0 12a6 6 0 1 0 0-12M5.2 5.4a1.8 1.8 0 1 1 1.8 2M7 9.9v.1",
        passed: "M2.5 7.5l3 3 6-7",
        working: "M4 2.5v9l7.5-4.5z",
        stuck: "M7 1.5l6 11h-12zM7 6v2.5M7 10.4v.1",
        failed: "M3 3l8 8M11 3l-8 8",
        held: "M5 3v8M9 3v8",
        open: "M5 7h4",
    };
</script>

<script lang="ts">
    let { status, isUnverified = false }: { status: CellStatus; isUnverified?: boolean } = $props();
    const shape = $derived(isUnverified ? "unverified" : status);
</script>

<svg class={shape} viewBox="0 0 14 14" aria-hidden="true"><path d={paths[shape]} /></svg>

<style>
    svg {
        width: 1.1em;
        height: 1.1em;
        flex: none;
        color: var(--ink-3);
        fill: none;
        stroke: currentColor;
        stroke-width: 1.5;
        stroke-linecap: round;
        stroke-linejoin: round;
        vertical-align: -0.18em;
    }
    .passed {
        color: var(--pass);
        stroke-width: 2;
    }
    .unverified {
        color: var(--ink-2);
        stroke-width: 1.2;
    }
    .working {
        color: var(--accent);
        fill: currentColor;
    }
    .held {
        color: var(--warn);
        stroke-width: 2;
    }
    .stuck,
    .failed {
        color: var(--fail);
    }
</style>
