<script lang="ts">
    import { list } from "../../../../shared/i18n/message";
    import { t } from "../../../../shared/i18n/translate";
    import type { FaultNode } from "../../../../sandbox/network-faults/faults";
    import { getWorkbench } from "../../context";
    import { roleWords } from "../role-words";
    import TaskList from "./TaskList.svelte";
    import { controlsOf, cutFrom } from "./host-controls";

    const { container }: { container: FaultNode } = $props();
    const view = getWorkbench().cluster;
    const name = $derived(container.name);
    const host = $derived(view.state.swarm?.hosts.find(one => one.name === name));
    const fault = $derived.by(() => {
        if (container.state !== "running")
            return container.state === "paused"
                ? t("Paused", undefined, "state of a host")
                : t("Unplugged", undefined, "state of a host");
        const cut = cutFrom(name, view.hostLinks);
        return cut.length > 0 ? t("Cut off from {hosts}", { hosts: list(cut) }) : undefined;
    });
</script>

<div class="host" class:off={container.state !== "running"} role="group" aria-label={name}>
    <div class="head">
        <h2>{name}</h2>
        {#if host?.role}
            <span class="role" class:leader={host.role === "leader"}
                >{host.role === "none" ? t("in no swarm") : roleWords(host.role)}</span
            >
        {/if}
        {#if fault}<span class="fault">{fault}</span>{/if}
    </div>
    {#if host?.node}
        {@const { state, availability, unreachable } = host.node}
        {@const report = list([state, availability, ...(unreachable ? ["unreachable"] : [])], "commas")}
        <p>
            {view.state.swarm?.problem
                ? t("Last report: {report}", { report })
                : t("The swarm reports: {report}", { report })}
        </p>
        {#if host.tasks.length > 0}
            <TaskList tasks={host.tasks} label={t("Tasks on {host}", { host: name })} />
        {:else}
            <p>{t("No tasks")}</p>
        {/if}
    {/if}
    <div class="controls">
        <!-- by position, so that the focus stays when Unplug becomes Plug in -->
        {#each controlsOf(container, view.hostLinks) as control, index (index)}
            <button
                class="button"
                aria-label={control.label}
                onclick={() => void view.make(control.change)}
                {@attach view.tells(() => control.change)}>{control.title}</button
            >
        {/each}
    </div>
</div>

<style>
    .host {
        display: flex;
        flex-direction: column;
        gap: 6px;
        padding: 8px 10px 10px;
        border: 1px solid var(--line-strong);
        border-radius: var(--radius-l);
    }
    .off {
        border-style: dashed;
        background: var(--chrome);
    }
    .head,
    .controls {
        display: flex;
        flex-wrap: wrap;
        align-items: baseline;
        gap: 4px 6px;
    }
    .role {
        padding: 0 8px;
        border-radius: 10px;
        background: var(--sunken);
        color: var(--ink-2);
    }
    .leader {
        background: var(--accent-soft);
        color: var(--accent);
    }
    .fault {
        margin-left: auto;
        color: var(--fail);
        font-weight: 600;
    }
    p {
        color: var(--ink-2);
    }
    .controls {
        margin-top: auto;
    }
    .button {
        min-height: 26px;
        padding: 1px 8px;
        font-size: var(--text-s);
    }
</style>
