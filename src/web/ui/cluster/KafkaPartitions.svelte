<script lang="ts">
    import { reportsOf } from "../../../course/format/cluster-setup/kinds/kafka/roles";
    import { getWorkbench } from "../context";
    import ReportTable from "./ReportTable.svelte";

    const view = getWorkbench().cluster;
</script>

<h2>Partitions</h2>
{#each reportsOf(view.kafka) as { containers, partitions } (containers[0])}
    <ReportTable source={containers.map(view.label).join(", ")} columns={["Partition", "Leader", "In sync"]}>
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
    </ReportTable>
{:else}
    <p>No broker responds.</p>
{/each}

<style>
    p {
        font-size: var(--text-s);
    }
</style>
