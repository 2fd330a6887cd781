<script lang="ts">
    let { size = 20 }: { size?: number } = $props();
</script>

<!-- A hull in its dock. -->
<svg width={size} height={size} viewBox="0 0 24 24" aria-hidden="true">
    <path
        d="M3 4.5v12.5a3 3 0 0 0 3 3h12a3 3 0 0 0 3-3V4.5"
        fill="none"
        stroke="currentColor"
        stroke-width="2.2"
        stroke-linecap="round"
    />
    <path d="M6.8 8h10.4l-1.5 7.200H8.300z" fill="var(--accent)" />
</svg>

<style>
    svg {
        display: block;
        flex: none;
    }
</style>
