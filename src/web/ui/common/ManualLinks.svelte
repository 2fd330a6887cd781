<script lang="ts">
    import { siteUrl } from "../../../shared/browser/site";
    import { msg } from "../../../shared/i18n/message";
    import { MANUAL_FILE } from "../../offline/paths";
    import Rich from "../translation/Rich.svelte";

    const manual = siteUrl(MANUAL_FILE).href;
</script>

<!-- The manual is written beside the built page, so the development server has none. -->
{#if !import.meta.env.DEV}
    <p>
        <Rich text={msg("Read <book>the manual</book>, or see its page on <privacy>privacy</privacy>.")}>
            {#snippet book(text)}<a href={manual} target="_blank" rel="noopener">{text}</a>{/snippet}
            {#snippet privacy(text)}<a href="{manual}#/reference/privacy" target="_blank" rel="noopener">{text}</a
                >{/snippet}
        </Rich>
    </p>
{/if}

<style>
    p {
        margin-top: 8px;
        color: var(--ink-2);
    }
</style>
