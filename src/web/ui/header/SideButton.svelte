<script lang="ts">
    import PanelRight from "@lucide/svelte/icons/panel-right";
    import { t } from "../../../shared/i18n/translate";
    import { getWorkbench } from "../context";

    const workbench = getWorkbench();
</script>

<button
    class="icon-button"
    aria-label={t("Preview and network")}
    title={t("Preview and network")}
    aria-pressed={workbench.panes.sideShown}
    onclick={() => workbench.panes.showSide(!workbench.panes.sideShown)}><PanelRight size={17} /></button
>
