<script lang="ts">
    import Moon from "@lucide/svelte/icons/moon";
    import Sun from "@lucide/svelte/icons/sun";
    import { t } from "../../../shared/i18n/translate";
    import type { Settings } from "../common/settings.svelte";

    let { settings }: { settings: Settings } = $props();
</script>

<button
    class="icon-button"
    aria-label={settings.dark ? t("Use the light theme") : t("Use the dark theme")}
    title={settings.dark ? t("Light theme") : t("Dark theme")}
    onclick={() => settings.toggleTheme()}
>
    {#if settings.dark}<Sun size={17} />{:else}<Moon size={17} />{/if}
</button>
