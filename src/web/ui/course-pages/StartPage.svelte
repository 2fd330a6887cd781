<script lang="ts">
    import FolderOpen from "@lucide/svelte/icons/folder-open";
    import { hasOpenedLinks } from "../../../shared/browser/profile";
    import { msg, sentences } from "../../../shared/i18n/message";
    import { t, translate } from "../../../shared/i18n/translate";
    import Later from "../common/Later.svelte";
    import ManualLinks from "../common/ManualLinks.svelte";
    import { onMount, untrack } from "svelte";
    import { getClassSlots } from "../class/slots";
    import { Watched } from "../common/watched.svelte";
    import { CHECK_ADDRESS, STUDIO_ADDRESS } from "../routes/address";
    import CourseCard from "./CourseCard.svelte";
    import type { CourseList } from "./course-list";
    import GoOn from "./Continue.svelte";
    import PlaygroundRow from "./PlaygroundRow.svelte";
    import { lessonsOf, lessonToGoOn } from "./way";
    import Rich from "../translation/Rich.svelte";

    /** Lists the courses, and leads back to where the student was. `onchange`: a course was opened or removed. */
    let { list, onchange }: { list: CourseList; onchange: () => void } = $props();
    const inClass = getClassSlots();
    const watched = untrack(() => new Watched(list));
    const { courses, troubles, loading, told, last } = $derived(watched.state);
    const present = $derived(courses.find(course => lessonsOf(course).some(lesson => lesson.id === last)));
    const next = $derived(present && lessonToGoOn(present, last));
    const goesOn = $derived(next !== undefined && !next.finished);
    const hasFinished = $derived(courses.flatMap(lessonsOf).some(lesson => lesson.finished));
    let heading: HTMLElement;
    let chooser: HTMLInputElement;
    let dragging = $state(false);

    function drop(event: DragEvent): void {
        event.preventDefault();
        dragging = false;
        const file = event.dataTransfer?.files[0];
        if (file) void list.open(file).then(onchange);
    }
    onMount(() => heading.focus());
</script>

<svelte:window
    ondragover={(event: DragEvent) => {
        event.preventDefault();
        dragging = true;
    }}
    ondragleave={(event: DragEvent) => {
        if (event.relatedTarget === null) dragging = false;
    }}
    ondrop={drop}
/>

{#snippet review()}
    {#if list.content}<Later load={() => import("../review/ReviewOffer.svelte")} props={{ list }} />{/if}
{/snippet}

<div class="start">
    <h1 tabindex="-1" bind:this={heading}>{t("Courses")}</h1>
    <p class="needs">
        <Rich
            text={msg(
                "You need only a current browser: there is nothing to install. <link>Check your device</link> to see which lessons it can run.",
            )}>{#snippet link(text)}<a href={CHECK_ADDRESS}>{text}</a>{/snippet}</Rich
        >
    </p>
    {#if inClass}<inClass.Card />{/if}
    {#each troubles as { message, advice }, index (index)}
        <p class="trouble" role="alert">{translate(sentences(message, advice))}</p>
    {/each}
    {#if present && next && goesOn}
        <GoOn
            course={present}
            lesson={next}
            heading={next.id === last ? t("Continue where you left off") : t("Continue with the next lesson")}
        />
    {/if}
    {#if hasFinished}{@render review()}{/if}
    {#each courses as course (course.id ?? "")}
        {#snippet tools()}
            {#if course.kept && course.id !== undefined}
                <button
                    class="button"
                    aria-label={t("Remove {name}", { name: course.title })}
                    onclick={() => {
                        void list.remove(course.id!).then(onchange);
                        heading.focus();
                    }}>{t("Remove")}</button
                >
            {/if}
        {/snippet}
        <CourseCard {course} here={goesOn && course === present} {tools} />
    {:else}
        {#if loading}<p class="loading" role="status">{t("Loading the courses…")}</p>{/if}
    {/each}
    {#if !hasFinished && !loading}{@render review()}{/if}
    <PlaygroundRow published={list.playgrounds} />
    {#if hasOpenedLinks()}<Later load={() => import("../links/OpenedLinks.svelte")} />{/if}
    <section class="open" class:dragging aria-label={t("Open a course")}>
        <input
            bind:this={chooser}
            type="file"
            hidden
            aria-label={t("A packed course")}
            accept=".drydock"
            onchange={() => {
                const [file] = chooser.files ?? [];
                if (file) void list.open(file).then(onchange);
                chooser.value = "";
            }}
        />
        <button class="button" onclick={() => chooser.click()}
            ><FolderOpen size={15} aria-hidden="true" /> {t("Open a course file")}</button
        >
        <p>
            <Rich
                text={msg(
                    "Were you given a course as a file (<code>.drydock</code>)? Choose it, or drop it on this page. It stays in this browser, and its programs run only in the lesson's machine.",
                )}>{#snippet code(text)}<code>{text}</code>{/snippet}</Rich
            >
        </p>
    </section>
    <p class="open">
        <span
            ><Rich text={msg("Do you teach? <link>Write a lesson in the studio</link>.")}
                >{#snippet link(text)}<a href={STUDIO_ADDRESS}>{text}</a>{/snippet}</Rich
            ></span
        >
    </p>
    <ManualLinks />
    <p class="visually-hidden" role="status">{translate(told)}</p>
</div>

<style>
    .start {
        display: grid;
        gap: 18px;
        max-width: 820px;
        margin: 0 auto;
    }
    .start > :global(*) {
        min-width: 0;
    }
    h1 {
        font-size: var(--text-xl);
    }
    .needs {
        margin-top: -10px;
        color: var(--ink-2);
        font-size: var(--text-prose);
    }
    .trouble {
        padding: 10px 14px;
        border-radius: var(--radius);
        background: var(--fail-soft);
        color: var(--ink);
    }
    .open {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 10px 16px;
        padding: 14px 0;
        border-top: 1px solid var(--line);
        color: var(--ink-3);
        font-size: var(--text-s);
    }
    .open p {
        flex: 1 1 320px;
    }
    .dragging {
        box-shadow: 0 0 0 3px var(--accent);
        border-radius: var(--radius);
    }
    .loading {
        color: var(--ink-3);
    }
</style>
