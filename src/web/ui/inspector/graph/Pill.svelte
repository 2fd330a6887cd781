<script lang="ts">
    import Folder from "@lucide/svelte/icons/folder";
    import HardDrive from "@lucide/svelte/icons/hard-drive";
    import Network from "@lucide/svelte/icons/network";
    import ThingButton from "./ThingButton.svelte";
    import type { Thing } from "./things";
    import { shortName, thingWords } from "./words";

    let { data }: { data: { thing: Thing } } = $props();
    const { thing } = $derived(data);
    const icons = { container: HardDrive, network: Network, volume: HardDrive, folder: Folder };
    const Icon = $derived(icons[thing.kind]);
</script>

<div class="place {thing.kind}">
    <ThingButton {thing} shape="pill" title={thing.name} label={thingWords(thing)}>
        <div class="inside" translate="no">
            <Icon size={13} aria-hidden="true" />
            <span class="name" aria-hidden="true">{shortName(thing.name)}</span>
            {#if thing.detail !== ""}<span class="detail">{thing.detail}</span>{/if}
        </div>
    </ThingButton>
</div>

<style>
    .place {
        display: flex;
        height: 100%;
    }
    .place:not(.network) {
        flex-direction: row-reverse;
    }
    .inside {
        display: flex;
        align-items: center;
        gap: 6px;
        height: 100%;
        padding: 0 10px 0 6px;
        color: var(--ink-2);
        font-size: var(--text-s);
        white-space: nowrap;
    }
    .place:not(.network) .inside {
        flex-direction: row-reverse;
        padding: 0 6px 0 10px;
    }
    .name {
        overflow: hidden;
        font-weight: 500;
        text-overflow: ellipsis;
    }
    .detail {
        color: var(--ink-3);
        font-family: var(--mono);
        font-size: 10.5px;
    }
</style>
