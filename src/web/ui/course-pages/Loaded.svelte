<!-- Content that a page fetches when it is shown, and again on request if that failed. -->
<script lang="ts" generics="Content">
    import { untrack, type Snippet } from "svelte";
    import { textWithAdviceOf } from "../../../shared/errors";
    import type { Translatable } from "../../../shared/i18n/message";
    import { t, translate } from "../../../shared/i18n/translate";
    import { language } from "../translation/language.svelte";

    interface Props {
        /** Shown while it loads. */
        waiting: Translatable;
        /** The heading if that fails. */
        failed: Translatable;
        load: () => Promise<Content>;
        children: Snippet<[Content]>;
    }
    let { waiting, failed, load, children }: Props = $props();
    let attempt = $state(0);
    // what `load` reads changes whenever progress is read, and the content must not flash for that
    const loading = $derived((void attempt, void language.chosen, untrack(load)));
</script>

{#await loading}
    <p role="status">{translate(waiting)}</p>
{:then content}
    {@render children(content)}
{:catch error}
    <h1>{translate(failed)}</h1>
    <p role="alert">{translate(textWithAdviceOf(error))}</p>
    <button class="button" onclick={() => attempt++}>{t("Try again")}</button>
{/await}

<style>
    h1 {
        font-size: var(--text-xl);
    }
    p {
        margin: 8px 0;
        color: var(--ink-2);
    }
</style>
