<!-- A part of the page whose code is loaded when it is first shown. -->
<script lang="ts">
    import type { Component } from "svelte";

    let { load }: { load: () => Promise<{ default: Component }> } = $props();
    /** Counts attempts: what could not be loaded is asked for again. */
    let attempt = $state(0);
    const loading = $derived((void attempt, load()));
</script>

{#await loading then { default: Part }}
    <Part />
{:catch}
    <div class="nothing">
        <h2>This part of the page could not be loaded</h2>
        <p>Check the connection.</p>
        <button class="button" onclick={() => attempt++}>Try again</button>
    </div>
{/await}
