<script lang="ts">
    import { t } from "../../../../shared/i18n/translate";
    import { getWorkbench } from "../../context";
    import HostCard from "./HostCard.svelte";
    import TaskList from "./TaskList.svelte";
    import { problemWords } from "./problem-words";

    const view = getWorkbench().cluster;
    const swarm = $derived(view.state.swarm);
</script>

<div class="hosts">
    <div class="cards">
        {#each view.hosts as container (container.name)}<HostCard {container} />{/each}
    </div>
    {#if swarm && swarm.unplaced.length > 0}
        <h2>{t("Tasks without a node")}</h2>
        <TaskList tasks={swarm.unplaced} label={t("Tasks without a node")} />
    {/if}
    <p class="note">{t("The buttons run their commands on the VM, not on a host.")}</p>
    <div class="status" role="status">
        {#if swarm?.problem}<p class="warning">{problemWords(swarm.problem)}</p>{/if}
    </div>
</div>

<style>
    .hosts,
    .cards {
        display: grid;
        gap: 8px;
    }
    .hosts {
        grid-template-columns: minmax(0, 1fr);
        font-size: var(--text-s);
    }
    .cards {
        grid-template-columns: repeat(auto-fit, minmax(min(240px, 100%), 1fr));
    }
    .note {
        color: var(--ink-3);
    }
    /* always in view, and it moves no button from under the pointer when it appears */
    .status {
        position: sticky;
        bottom: 8px;
    }
    .warning {
        padding: 6px 10px;
        border-radius: var(--radius);
        background: var(--warn-soft);
        color: var(--warn);
        overflow-wrap: anywhere;
    }
</style>
