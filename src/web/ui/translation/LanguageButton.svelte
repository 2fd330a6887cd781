<script lang="ts">
    import Languages from "@lucide/svelte/icons/languages";
    import { t } from "../../../shared/i18n/translate";
    import Later from "../common/Later.svelte";

    let shown = $state(false);
</script>

<button class="icon-button" aria-label={t("Language")} title={t("Language")} onclick={() => (shown = true)}
    ><Languages size={17} /></button
>
{#if shown}<Later load={() => import("./LanguageDialog.svelte")} props={{ onclose: () => (shown = false) }} />{/if}
