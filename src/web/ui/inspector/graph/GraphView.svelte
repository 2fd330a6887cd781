<script lang="ts">
    import ListTree from "@lucide/svelte/icons/list-tree";
    import Workflow from "@lucide/svelte/icons/workflow";
    import { untrack } from "svelte";
    import { textWithAdviceOf } from "../../../../shared/errors";
    import { msg } from "../../../../shared/i18n/message";
    import { t, translate } from "../../../../shared/i18n/translate";
    import { getWorkbench } from "../../context";
    import Rich from "../../translation/Rich.svelte";
    import Details from "./Details.svelte";
    import { Graph, setGraph } from "./graph.svelte";
    import Picture from "./Picture.svelte";
    import Tree from "./Tree.svelte";
    import { countWords } from "./words";

    const workbench = getWorkbench();
    const graph = new Graph(workbench.lab.lab);
    setGraph(graph);

    const { known, problem, containers, volumes } = $derived(graph.inventory);
    /** Without the engine's own that nobody uses. */
    const networks = $derived(new Set(graph.groups.flatMap(group => group.networks.map(({ key }) => key))));
    const empty = $derived(graph.groups.length === 0);
    const changes = $derived(graph.inventory.changes);
    $effect(() => {
        const news = changes;
        untrack(() => graph.light(news));
    });
</script>

<div class="graph">
    <div class="head">
        <!-- what a screen reader hears of a command -->
        <span class="news" role="status">{graph.news}</span>
        {#if graph.news === "" && known}
            <span class="count">{countWords(containers.length, networks.size, volumes.length)}</span>
        {/if}
        <button
            class="icon-button"
            aria-label={graph.asTree ? t("Show as a picture") : t("Show as a tree")}
            title={graph.asTree ? t("Show as a picture") : t("Show as a tree")}
            onclick={() => (graph.asTree = !graph.asTree)}
            >{#if graph.asTree}<Workflow size={15} aria-hidden="true" />{:else}<ListTree
                    size={15}
                    aria-hidden="true"
                />{/if}</button
        >
    </div>
    {#if problem}<p class="problem" role="alert">{translate(textWithAdviceOf(problem))}</p>{/if}
    <div class="body">
        <div class="things">
            {#if !known}
                <div class="nothing">
                    <h2>
                        {workbench.machine.state.kind === "ready"
                            ? t("Asking the engine")
                            : t("The machine is not ready yet")}
                    </h2>
                </div>
            {:else if graph.asTree && !empty}
                <Tree />
            {:else if !graph.asTree}
                <!-- made before there is anything to show: with the first container it would block the page -->
                <div class="picture" class:empty><Picture /></div>
            {/if}
            {#if known && empty}
                <div class="nothing">
                    <h2>{t("No containers yet")}</h2>
                    <p>
                        <Rich
                            text={msg(
                                "Start one with <code>docker run</code>. It appears here with its network, its volumes and its ports.",
                            )}
                        />
                    </p>
                </div>
            {/if}
        </div>
        {#if graph.chosen}
            <div class="details">
                {#key graph.chosen.key}<Details thing={graph.chosen} />{/key}
            </div>
        {/if}
    </div>
</div>

<style>
    .graph {
        display: flex;
        flex-direction: column;
        height: 100%;
        min-height: 0;
    }
    .head {
        display: flex;
        align-items: center;
        gap: 8px;
        height: 32px;
        flex: none;
        padding: 0 6px 0 12px;
        color: var(--ink-3);
        font-size: var(--text-s);
    }
    .news,
    .count {
        overflow: hidden;
        text-overflow: ellipsis;
        white-space: nowrap;
    }
    .news {
        color: var(--accent);
        font-weight: 600;
    }
    .head .icon-button {
        margin-left: auto;
    }
    .body {
        display: flex;
        flex-direction: column;
        flex: 1;
        min-height: 0;
    }
    .things {
        position: relative;
        flex: 1 1 0;
        min-width: 0;
        min-height: 0;
    }
    .picture {
        position: absolute;
        inset: 0;
    }
    .picture.empty {
        visibility: hidden;
    }
    .details {
        flex: 0 1 52%;
        min-height: 0;
        border-top: 1px solid var(--line);
    }
    @container (min-width: 660px) {
        .body {
            flex-direction: row;
        }
        .details {
            flex: 0 0 340px;
            border-top: 0;
            border-left: 1px solid var(--line);
        }
    }
    .problem {
        padding: 10px 12px;
        background: var(--fail-soft);
        color: var(--fail);
        font-size: var(--text-s);
    }
</style>
