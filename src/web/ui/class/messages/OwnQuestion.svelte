<!-- What the student asked with their raised hand. -->
<script lang="ts">
    import { t } from "../../../../shared/i18n/translate";
    import { getClassView } from "../class-view.svelte";

    const view = getClassView();
    const question = $derived(view.member?.view?.question);
</script>

{#if question}<p class="typed"><b>{t("You asked:")}</b> <bdi>{question}</bdi></p>{/if}
