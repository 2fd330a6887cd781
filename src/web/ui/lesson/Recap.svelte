<script lang="ts">
    import type { Snippet } from "svelte";
    import { locale, t } from "../../../shared/i18n/translate";
    import type { Recap } from "../../../course/format/recap/schema";

    /** `text` renders Markdown. */
    let { recap, lang, text }: { recap: Recap; lang: string | undefined; text: Snippet<[string]> } = $props();
</script>

<div class="recap" lang={locale()}>
    <h3>{t("Key points")}</h3>
    <ul {lang}>
        {#each recap.points as point, index (index)}<li>{@render text(point)}</li>{/each}
    </ul>
    {#if recap.commands.length > 0}
        <h3>{t("Commands")}</h3>
        <dl {lang}>
            {#each recap.commands as { command, does }, index (index)}
                <div>
                    <dt><code>{command}</code></dt>
                    <dd>{@render text(does)}</dd>
                </div>
            {/each}
        </dl>
    {/if}
    {#if recap.reading.length > 0}
        <h3>{t("Further reading")}</h3>
        <ul {lang}>
            {#each recap.reading as { title, url }, index (index)}
                <li><a href={url} data-link="web" target="_blank" rel="noopener noreferrer">{title}</a></li>
            {/each}
        </ul>
    {/if}
</div>

<style>
    .recap {
        --text-prose: 1em;
        overflow-wrap: anywhere;
    }
    h3 {
        margin: 1.1em 0 0.35em;
        font-size: 1em;
    }
    h3:first-child {
        margin-top: 0;
    }
    ul {
        padding-left: 1.3em;
    }
    li + li {
        margin-top: 0.35em;
    }
    dl > div {
        padding: 0.45em 0;
        border-top: 1px solid var(--line);
        break-inside: avoid;
    }
    dt code {
        font-size: 0.9em;
        font-weight: 600;
    }
    .recap dd :global(p),
    .recap li :global(p) {
        margin: 0;
    }
</style>
