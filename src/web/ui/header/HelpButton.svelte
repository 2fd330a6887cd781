<script lang="ts">
    import CircleHelp from "@lucide/svelte/icons/circle-question-mark";
    import { t } from "../../../shared/i18n/translate";
    import { getWorkbench } from "../context";

    const workbench = getWorkbench();
</script>

<button class="icon-button" aria-label={t("Help")} title={t("Help (F1)")} onclick={() => (workbench.helpShown = true)}
    ><CircleHelp size={17} /></button
>
