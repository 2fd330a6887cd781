<!-- In the strip below the header. -->
<script lang="ts">
    import { onMount } from "svelte";
    import { msg } from "../../../shared/i18n/message";
    import { t } from "../../../shared/i18n/translate";
    import { addressOf } from "../routes/address";
    import Rich from "../translation/Rich.svelte";
    import { getClassView } from "./class-view.svelte";

    let { lesson }: { lesson: string } = $props();
    const view = getClassView();
    const title = $derived(view.lesson(lesson)?.title);
    onMount(() => {
        if (title === undefined) void view.list.load();
    });
</script>

{#snippet bdi(text: string)}<bdi>{text}</bdi>{/snippet}

<p><b><Rich text={msg("Your feedback on <bdi>{title}</bdi> is ready.", { title: title ?? lesson })} {bdi} /></b></p>
<a class="button" href={addressOf(lesson)}>{t("Read the feedback")}</a>
<button class="button" onclick={() => view.news.dismiss(lesson)}>{t("Dismiss")}</button>
