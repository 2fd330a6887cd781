<script lang="ts">
    import HardDriveDownload from "@lucide/svelte/icons/hard-drive-download";
    import { t } from "../../../shared/i18n/translate";
    import { getShowOffline } from "./context";

    /** Opens the dialog for offline use and backups. Without `label`, it is an icon for a header. */
    let { label }: { label?: string } = $props();
    const show = getShowOffline();
</script>

{#if show && label}
    <button class="button" onclick={() => show()}><HardDriveDownload size={15} aria-hidden="true" />{label}</button>
{:else if show}
    <button
        class="icon-button"
        aria-label={t("Offline use and backup")}
        title={t("Offline use and backup")}
        onclick={() => show()}><HardDriveDownload size={17} /></button
    >
{/if}
