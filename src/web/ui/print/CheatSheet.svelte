<script lang="ts">
    import Rich from "../translation/Rich.svelte";
    import { msg } from "../../../shared/i18n/message";
    import type { RecapCommand } from "../../../course/format/recap/schema";
    import { inlineHtml } from "../lesson/prose";

    let { title, lang, commands }: { title: string; lang: string; commands: readonly RecapCommand[] } = $props();

    /** Pixels: 238 mm, a little less than the handout's margins leave of US Letter, which is shorter than A4. */
    const PAGE_HEIGHT = 900;
    /** Points. The longest cheat sheet that the format allows needs about 5. */
    const [LARGEST, SMALLEST] = [11, 4];

    /** Finds the largest text with which the sheet is one page, by laying it out as wide as A4. */
    function fit(sheet: HTMLElement): void {
        for (const link of sheet.querySelectorAll('a:not([data-link="web"])')) link.replaceWith(...link.childNodes);
        sheet.dataset.measuring = "";
        for (let size = LARGEST; size >= SMALLEST; size -= 0.25) {
            sheet.style.setProperty("--fitting", `${size}pt`);
            if (sheet.offsetHeight <= PAGE_HEIGHT) break;
        }
        delete sheet.dataset.measuring;
    }
</script>

<section class="cheat-sheet" {@attach fit}>
    <h1>
        <Rich text={msg("<name>{title}</name>: cheat sheet", { title })}
            >{#snippet name(text: string)}<span {lang}>{text}</span>{/snippet}</Rich
        >
    </h1>
    <dl {lang}>
        {#each commands as { command, does }, index (index)}
            <div>
                <dt><code>{command}</code></dt>
                <!-- eslint-disable-next-line svelte/no-at-html-tags -- inlineHtml sanitises -->
                <dd>{@html inlineHtml(does)}</dd>
            </div>
        {/each}
    </dl>
</section>

<style>
    section {
        font-size: 10.5pt;
        line-height: 1.3;
        overflow-wrap: anywhere;
    }
    h1 {
        margin-bottom: 10pt;
        font-size: 17pt;
    }
    dl {
        columns: 70mm 2;
        column-gap: 7mm;
    }
    div {
        padding: 0.4em 0;
        border-top: 1px solid var(--line-strong);
        break-inside: avoid;
    }
    dl :global(code) {
        font-size: 0.92em;
    }
    dt {
        font-weight: 600;
    }
    dd {
        color: var(--ink-2);
    }
    section:global([data-measuring]) {
        width: 177mm;
        font-size: var(--fitting);
    }
    @media print {
        section {
            width: 177mm;
            font-size: var(--fitting);
            break-inside: avoid;
        }
    }
</style>
