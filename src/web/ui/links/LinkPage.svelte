<script lang="ts">
    import { t } from "../../../shared/i18n/translate";
    import Mark from "../header/Mark.svelte";
    import { START_ADDRESS } from "../routes/address";
    import InsteadOfLesson from "../status/InsteadOfLesson.svelte";
    import { pageAddress } from "./addresses";
    import type { LinkOffer } from "./link-offer";
    import LinkQuestion from "./LinkQuestion.svelte";
    import { problemText } from "./words";

    let { offer }: { offer: Promise<LinkOffer> } = $props();
</script>

<svelte:head><title>{t("Open a link")} · Drydock</title></svelte:head>

{#await offer then read}
    <main>
        <div><Mark size={36} /><LinkQuestion offer={read} /></div>
    </main>
{:catch thrown}
    <InsteadOfLesson title={t("This link cannot be opened")}>
        <p role="alert">{problemText(thrown)}</p>
        <a href={pageAddress(START_ADDRESS)}>{t("Go to the courses")}</a>
    </InsteadOfLesson>
{/await}

<style>
    main {
        display: grid;
        align-content: safe center;
        height: 100%;
        padding: 24px 16px;
        overflow: auto;
    }
    div {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        gap: 12px;
        width: min(600px, 100%);
        margin: 0 auto;
    }
    p {
        overflow-wrap: anywhere;
    }
</style>
