<!-- The cluster is watched only while this exists. -->
<script lang="ts">
    import { textWithAdviceOf } from "../../../../shared/errors";
    import { t, translate } from "../../../../shared/i18n/translate";
    import { MOST_OBJECTS } from "../../../../sandbox/inspector/kubernetes/objects";
    import { Watched } from "../../common/watched.svelte";
    import { getWorkbench } from "../../context";
    import { namespacesOf } from "./namespaces";
    import NamespaceSection from "./NamespaceSection.svelte";

    const cluster = new Watched(getWorkbench().lab.lab.kubernetes);
    const { known, problem, truncated } = $derived(cluster.state);
    const namespaces = $derived(namespacesOf(cluster.state));
</script>

{#if known}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls, and has nothing else that takes the focus) -->
    <div class="picture" role="region" aria-label={t("Kubernetes objects")} tabindex="0">
        {#if problem}<p class="note" role="alert">{translate(textWithAdviceOf(problem))}</p>{/if}
        {#if truncated}<p class="note">
                {t("Only {count, number} objects of each kind are shown.", { count: MOST_OBJECTS })}
            </p>{/if}
        {#each namespaces as namespace (namespace.name)}<NamespaceSection {namespace} />{/each}
    </div>
{:else}
    <div class="nothing">
        <h2>{t("Waiting for the cluster")}</h2>
        {#if problem}<p>{translate(textWithAdviceOf(problem))}</p>{/if}
    </div>
{/if}

<style>
    .picture {
        position: absolute;
        inset: 0;
        overflow-y: auto;
        padding: 0 10px 12px;
        font-size: var(--text-s);
        overflow-wrap: anywhere;
    }
    .note {
        margin-top: 6px;
        padding: 6px 8px;
        border-radius: var(--radius);
        background: var(--warn-soft);
        color: var(--warn);
    }
</style>
