<script lang="ts">
    import { getWorkbench } from "../context";
    import ReportTable from "./ReportTable.svelte";

    const view = getWorkbench().cluster;
    const nameAt = (address: string): string =>
        view.label(view.nodes.find(({ addresses }) => Object.values(addresses).includes(address))?.name ?? address);
</script>

<h2>Blocks</h2>
{#each view.hdfs as { container, silent, answer } (container)}
    <ReportTable
        source={view.label(container) + (silent ? ", when it last responded" : "")}
        columns={["Block", "Replicas"]}
    >
        {#each answer.blocks as { file, index, addresses }, row (row)}
            <tr>
                <th scope="row">{file} #{index}</th>
                <td class:bad={addresses.length === 0}>{addresses.map(nameAt).join(", ") || "missing"}</td>
            </tr>
        {/each}
        {#if !answer.complete}
            <tr><td colspan="2"><code>hdfs fsck</code> lists the rest.</td></tr>
        {:else if answer.blocks.length === 0}
            <tr><td colspan="2">No blocks yet.</td></tr>
        {/if}
    </ReportTable>
{/each}
