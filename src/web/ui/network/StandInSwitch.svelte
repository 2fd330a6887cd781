<script lang="ts">
    import Replace from "@lucide/svelte/icons/replace";
    import { t } from "../../../shared/i18n/translate";
    import { getWorkbench } from "../context";
    import Switch from "./Switch.svelte";
    import SwitchRow from "./SwitchRow.svelte";

    const view = getWorkbench().network;
    const on = $derived(view.standIns !== "off");
</script>

<SwitchRow>
    <Replace size={16} aria-hidden="true" />
    <p>
        <strong id="stand-ins-name">{t("Stand-ins")}</strong>
        <span id="stand-ins-words"
            >{#if view.standIns === "lesson"}{t(
                    "This lesson lets the nearest image or package version stand in for one that is missing.",
                )}
            {:else if on}{t("The nearest image or package version stands in for one that is missing.")}
            {:else}{t("Off. Requests for a missing image or package version fail.")}{/if}</span
        >
    </p>
    <Switch
        {on}
        labelledby="stand-ins-name"
        describedby="stand-ins-words"
        disabled={view.standIns === "lesson"}
        onclick={() => view.setStandIns(!on)}
    />
</SwitchRow>
