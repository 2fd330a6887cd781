<script lang="ts">
    import { textWithAdviceOf } from "../../../shared/errors";
    import { msg } from "../../../shared/i18n/message";
    import { t, translate } from "../../../shared/i18n/translate";
    import { getWorkbench } from "../context";
    import Rich from "../translation/Rich.svelte";
    import CommandLine from "./CommandLine.svelte";
    import CassandraTokens from "./CassandraTokens.svelte";
    import ContainerRows from "./ContainerRows.svelte";
    import CopyTable from "./CopyTable.svelte";
    import Hosts from "./hosts/Hosts.svelte";
    import HdfsBlocks from "./HdfsBlocks.svelte";
    import KafkaPartitions from "./KafkaPartitions.svelte";
    import LinkControls from "./LinkControls.svelte";
    import LinkMap from "./LinkMap.svelte";
    import RingPicture from "./RingPicture.svelte";
    import Tasks from "./Tasks.svelte";
    import Timeline from "./Timeline.svelte";
    import Topics from "./Topics.svelte";
    import { NO_PROJECT } from "./cluster-view.svelte";

    const workbench = getWorkbench();
    const view = workbench.cluster;

    $effect(() => {
        const timer = setInterval(() => view.tick(), 1_000);
        return () => clearInterval(timer);
    });
</script>

<section class="side-pane" aria-label={t("Cluster")}>
    <div class="side-bar">
        {#if view.projects.length > 1}
            <select
                aria-label={t("Compose project")}
                value={view.project}
                onchange={event => view.choose(event.currentTarget.value)}
            >
                {#each view.projects as project (project)}
                    <option value={project}>{project === NO_PROJECT ? t("Other containers") : project}</option>
                {/each}
            </select>
        {:else}
            <span class="project">{view.project || (view.hosts.length > 0 ? t("Hosts") : t("Containers"))}</span>
        {/if}
        <button
            class="button"
            disabled={!view.hasFaults}
            onclick={() => void view.make({ kind: "heal-all" })}
            {@attach view.tells(() => ({ kind: "heal-all" }))}>{t("Heal all")}</button
        >
    </div>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
    <div class="side-body" tabindex="0" role="group" aria-label={t("Containers")}>
        {#if view.state.problem}
            <p class="problem" role="alert">{translate(textWithAdviceOf(view.state.problem))}</p>
        {/if}
        {#if view.hosts.length > 0}<div class="part"><Hosts /></div>{/if}
        {#if view.nodes.length > 0}
            <div class="part links">
                {#if view.kafka.length > 0}<div class="beside"><KafkaPartitions /></div>{/if}
                {#if view.cassandra.length > 0}<div class="beside"><CassandraTokens /></div>{/if}
                {#if view.hdfs.length > 0}<div class="beside"><HdfsBlocks /></div>{/if}
                <div class="map"><LinkMap /></div>
                <div class="beside">
                    <LinkControls />
                    <ContainerRows />
                </div>
            </div>
            {#if view.stores.length > 0}
                <!-- the ring first: it explains the copies, which can be a long list -->
                {#if view.isDivided}<div class="part"><RingPicture /></div>{/if}
                <div class="part"><CopyTable /></div>
                <div class="part"><Timeline /></div>
            {/if}
            {#if view.brokers.length > 0}<div class="part"><Topics /></div>{/if}
            {#if view.masters.length > 0}<div class="part"><Tasks /></div>{/if}
        {:else if view.hosts.length === 0}
            <div class="nothing">
                {#if view.state.faults}
                    <h2>{t("No containers yet")}</h2>
                    <p>
                        <Rich
                            text={msg(
                                "Start some with <code>docker compose up -d</code>. They appear here with the links between them.",
                            )}
                        />
                    </p>
                {:else}
                    <h2>
                        {workbench.machine.state.kind === "ready"
                            ? t("Looking for containers")
                            : t("The machine is not ready yet")}
                    </h2>
                {/if}
            </div>
        {/if}
    </div>
    {#if view.nodes.length > 0 || view.hosts.length > 0}<CommandLine />{/if}
</section>

<style>
    .side-bar {
        justify-content: space-between;
        gap: 8px;
        padding-left: 12px;
        font-size: var(--text-s);
    }
    .project {
        overflow: hidden;
        color: var(--ink-2);
        text-overflow: ellipsis;
        white-space: nowrap;
    }
    .side-bar .button {
        min-height: 26px;
        padding: 1px 10px;
    }
    .part {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        gap: 8px;
        padding: 12px;
    }
    .side-body {
        container-type: size;
    }
    .beside {
        display: grid;
        align-content: start;
        gap: 8px;
    }
    @container (min-width: 600px) {
        .links {
            grid-template-columns: repeat(2, minmax(0, 1fr));
            gap: 0 24px;
        }
        .map {
            grid-area: 1 / 1 / span 3;
        }
        .beside:not(:last-child) {
            margin-bottom: 12px;
        }
    }
    .part + .part {
        border-top: 1px solid var(--line);
    }
    .part :global(h2) {
        font-size: var(--text-m);
    }
    .part :global(.choose) {
        max-width: 100%;
        overflow: hidden;
        padding: 0;
        border: 0;
        background: none;
        color: var(--accent);
        text-overflow: ellipsis;
        white-space: nowrap;
        cursor: pointer;
    }
    .part :global(.choose:hover) {
        text-decoration: underline;
    }
    .part :global(.choose[aria-pressed="true"]) {
        font-weight: 600;
    }
    .problem {
        padding: 10px 12px;
        background: var(--fail-soft);
        color: var(--fail);
        font-size: var(--text-s);
    }
</style>
