<script lang="ts">
    import { reportsOf } from "../../cluster/systems/kafka";
    import { getWorkbench } from "../context";

    const view = getWorkbench().cluster;
</script>

<h2>Partitions</h2>
{#each reportsOf(view.kafka) as { containers, partitions } (containers[0])}
    <table>
        <caption>According to {containers.map(view.label).join(", ")}</caption>
        <thead>
            <tr><th scope="col">Partition</th><th scope="col">Leader</th><th scope="col">In sync</th></tr>
        </thead>
        <tbody>
            {#each partitions as { topic, partition, leader, replicas, inSync }, index (index)}
                {@const behind = replicas.filter(id => !inSync.includes(id))}
                <tr>
                    <th scope="row">{topic}-{partition}</th>
                    <td class:bad={leader === undefined}>{leader ?? "none"}</td>
                    <td>
                        {inSync.join(", ")}
                        {#if behind.length > 0}<span class="bad">not {behind.join(", ")}</span>{/if}
                    </td>
                </tr>
            {:else}
                <tr><td colspan="3">No topics yet.</td></tr>
            {/each}
        </tbody>
    </table>
{:else}
    <p>No broker responds.</p>
{/each}

<style>
    table,
    p {
        font-size: var(--text-s);
    }
    table {
        border-collapse: collapse;
        text-align: left;
    }
    caption,
    thead {
        color: var(--ink-3);
        font-size: var(--text-xs);
        text-align: left;
    }
    th,
    td {
        padding: 4px 6px 4px 0;
        font-weight: 400;
    }
    tbody tr {
        border-top: 1px solid var(--line);
        overflow-wrap: anywhere;
    }
    .bad {
        color: var(--fail);
    }
</style>
