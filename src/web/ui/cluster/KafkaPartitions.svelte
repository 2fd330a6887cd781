<script lang="ts">
    import { list } from "../../../shared/i18n/message";
    import { t } from "../../../shared/i18n/translate";
    import { reportsOf } from "../../../course/format/cluster-setup/kinds/kafka/roles";
    import { getWorkbench } from "../context";
    import ReportTable from "./ReportTable.svelte";

    const view = getWorkbench().cluster;
</script>

<h2>{t("Partitions")}</h2>
{#each reportsOf(view.kafka) as { containers, partitions } (containers[0])}
    <ReportTable
        caption={t("According to {source}", { source: list(containers.map(view.label), "commas") })}
        columns={[t("Partition", undefined, "of a topic"), t("Leader"), t("In sync")]}
    >
        {#each partitions as { topic, partition, leader, replicas, inSync }, index (index)}
            {@const behind = replicas.filter(id => !inSync.includes(id))}
            <tr>
                <th scope="row">{topic}-{partition}</th>
                <td class:bad={leader === undefined}>{leader ?? t("none", undefined, "no leader")}</td>
                <td>
                    {inSync.join(", ")}
                    {#if behind.length > 0}<span class="bad"
                            >{t("not {brokers}", { brokers: list(behind, "commas") }, "not in sync")}</span
                        >{/if}
                </td>
            </tr>
        {:else}
            <tr><td colspan="3">{t("No topics yet.")}</td></tr>
        {/each}
    </ReportTable>
{:else}
    <p>{t("No broker responds.")}</p>
{/each}

<style>
    p {
        font-size: var(--text-s);
    }
</style>
