<!-- Neither answer is preselected: one would send a classmate's work, the other would leave the student's own behind. -->
<script lang="ts">
    import { t } from "../../../shared/i18n/translate";
    import type { GuestWork } from "./classroom";

    let { work = $bindable() }: { work: GuestWork | undefined } = $props();
</script>

<fieldset>
    <legend>{t("This browser has work from before anybody signed in. Is it yours?")}</legend>
    <label class="form-choice"
        ><input type="radio" name="work" value="mine" required bind:group={work} />{t(
            "Yes, send it under my name",
        )}</label
    >
    <label class="form-choice"
        ><input type="radio" name="work" value="not-mine" required bind:group={work} />{t("No, leave it out")}</label
    >
</fieldset>
