<script lang="ts">
    import type { ClusterKind } from "../../../shared/domain/cluster-kinds";
    import { clusterWords, memoryWarning } from "./cluster-words";

    /** `memory`: of the VM, in MB. */
    let { kind, memory }: { kind: ClusterKind; memory: number } = $props();
    const warning = $derived(memoryWarning(memory));
</script>

<p>
    {clusterWords(kind, memory)}
    {#if warning}<strong>{warning}</strong>{/if}
</p>

<style>
    p {
        color: var(--ink-3);
        font-size: var(--text-s);
    }
</style>
