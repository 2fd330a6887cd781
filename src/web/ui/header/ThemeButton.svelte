<script lang="ts">
    import Moon from "@lucide/svelte/icons/moon";
    import Sun from "@lucide/svelte/icons/sun";
    import type { Settings } from "../common/settings.svelte";

    let { settings }: { settings: Settings } = $props();
</script>

<button
    class="icon-button"
    aria-label={settings.dark ? "Use the light theme" : "Use the dark theme"}
    title={settings.dark ? "Light theme" : "Dark theme"}
    onclick={() => settings.toggleTheme()}
>
    {#if settings.dark}<Sun size={17} />{:else}<Moon size={17} />{/if}
</button>
