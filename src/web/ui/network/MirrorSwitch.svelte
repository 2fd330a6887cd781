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
        <strong id="mirror-name">{t("Mirror")}</strong>
        <span id="mirror-words"
            >{on
                ? t("This computer downloads real images and packages from their registries.")
                : t("Off. Images and packages come only from the catalogue.")}</span
        >
    </p>
    <Switch {on} labelledby="mirror-name" describedby="mirror-words" onclick={() => view.setMirror(!on)} />
</SwitchRow>
