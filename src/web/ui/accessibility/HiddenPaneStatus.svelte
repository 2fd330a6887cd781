<!-- Repeats the messages of hidden panes, whose own live regions are silent. -->
<script lang="ts">
    import LiveStatus from "./LiveStatus.svelte";

    const REGION = "[role=status], [role=alert], [aria-live=polite]";

    let { panes }: { panes: HTMLElement } = $props();
    let text = $state("");

    const regionOf = (node: Node): Element | null | undefined =>
        (node instanceof Element ? node : node.parentElement)?.closest(REGION);

    $effect(() => {
        const observer = new MutationObserver(changes => {
            const regions = new Set(changes.flatMap(({ target, addedNodes }) => [target, ...addedNodes]).map(regionOf));
            const changed = [...regions].filter(region => region?.closest("[hidden]"));
            if (changed.length > 0)
                text = changed
                    .map(region => region?.textContent)
                    .join(" ")
                    .trim();
        });
        observer.observe(panes, { subtree: true, childList: true, characterData: true });
        return () => observer.disconnect();
    });
</script>

<div class="visually-hidden"><LiveStatus {text} /></div>
