<script lang="ts">
    import { sentences } from "../../../shared/i18n/message";
    import { t, translate } from "../../../shared/i18n/translate";
    import { START_ADDRESS } from "../routes/address";
    import InsteadOfLesson from "../status/InsteadOfLesson.svelte";

    /** In place of a lesson that the page cannot get without its server. */
    let { message, advice }: { message: string; advice: string } = $props();
</script>

<!-- nothing else of the page has started, so nothing else follows the address -->
<svelte:window onhashchange={() => location.reload()} />

<InsteadOfLesson title={t("Not available offline")}>
    <p>{translate(sentences(message, advice))}</p>
    <p><a href={START_ADDRESS}>{t("All courses")}</a></p>
</InsteadOfLesson>
