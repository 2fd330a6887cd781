<script lang="ts">
    import { locale } from "../../../shared/i18n/translate";
    import { courseOf, isExamLesson } from "../../../course/format/lesson-address";
    import { getWorkbench } from "../context";
    import { showFigures } from "../figures/figures";
    import { defineTerms } from "../glossary/definitions";
    import { addressOfPage } from "../routes/address";
    import { namesTerminals } from "../terminal/places";
    import { showOutputs } from "./outputs";
    import { pressRun } from "./press-run";
    import { activate, proseHtml, type ProseActions } from "./prose";

    /** `folded`: it follows a question that has no answer yet. */
    let { markdown, folded = false }: { markdown: string; folded?: boolean } = $props();
    const workbench = getWorkbench();
    const lang = $derived(workbench.lesson.lesson.language);
    const actions: ProseActions = {
        ...workbench.proseActions,
        run: (command, options) => pressRun(workbench, command, options),
    };
    const numbered = $derived(namesTerminals(workbench.lesson.lesson));
    const active = $derived(activate(actions, workbench.code.colour, numbered));
    const html = $derived(proseHtml(markdown, workbench.picture));
    const outputs = $derived(showOutputs(folded));
    const definitions = $derived.by(() => {
        const { id, terms } = workbench.lesson.lesson;
        const hasPage = workbench.startPage !== undefined && !isExamLesson(id);
        return defineTerms(terms, hasPage ? term => addressOfPage("glossary", courseOf(id), term) : undefined);
    });
    const figures = (holder: HTMLElement) => void showFigures(holder);
</script>

<!-- the blocks' buttons are made once, in the language of the moment -->
{#key `${locale()} ${html}`}
    <div class="prose" {lang} {@attach active} {@attach outputs} {@attach figures} {@attach definitions}>
        <!-- eslint-disable-next-line svelte/no-at-html-tags -- proseHtml sanitises -->
        {@html html}
    </div>
{/key}

<style>
    .prose {
        position: relative;
        font-size: var(--text-prose);
        line-height: 1.62;
        color: var(--ink);
        overflow-wrap: break-word;
        hyphens: manual;
    }
    .prose :global(> * + *) {
        margin-top: 0.75em;
    }
    .prose :global(h3),
    .prose :global(h4) {
        margin-top: 1.3em;
        font-size: var(--text-prose);
    }
    .prose :global(ul),
    .prose :global(ol) {
        padding-left: 1.35em;
    }
    .prose :global(li + li) {
        margin-top: 0.3em;
    }
    .prose :global(li::marker) {
        color: var(--ink-3);
    }
    .prose :global(:not(pre) > code) {
        padding: 0.1em 0.34em;
        border: 1px solid var(--line);
        border-radius: 4px;
        background: var(--sunken);
        font-size: 0.86em;
        overflow-wrap: anywhere;
        box-decoration-break: clone;
        -webkit-box-decoration-break: clone;
    }
    .prose :global(blockquote) {
        margin: 0.9em 0;
        padding: 2px 0 2px 14px;
        border-left: 3px solid var(--line-strong);
        color: var(--ink-2);
    }
    .prose :global(hr) {
        border: 0;
        border-top: 1px solid var(--line);
        margin: 1.4em 0;
    }
    .prose :global(table) {
        display: block;
        overflow-x: auto;
        border-collapse: collapse;
        font-size: var(--text-m);
    }
    .prose :global(th),
    .prose :global(td) {
        padding: 5px 10px 5px 0;
        border-bottom: 1px solid var(--line);
        text-align: left;
        vertical-align: top;
    }
    .prose :global(th) {
        color: var(--ink-2);
        font-weight: 600;
    }
    .prose :global(img) {
        max-width: 100%;
        height: auto;
    }
    .prose :global(.picture) {
        color: var(--ink-3);
        font-style: italic;
    }

    .prose :global(.fence) {
        border: 1px solid var(--line);
        border-radius: 7px;
        background: var(--paper);
        overflow: hidden;
    }
    .prose :global(.fence pre) {
        padding: 9px 12px;
        overflow-x: auto;
        line-height: 1.55;
    }
    .prose :global(.fence pre:focus-visible) {
        outline-offset: -2px;
    }
    .prose :global(.fence code) {
        white-space: pre;
        tab-size: 4;
    }
    .prose :global(.wraps code) {
        display: block;
        text-indent: 2ch hanging each-line; /* shows where a command begins */
        white-space: pre-wrap;
        overflow-wrap: anywhere;
    }
    .prose :global(.wraps .word) {
        text-indent: 0;
    }
    .prose :global(.fence[data-fence="output"]) {
        background: var(--sunken);
        color: var(--ink-2);
    }
    .prose :global(.fence + .fence[data-fence="output"]) {
        margin-top: 4px;
    }
    .prose :global(.fence summary) {
        padding: 5px 12px;
        color: var(--ink-3);
        font-size: var(--text-s);
        cursor: pointer;
        outline-offset: -2px;
    }
    .prose :global(.fence details:not([open]) summary) {
        color: var(--accent);
    }
    .prose :global(.fence details pre) {
        padding-top: 0;
    }
    .prose :global(.fence figcaption) {
        display: flex;
        align-items: center;
        gap: 4px;
        min-height: 32px;
        padding: 3px 4px 3px 12px;
        border-bottom: 1px solid var(--line);
        background: var(--chrome);
    }
    .prose :global(.fence-name) {
        flex: 1;
        min-width: 0;
        overflow: hidden;
        color: var(--ink-3);
        font: var(--text-xs) var(--mono);
        text-overflow: ellipsis;
        white-space: nowrap;
    }
    .prose :global(.fence[data-fence="run"] .fence-name),
    .prose :global(.fence[data-fence="browser"] .fence-name),
    .prose :global(.fence[data-fence="copy"] .fence-name) {
        font-family: var(--sans);
    }
    .prose :global(.fence-button) {
        min-height: 25px;
        padding: 1px 9px;
        border: 1px solid transparent;
        border-radius: var(--radius);
        background: none;
        color: var(--ink-3);
        font-size: var(--text-s);
        font-weight: 500;
        cursor: pointer;
    }
    .prose :global(.fence-button:hover) {
        background: var(--hover);
        color: var(--ink);
    }
    .prose :global(.fence-button.primary) {
        border-color: var(--line-strong);
        background: var(--paper);
        color: var(--accent);
    }
    .prose :global(.fence-button.primary:hover) {
        border-color: var(--accent);
        background: var(--accent-soft);
    }
    @media (pointer: coarse) {
        .prose :global(.fence-button) {
            min-height: 34px;
            padding: 4px 14px;
        }
    }
</style>
