<!-- Containers share the kernel's clock. A node of labstore adds an error of its own to it, and this button sets that. -->
<script lang="ts">
    import Clock from "@lucide/svelte/icons/clock";
    import { t } from "../../../shared/i18n/translate";
    import type { StoreNode } from "../../../sandbox/cluster-state/cluster";
    import type { FaultChange } from "../../../sandbox/network-faults/faults";
    import { getWorkbench } from "../context";

    const { store }: { store: StoreNode } = $props();

    const view = getWorkbench().cluster;
    const { node, settings } = $derived(store.answer.status);
    const isWrong = $derived(settings.skew !== "0s");
    /** "1h0m0s" as "+1h". */
    const error = $derived(settings.skew.replace(/(?<=[hm])0[ms]/g, "").replace(/^(?=\d)/, "+"));
    const change: FaultChange = $derived({ kind: "skew", container: store.container, node, hours: isWrong ? 0 : 1 });
    const name = $derived(view.label(store.container));
    const title = $derived(
        isWrong
            ? t("The clock of {name} is off by {error}. Reset it", { name, error })
            : t("Put the clock of {name} an hour ahead", { name }),
    );
</script>

<button
    class="icon-button"
    class:wrong={isWrong}
    aria-label={title}
    {title}
    onclick={() => void view.make(change)}
    {@attach view.tells(() => change)}
    >{#if isWrong}{error}{/if}<Clock size={15} aria-hidden="true" /></button
>

<style>
    button.wrong {
        display: inline-flex;
        align-items: center;
        gap: 4px;
        width: auto;
        padding: 0 6px;
        color: var(--fail);
        font-weight: 600;
    }
</style>
