<!-- A part of the page whose code is loaded when it is first shown. -->
<script lang="ts" generics="Props extends Record<string, unknown>">
    import type { Component } from "svelte";
    import { t } from "../../../shared/i18n/translate";

    let { load, props }: { load: () => Promise<{ default: Component<Props> }>; props?: Props } = $props();
    /** Counts attempts: what could not be loaded is asked for again. */
    let attempt = $state(0);
    const loading = $derived((void attempt, load()));
</script>

{#await loading then { default: Part }}
    <Part {...props as Props} />
{:catch}
    <div class="nothing">
        <h2>{t("This part of the page could not be loaded")}</h2>
        <p>{t("Check the connection.")}</p>
        <button class="button" onclick={() => attempt++}>{t("Try again")}</button>
    </div>
{/await}
