<script lang="ts">
    import { t } from "../../../../shared/i18n/translate";
    import { card } from "./arrange";
    import { getGraph } from "./graph.svelte";
    import ThingButton from "./ThingButton.svelte";
    import type { ContainerThing } from "./things";
    import { isFailing, loadWords, portWords, publishedPorts, stateWords } from "./words";

    let { data }: { data: { thing: ContainerThing; compact: boolean } } = $props();
    const graph = getGraph();
    const { thing, compact } = $derived(data);
    const { container } = $derived(thing);
    const words = $derived(stateWords(container));
    const load = $derived(graph.inventory.loads.get(container.id));
    const ports = $derived(publishedPorts(container));
    const addresses = $derived(
        Object.entries(container.networks)
            .filter(([name]) => name !== "none")
            .map(([, { address }]) => address || t("no address")),
    );
    const paths = $derived(
        container.mounts
            .filter(({ kind }) => kind === "volume" || kind === "bind")
            .map(({ destination, readOnly }) =>
                readOnly ? t("{path} (read-only)", { path: destination }) : destination,
            ),
    );
    const lines = $derived(Array.from({ length: Math.max(addresses.length, paths.length) }, (_, index) => index));
</script>

<ThingButton
    {thing}
    shape="card"
    label={t("Container {name}, {state}", { name: thing.name, state: words || container.state })}
>
    <div
        class="inside {container.state}"
        class:compact
        class:failing={isFailing(container)}
        style:--padding="{card.padding}px"
        style:--name="{card.name}px"
        style:--line="{card.line}px"
    >
        <div class="name" aria-hidden="true">
            <span class="dot"></span>
            <b title={thing.name} translate="no">{thing.name}</b>
            <span class="state">{words || (compact ? ports.map(({ hostPort }) => `:${hostPort}`).join(" ") : "")}</span>
        </div>
        {#if !compact}
            <div class="line">
                <span class="image" translate="no" title={container.image}>{container.image}</span>
                <span class="end">{load && container.state === "running" ? loadWords(load) : ""}</span>
            </div>
            {#each lines as line (line)}
                <div class="line mono">
                    <span>{addresses[line]}</span><span class="end path" title={paths[line]}>{paths[line]}</span>
                </div>
            {/each}
            {#if ports.length > 0}
                <div class="line mono ports">{ports.map(portWords).join(", ")}</div>
            {/if}
        {/if}
    </div>
</ThingButton>

<style>
    .inside {
        padding: var(--padding) 10px;
        color: var(--ink-3);
        font-size: var(--text-xs);
    }
    .name,
    .line {
        display: flex;
        align-items: center;
        gap: 8px;
        height: var(--line);
        white-space: nowrap;
    }
    .name {
        gap: 7px;
        height: var(--name);
    }
    .compact {
        padding: 5px 10px;
    }
    b {
        overflow: hidden;
        color: var(--ink);
        font-size: var(--text-m);
        font-weight: 600;
        text-overflow: ellipsis;
    }
    .dot {
        width: 9px;
        height: 9px;
        flex: none;
        border: 2px solid var(--ink-3);
        border-radius: 50%;
    }
    .running .dot {
        border-color: var(--accent);
        background: var(--accent);
    }
    .paused .dot {
        border-color: var(--accent);
    }
    .failing .dot {
        border-color: var(--fail);
    }
    .state,
    .end {
        flex: none;
        margin-left: auto;
        font-variant-numeric: tabular-nums;
    }
    /* in a narrow card, the name goes before the state */
    .state {
        flex: 0 100 auto;
        overflow: hidden;
        text-overflow: ellipsis;
    }
    .failing .state {
        color: var(--fail);
        font-weight: 600;
    }
    .inside:not(.running, .paused) b {
        color: var(--ink-2);
    }
    .image,
    .path {
        overflow: hidden;
        text-overflow: ellipsis;
    }
    .path {
        flex: 0 1 auto;
    }
    .mono {
        font-family: var(--mono);
        font-size: 10.5px;
    }
    .ports {
        overflow: hidden;
        color: var(--accent);
        text-overflow: ellipsis;
    }
</style>
