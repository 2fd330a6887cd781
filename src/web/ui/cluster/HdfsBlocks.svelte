<script lang="ts">
    import { msg } from "../../../shared/i18n/message";
    import { t } from "../../../shared/i18n/translate";
    import { getWorkbench } from "../context";
    import Rich from "../translation/Rich.svelte";
    import ReportTable from "./ReportTable.svelte";

    const view = getWorkbench().cluster;
    const nameAt = (address: string): string =>
        view.label(view.nodes.find(({ addresses }) => Object.values(addresses).includes(address))?.name ?? address);
</script>

<h2>{t("Blocks")}</h2>
{#each view.hdfs as { container, silent, answer } (container)}
    <ReportTable
        caption={silent
            ? t("According to {source}, when it last responded", { source: view.label(container) })
            : t("According to {source}", { source: view.label(container) })}
        columns={[t("Block", undefined, "part of a file"), t("Replicas")]}
    >
        {#each answer.blocks as { file, index, addresses }, row (row)}
            <tr>
                <th scope="row">{file} #{index}</th>
                <td class:bad={addresses.length === 0}
                    >{addresses.map(nameAt).join(", ") || t("missing", undefined, "block of a file")}</td
                >
            </tr>
        {/each}
        {#if !answer.complete}
            <tr><td colspan="2"><Rich text={msg("<code>hdfs fsck</code> lists the rest.")} /></td></tr>
        {:else if answer.blocks.length === 0}
            <tr><td colspan="2">{t("No blocks yet.")}</td></tr>
        {/if}
    </ReportTable>
{/each}
