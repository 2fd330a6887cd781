<script lang="ts">
    import { msg } from "../../../../shared/i18n/message";
    import { t } from "../../../../shared/i18n/translate";
    import Rich from "../../translation/Rich.svelte";
    import Box from "./Box.svelte";
    import type { Namespace, ReplicaSetBox } from "./namespaces";
    import PodCard from "./PodCard.svelte";
    import { portWords, selectorWords } from "./words";

    let { namespace }: { namespace: Namespace } = $props();
</script>

{#snippet replicaSet(set: ReplicaSetBox)}
    {@const { revision, ready, desired } = set}
    <Box
        kind="ReplicaSet"
        name={set.name}
        facts={revision === undefined
            ? t("{ready}/{desired} ready", { ready, desired })
            : t("revision {revision}, {ready}/{desired} ready", { revision, ready, desired })}
    >
        {#each set.pods as pod (pod.uid)}<PodCard {pod} />{/each}
    </Box>
{/snippet}

<h2>{t("Namespace {name}", { name: namespace.name })}</h2>
{#each namespace.deployments as deployment (deployment.uid)}
    <Box
        kind="Deployment"
        name={deployment.name}
        facts={t("{ready}/{desired} ready", { ready: deployment.ready, desired: deployment.desired })}
    >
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
            <p class="quiet">{t("No selector")}</p>
        {:else if service.pods.length === 0}
            <p class="unmatched">
                <Rich text={msg("The selector <code>{selector}</code> matches no Pods.", { selector })} />
            </p>
        {:else}
            <p class="quiet"><Rich text={msg("The selector <code>{selector}</code> matches:", { selector })} /></p>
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
