<script lang="ts">
    import { t } from "../../../shared/i18n/translate";
    import { msg } from "../../../shared/i18n/message";
    import type { CourseOnShow, CourseTexts } from "../course-pages/course-list";
    import Loaded from "../course-pages/Loaded.svelte";
    import { addressOfPage } from "../routes/address";
    import TermList from "./TermList.svelte";

    /** `at`: the id of the term to show. */
    let { course, texts, at }: { course: CourseOnShow; texts: CourseTexts; at: string | undefined } = $props();
    // the course is a new object whenever progress is read
    const id = $derived(course.id);
    const hasGlossary = $derived(course.glossary);

    function arrive(page: HTMLElement): void {
        const term = at === undefined ? null : page.querySelector<HTMLElement>(`[data-defines="${at}"]`);
        term?.setAttribute("aria-current", "true");
        term?.scrollIntoView({ block: "center" });
        (term ?? page.querySelector("h1"))?.focus();
    }
</script>

{#key id}<Loaded
        waiting={msg("Loading the glossary…")}
        failed={msg("Could not load the glossary")}
        load={async () => (hasGlossary ? texts.glossary(id) : [])}
    >
        {#snippet children(terms)}
            <div class="glossary" {@attach arrive}>
                <h1 tabindex="-1">{t("Glossary")}</h1>
                {#if terms.length === 0}<p>{t("This course has no glossary.")}</p>
                {:else}
                    <TermList {terms} lang={course.language} addressOf={term => addressOfPage("glossary", id, term)} />
                {/if}
            </div>
        {/snippet}
    </Loaded>{/key}

<style>
    .glossary {
        max-width: 820px;
        margin: 0 auto;
        font-size: var(--text-prose);
        line-height: 1.55;
    }
    h1 {
        margin-bottom: 18px;
        font-size: 26px;
    }
    .glossary :global([aria-current]) {
        background: var(--accent-soft);
        box-shadow:
            -8px 0 var(--accent-soft),
            8px 0 var(--accent-soft);
        outline: none;
    }
</style>
