<script lang="ts">
    import CloudDownload from "@lucide/svelte/icons/cloud-download";
    import { t } from "../../../shared/i18n/translate";
    import { getWorkbench } from "../context";
    import Switch from "./Switch.svelte";
    import SwitchRow from "./SwitchRow.svelte";

    const view = getWorkbench().network;
    const on = $derived(view.mirror === "on");
</script>

<SwitchRow>
    <CloudDownload size={16} aria-hidden="true" />
    <p>
        <strong id="mirror-name">{t("Internet access")}</strong>
        <span id="mirror-words"
            >{!on
                ? t("Off. The machine cannot connect to real hosts.")
                : view.isLesson
                  ? t("Lessons use it only for images and packages that the catalogue lacks.")
                  : t("The machine can connect to public hosts.")}</span
        >
    </p>
    <Switch {on} labelledby="mirror-name" describedby="mirror-words" onclick={() => view.setMirror(!on)} />
</SwitchRow>
