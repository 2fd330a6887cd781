<script lang="ts">
    import { Dialog } from "bits-ui";
    import Search from "@lucide/svelte/icons/search";
    import { textWithAdviceOf } from "../../../shared/errors";
    import { t, translate } from "../../../shared/i18n/translate";
    import { courseOf, isGlossary } from "../../../course/format/lesson-address";
    import { addressOf, addressOfPage } from "../routes/address";
    import type { LessonSearch } from "./lesson-search.svelte";
    import { marked } from "./marked";

    let { search }: { search: LessonSearch } = $props();
    const { found, problem, ready } = $derived(search);
    const asked = $derived(search.query.trim() !== "");
    let field = $state<HTMLInputElement>();
    let list = $state<HTMLElement>();
    /** A result was opened, whose heading gets the focus; otherwise it goes back to where it was. */
    let led = false;

    /** Up and down go through the field and the results; Enter in the field opens the first. */
    function onKey(event: KeyboardEvent): void {
        const stops = [field, ...(list?.querySelectorAll("a") ?? [])];
        const at = stops.indexOf(document.activeElement as HTMLInputElement);
        if (event.key === "Enter" && at === 0) (stops[1] as HTMLAnchorElement | undefined)?.click();
        else if (event.key === "ArrowDown") stops[Math.min(at + 1, stops.length - 1)]?.focus();
        else if (event.key === "ArrowUp") stops[Math.max(at - 1, 0)]?.focus();
        else return;
        event.preventDefault();
    }
</script>

{#snippet words(
    text: string,
    terms: string[],
)}{#each marked(text, terms) as piece, index (index)}{#if index % 2 === 1}<mark>{piece}</mark
            >{:else}{piece}{/if}{/each}{/snippet}

<Dialog.Root bind:open={() => search.shown, shown => (search.shown = shown)}>
    <Dialog.Portal>
        <Dialog.Overlay class="dialog-backdrop" />
        <Dialog.Content
            class="dialog search-dialog"
            preventScroll={false}
            onkeydown={onKey}
            onCloseAutoFocus={event => {
                if (led) event.preventDefault();
                led = false;
            }}
            onOpenAutoFocus={event => {
                event.preventDefault();
                field?.focus();
                field?.select();
            }}
        >
            <Dialog.Title class="visually-hidden">{t("Search the lessons")}</Dialog.Title>
            <div class="field">
                <Search size={16} aria-hidden="true" />
                <input
                    bind:this={field}
                    bind:value={search.query}
                    type="search"
                    placeholder={t("Search lessons, commands and terms")}
                    aria-label={t("Search the lessons")}
                    autocomplete="off"
                    spellcheck="false"
                />
                <Dialog.Close class="button quiet">{t("Close")}</Dialog.Close>
            </div>
            {#if problem}
                <p class="note" role="alert">{translate(textWithAdviceOf(problem))}</p>
            {:else}
                <p class={found.length > 0 ? "visually-hidden" : "note"} role="status">
                    {#if !asked}{t("Type a word or its first letters: “volume”, “docker exec”, “port”.")}
                    {:else if !ready}{t("Loading the lessons…")}
                    {:else if found.length === 0}{t("No results for “{query}”. Try fewer or different words.", {
                            query: search.query.trim(),
                        })}
                    {:else}{t("{count, plural, one {# result} other {# results}}", { count: found.length })}{/if}
                </p>
            {/if}
            {#if found.length > 0}
                <ul bind:this={list}>
                    {#each found as { lesson, step, title, of, excerpt, command, words: terms } (`${lesson}#${step}`)}
                        {@const course = search.courseTitleOf(lesson)}
                        <li>
                            <a
                                href={isGlossary(lesson)
                                    ? addressOfPage("glossary", courseOf(lesson), step)
                                    : addressOf(lesson, step)}
                                onclick={() => {
                                    led = true;
                                    search.shown = false;
                                }}
                            >
                                <span class="title">{@render words(title, terms)}</span>
                                <span class="of"
                                    >{isGlossary(lesson) ? t("Glossary") : step === undefined ? t("Lesson") : of}</span
                                >
                                {#if course !== undefined}<span class="course">{course}</span>{/if}
                                <span class="excerpt" class:command translate={command ? "no" : "yes"}
                                    >{@render words(excerpt, terms)}</span
                                >
                            </a>
                        </li>
                    {/each}
                </ul>
            {/if}
        </Dialog.Content>
    </Dialog.Portal>
</Dialog.Root>

<style>
    :global(.search-dialog) {
        top: min(14%, 120px) !important;
        width: min(640px, calc(100vw - 24px)) !important;
        max-height: min(640px, 76%) !important;
        translate: -50% 0 !important;
    }
    .field {
        display: flex;
        align-items: center;
        gap: 10px;
        flex: none;
        padding: 8px 8px 8px 16px;
        border-bottom: 1px solid var(--line);
        color: var(--ink-3);
    }
    input {
        flex: 1;
        min-width: 0;
        height: 34px;
        border: 0;
        outline: none;
        background: none;
        color: var(--ink);
        font-size: var(--text-prose);
    }
    input::placeholder {
        color: var(--ink-3);
        opacity: 1;
    }
    input::-webkit-search-cancel-button {
        display: none;
    }
    .note {
        padding: 16px;
        color: var(--ink-3);
    }
    ul {
        padding: 6px;
        overflow-y: auto;
        list-style: none;
    }
    a {
        display: grid;
        grid-template-columns: 1fr auto;
        gap: 1px 12px;
        align-items: baseline;
        padding: 7px 10px;
        border-radius: var(--radius);
        color: var(--ink);
        text-decoration: none;
    }
    a:hover {
        background: var(--hover);
        color: var(--ink);
    }
    a:focus-visible {
        outline-offset: -2px;
        background: var(--accent-soft);
    }
    .title {
        min-width: 0;
        font-weight: 500;
        overflow-wrap: anywhere;
    }
    .of {
        max-width: 240px;
        overflow: hidden;
        color: var(--ink-3);
        font-size: var(--text-s);
        text-overflow: ellipsis;
        white-space: nowrap;
    }
    .course {
        grid-column: 1 / -1;
        color: var(--ink-3);
        font-size: var(--text-s);
    }
    .excerpt {
        grid-column: 1 / -1;
        min-width: 0;
        color: var(--ink-2);
        font-size: var(--text-s);
        overflow-wrap: anywhere;
    }
    .command {
        font-family: var(--mono);
        font-size: 12px;
    }
    mark {
        background: none;
        color: var(--accent);
        font-weight: 600;
    }
</style>
