<!-- The view "graph" in a lesson with Kubernetes. -->
<script lang="ts">
    import { t } from "../../../../shared/i18n/translate";
    import Later from "../../common/Later.svelte";
    import ClusterPicture from "./ClusterPicture.svelte";

    const loadDocker = () => import("../graph/GraphView.svelte");
    let docker = $state(false);
</script>

<div class="kubernetes">
    <div class="choice" role="group" aria-label={t("What the graph shows")}>
        <button aria-pressed={!docker} onclick={() => (docker = false)}>Kubernetes</button>
        <button aria-pressed={docker} onclick={() => (docker = true)}>Docker</button>
    </div>
    <div class="body">
        {#if docker}<Later load={loadDocker} />{:else}<ClusterPicture />{/if}
    </div>
</div>

<style>
    .kubernetes {
        display: flex;
        flex-direction: column;
        height: 100%;
    }
    .choice {
        display: flex;
        gap: 4px;
        padding: 6px 10px 2px;
    }
    button {
        height: 26px;
        padding: 0 10px;
        border: 1px solid var(--line);
        border-radius: var(--radius);
        background: none;
        color: var(--ink-2);
        font-size: var(--text-s);
        cursor: pointer;
    }
    button:hover {
        background: var(--hover);
    }
    button[aria-pressed="true"] {
        border-color: var(--accent);
        color: var(--accent);
        font-weight: 600;
    }
    .body {
        position: relative;
        flex: 1;
        min-height: 0;
    }
</style>
