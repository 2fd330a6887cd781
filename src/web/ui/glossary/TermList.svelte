<script lang="ts">
    import type { Term } from "../../../course/format/glossary/terms";
    import { inlineHtml } from "../lesson/prose";

    /** Terms and their definitions in alphabetical order. `addressOf`: where a link to another term leads; on paper, nowhere. */
    interface Props {
        terms: readonly Term[];
        lang: string | undefined;
        addressOf?: (term: string) => string;
    }
    let { terms, lang, addressOf }: Props = $props();
    // not toSorted, which the browsers that can only read lessons lack
    const sorted = $derived([...terms].sort((one, other) => one.term.localeCompare(other.term, lang)));

    function link(holder: HTMLElement): void {
        for (const one of holder.querySelectorAll<HTMLAnchorElement>("a[data-term]")) {
            if (addressOf) one.href = addressOf(one.dataset.term!);
            else one.removeAttribute("href");
        }
    }
</script>

<dl {lang}>
    {#each sorted as { id, term, definition } (id)}
        <div data-defines={id} tabindex="-1">
            <dt>{term}</dt>
            <!-- eslint-disable-next-line svelte/no-at-html-tags -- inlineHtml sanitises -->
            <dd {@attach link}>{@html inlineHtml(definition)}</dd>
        </div>
    {/each}
</dl>

<style>
    div {
        display: flex;
        flex-wrap: wrap;
        gap: 2px 20px;
        padding: 0.6em 0;
        border-top: 1px solid var(--line);
        overflow-wrap: anywhere;
        break-inside: avoid;
    }
    dt {
        flex: 0 0 12em;
        max-width: 100%;
        overflow-wrap: break-word; /* so that a long term widens its column */
        font-weight: 600;
    }
    dd {
        flex: 1 1 20em;
    }
    dd :global(a:not([href])) {
        color: inherit;
    }
</style>
