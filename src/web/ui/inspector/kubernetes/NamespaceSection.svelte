<script lang="ts">
    import Box from "./Box.svelte";
    import type { Namespace, ReplicaSetBox } from "./namespaces";
    import PodCard from "./PodCard.svelte";
    import { portWords, selectorWords } from "./words";

    let { namespace }: { namespace: Namespace } = $props();
</script>

{#snippet replicaSet(set: ReplicaSetBox)}
    {@const revision = set.revision === undefined ? "" : `revision ${set.revision}, `}
    <Box kind="ReplicaSet" name={set.name} facts="{revision}{set.ready}/{set.desired} ready">
        {#each set.pods as pod (pod.uid)}<PodCard {pod} />{/each}
    </Box>
{/snippet}

<h2>Namespace {namespace.name}</h2>
{#each namespace.deployments as deployment (deployment.uid)}
    <Box kind="Deployment" name={deployment.name} facts="{deployment.ready}/{deployment.desired} ready">
        {#each deployment.replicaSets as set (set.uid)}{@render replicaSet(set)}{/each}
    </Box>
{/each}
{#each namespace.replicaSets as set (set.uid)}{@render replicaSet(set)}{/each}
{#each namespace.pods as pod (pod.uid)}<PodCard {pod} withOwner />{/each}
{#each namespace.services as service (service.uid)}
    {@const selector = selectorWords(service.selector)}
    <Box kind="Service" name={service.name} facts={service.type}>
        {#each service.ports as port, index (index)}<p class="quiet">{portWords(port)}</p>{/each}
        {#if selector === ""}
            <p class="quiet">No selector</p>
        {:else if service.pods.length === 0}
            <p class="unmatched">The selector <code>{selector}</code> matches no Pods.</p>
        {:else}
            <p class="quiet">The selector <code>{selector}</code> matches:</p>
            {#each service.pods as pod (pod.uid)}<PodCard {pod} />{/each}
        {/if}
    </Box>
{/each}

<style>
    h2 {
        margin-top: 12px;
        color: var(--ink-2);
        font-size: var(--text-s);
    }
    .quiet {
        color: var(--ink-2);
    }
    .unmatched {
        margin-top: 4px;
        padding: 4px 6px;
        border-radius: var(--radius);
        background: var(--warn-soft);
        color: var(--warn);
    }
</style>
