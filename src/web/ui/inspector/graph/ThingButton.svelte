<!-- A thing in the picture that can be chosen. It is lit when it has just changed. -->
<script lang="ts">
    import type { Snippet } from "svelte";
    import { choosing } from "./choosing";
    import { getGraph } from "./graph.svelte";
    import type { Thing } from "./things";

    interface Props {
        thing: Thing;
        shape: "card" | "pill";
        /** Its kind, name and state. The accessible name continues with the content. */
        label: string;
        title?: string;
        children: Snippet;
    }
    let { thing, shape, label, title, children }: Props = $props();
    const graph = getGraph();
</script>

<div
    class={shape}
    class:lit={graph.isLit(thing.key)}
    {title}
    role="button"
    data-thing={thing.key}
    tabindex="-1"
    aria-pressed={graph.chosen?.key === thing.key}
    {@attach choosing(graph, thing.key)}
>
    <span class="visually-hidden" role="img" aria-label={label}></span>
    {@render children()}
</div>

<style>
    div {
        height: 100%;
        min-width: 0;
        cursor: pointer;
        pointer-events: all;
        outline: none;
    }
    .card {
        border-radius: var(--radius-l);
        background: var(--paper);
        box-shadow:
            0 0 0 1px var(--line-graphic),
            0 1px 3px rgb(20 26 40 / 0.07);
    }
    .card:hover {
        background: var(--chrome);
    }
    .pill {
        border-radius: 12px;
        background: var(--sunken);
        box-shadow: 0 0 0 1px var(--line-graphic);
    }
    .pill:hover {
        background: var(--hover);
    }
    div[aria-pressed="true"] {
        background: var(--accent-soft);
        box-shadow: 0 0 0 2px var(--accent);
    }
    div:focus-visible {
        box-shadow: var(--focus);
    }
    div.lit {
        animation: light 3s ease-out;
        box-shadow: 0 0 0 2px var(--accent);
    }
    @keyframes light {
        from {
            box-shadow:
                0 0 0 2px var(--accent),
                0 0 0 9px color-mix(in srgb, var(--accent) 35%, transparent);
        }
        40% {
            box-shadow:
                0 0 0 2px var(--accent),
                0 0 0 4px color-mix(in srgb, var(--accent) 20%, transparent);
        }
    }
    /* Forced colours remove shadows. */
    @media (forced-colors: active) {
        .card,
        .pill {
            outline: 1px solid ButtonText;
        }
        div:focus-visible {
            outline: 3px solid Highlight;
        }
    }
</style>
