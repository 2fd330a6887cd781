<script lang="ts">
    import Check from "@lucide/svelte/icons/check";
    import CircleDot from "@lucide/svelte/icons/circle-dot";
    import Hourglass from "@lucide/svelte/icons/hourglass";
    import TriangleAlert from "@lucide/svelte/icons/triangle-alert";
    import { t } from "../../../../shared/i18n/translate";
    import type { Pod } from "../../../../sandbox/inspector/kubernetes/objects";
    import { healthOf, podWords } from "./words";

    /** `withOwner`: no box around the Pod shows its owner. */
    let { pod, withOwner = false }: { pod: Pod; withOwner?: boolean } = $props();
    const icons = { ready: CircleDot, completed: Check, waiting: Hourglass, failing: TriangleAlert };
    const health = $derived(healthOf(pod));
    const Icon = $derived(icons[health]);
</script>

<div class="pod" data-health={health} role="group" aria-label="Pod {pod.name}">
    <span class="icon"><Icon size={13} aria-hidden="true" /></span>
    <div>
        <p><span class="quiet">Pod</span> {pod.name}</p>
        <p><strong>{pod.status}</strong> <span class="quiet">{podWords(pod)}</span></p>
        {#if withOwner}
            <p class="quiet">
                {pod.owner
                    ? t("Controlled by {kind} {name}", { kind: pod.owner.kind, name: pod.owner.name })
                    : t("No controller")}
            </p>
        {/if}
    </div>
</div>

<style>
    .pod {
        --tone: var(--ink-2);
        display: grid;
        grid-template-columns: auto minmax(0, 1fr);
        gap: 6px;
        margin-top: 4px;
        padding: 4px 6px;
        border: 1px solid var(--line);
        border-radius: var(--radius);
        background: var(--chrome);
    }
    .pod[data-health="ready"] {
        --tone: var(--accent);
    }
    .pod[data-health="waiting"] {
        --tone: var(--warn);
        border: 1px dashed var(--line-graphic);
    }
    .pod[data-health="failing"] {
        --tone: var(--fail);
        background: var(--fail-soft);
    }
    .icon {
        display: flex;
        padding-top: 3px;
        color: var(--tone);
    }
    strong {
        color: var(--tone);
        font-weight: 600;
    }
    .quiet {
        color: var(--ink-2);
    }
</style>
