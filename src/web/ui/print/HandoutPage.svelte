<script lang="ts">
    import Printer from "@lucide/svelte/icons/printer";
    import { lessonTranslations } from "../translation/lesson-translations.svelte";
    import { t } from "../../../shared/i18n/translate";
    import { msg } from "../../../shared/i18n/message";
    import type { Lesson } from "../../../course/format/lesson";
    import { isExamCourse } from "../../../course/format/lesson-address";
    import { cheatSheetOf } from "../../../course/format/recap/cheat-sheet";
    import type { CourseOnShow, CourseTexts } from "../course-pages/course-list";
    import Loaded from "../course-pages/Loaded.svelte";
    import TermList from "../glossary/TermList.svelte";
    import { addressOfPage } from "../routes/address";
    import CheatSheet from "./CheatSheet.svelte";
    import PrintedLesson from "./PrintedLesson.svelte";

    /** A part on paper: its lessons, their terms, and a cheat sheet. `at`: the part's id. */
    let { course, texts, at }: { course: CourseOnShow; texts: CourseTexts; at: string | undefined } = $props();
    const part = $derived(isExamCourse(course.id) ? undefined : course.parts.find(({ id }) => id === at));
    // as one text, since the course is a new object whenever progress is read
    const ids = $derived(part?.lessons.map(({ id }) => id).join(" ") ?? "");
    let sheetOnly = $state(false);

    async function load(): Promise<Lesson[]> {
        const lessons = await Promise.all(
            ids
                .split(" ")
                .filter(Boolean)
                .map(id => texts.lesson(id)),
        );
        // a timed lesson shows its steps only when the clock runs
        return lessons.filter(({ timed }) => !timed);
    }

    const termsOf = (lessons: Lesson[]) => [
        ...new Map(lessons.flatMap(({ terms }) => terms ?? []).map(term => [term.id, term])).values(),
    ];
    const focus = (heading: HTMLElement) => heading.focus();
</script>

{#if !part}
    <h1 tabindex="-1" {@attach focus}>{t("This course has no such part")}</h1>
    <p><a href={addressOfPage("course", course.id)}>{t("Course overview")}</a></p>
{:else}
    {#key ids}<Loaded waiting={msg("Loading the handout…")} failed={msg("Could not load the handout")} {load}>
            {#snippet children(sources: Lesson[])}
                {@const lessons = sources.map(lesson => lessonTranslations.shown(lesson))}
                {@const commands = cheatSheetOf(lessons, part.cheatSheet)}
                {@const terms = termsOf(lessons)}
                <div class="handout">
                    <div class="tools">
                        <button class="button primary" onclick={() => print()}
                            ><Printer size={14} aria-hidden="true" />{t("Print")}</button
                        >
                        {#if commands.length > 0}
                            <label><input type="checkbox" bind:checked={sheetOnly} />{t("Only the cheat sheet")}</label>
                        {/if}
                    </div>
                    {#if !sheetOnly}
                        <header lang={course.language}>
                            <p>{course.title}</p>
                            <h1 tabindex="-1" {@attach focus}>{part.title}</h1>
                            <p>{part.summary}</p>
                            <ol>
                                {#each lessons as { id, title } (id)}<li>{title}</li>{/each}
                            </ol>
                        </header>
                        {#each sources as lesson (lesson.id)}
                            <div class="sheets">
                                <PrintedLesson {lesson} picture={path => texts.picture(lesson.id, path)} />
                            </div>
                        {/each}
                        {#if terms.length > 0}
                            <section class="sheets terms">
                                <h1>{t("Glossary")}</h1>
                                <TermList {terms} lang={course.language} />
                            </section>
                        {/if}
                    {/if}
                    {#if commands.length > 0}
                        <div class="sheets"><CheatSheet title={part.title} lang={course.language} {commands} /></div>
                    {/if}
                </div>
            {/snippet}
        </Loaded>{/key}
{/if}

<style>
    .handout {
        max-width: 760px;
        margin: 0 auto;
        overflow-wrap: break-word;
    }
    .tools,
    label {
        display: flex;
        align-items: center;
        gap: 6px;
    }
    .tools {
        gap: 16px;
        margin-bottom: 24px;
    }
    h1 {
        font-size: 20pt;
    }
    header {
        display: grid;
        gap: 6px;
        color: var(--ink-2);
        font-size: 11pt;
    }
    header h1 {
        color: var(--ink);
        font-size: 26pt;
    }
    .sheets {
        margin-top: 32px;
        padding-top: 28px;
        border-top: 1px solid var(--line-strong);
    }
    .terms {
        font-size: 10pt;
    }
    .terms h1 {
        margin-bottom: 12px;
    }
    @page handout {
        margin: 16mm;
        @bottom-center {
            content: counter(page);
            font: 9pt sans-serif;
        }
    }
    @media print {
        .handout {
            page: handout;
            max-width: none;
        }
        .tools {
            display: none;
        }
        .sheets:not(header + *) {
            margin: 0;
            padding: 0;
            border: 0;
        }
        .sheets + .sheets {
            break-before: page;
        }
    }
</style>
