<script lang="ts">
    import { onMount, untrack } from "svelte";
    import { msg, sentences } from "../../../shared/i18n/message";
    import { t, translate } from "../../../shared/i18n/translate";
    import { parsePageAddress, type PageAddress } from "../routes/address";
    import { getClassSlots } from "../class/slots";
    import type { Settings } from "../common/settings.svelte";
    import Later from "../common/Later.svelte";
    import { Watched } from "../common/watched.svelte";
    import type { LessonSearch } from "../search/lesson-search.svelte";
    import type { CourseList } from "./course-list";
    import CoursePage from "./CoursePage.svelte";
    import PageFrame from "./PageFrame.svelte";
    import StartPage from "./StartPage.svelte";

    /** The pages outside the lessons, by the page's address. Their links lead to lessons by the address, too. */
    let { list, search, settings }: { list: CourseList; search: LessonSearch; settings: Settings } = $props();
    const inClass = getClassSlots();
    const watched = untrack(() => new Watched(list));
    let address = $state.raw<PageAddress>(parsePageAddress(location.hash) ?? { page: "start" });
    const wanted = $derived("course" in address ? address : undefined);
    const course = $derived(wanted && watched.state.courses.find(({ id }) => id === wanted.course));
    const TITLES = {
        record: msg("Your results"),
        practice: msg("Practice", undefined, "page"),
        glossary: msg("Glossary"),
        handout: msg("Handout"),
    };
    const title = $derived(
        !wanted
            ? t("Courses")
            : wanted.page === "course"
              ? (course?.title ?? t("Course"))
              : translate(TITLES[wanted.page]),
    );
    const loaders = {
        check: () => import("../device-check/CheckPage.svelte"),
        practice: () => import("../practice/PracticePage.svelte"),
        record: () => import("./RecordPage.svelte"),
        glossary: () => import("../glossary/GlossaryPage.svelte"),
        handout: () => import("../print/HandoutPage.svelte"),
    };

    function follow(): void {
        const next = parsePageAddress(location.hash);
        if (!next) return; // a lesson, which others open
        address = next;
        void list.load(); // the student may have passed something meanwhile
    }
    onMount(() => void list.load());
    $effect(() => {
        const others: Record<string, string> = {
            exam: t("Exam"),
            check: t("Check your device"),
            review: t("Review", undefined, "page"),
        };
        document.title = `${others[address.page] ?? title} · Drydock`;
    });
</script>

<svelte:window onhashchange={follow} />

<PageFrame {search} {settings} inCourse={wanted && course}>
    {#key address}
        {#if inClass && address.page === "exam"}<inClass.Exam id={address.exam} />
        {:else if address.page === "check"}
            <Later load={loaders.check} props={{ listed: watched.state }} />
        {:else if address.page === "review"}<Later
                load={() => import("../review/ReviewPage.svelte")}
                props={{ list }}
            />
        {:else if !wanted}<StartPage {list} onchange={() => search.forget()} />
        {:else if course && wanted.page === "course"}<CoursePage {course} last={watched.state.last} />
        {:else if course && wanted.page === "practice"}<Later load={loaders.practice} props={{ course }} />
        {:else if course && "at" in wanted && list.content}
            <Later load={loaders[wanted.page]} props={{ course, texts: list.content, at: wanted.at }} />
        {:else if course}<Later load={loaders.record} props={{ course, handIns: list.handIns }} />
        {:else if watched.state.loading}<p class="note" role="status">{t("Loading the course…")}</p>
        {:else}
            <h1>{t("Course not found")}</h1>
            {#each watched.state.troubles as { message, advice }, index (index)}<p role="alert">
                    {translate(sentences(message, advice))}
                </p>{/each}
            <p><a href="#/">{t("All courses")}</a></p>
        {/if}
    {/key}
</PageFrame>

<style>
    .note {
        color: var(--ink-3);
    }
    h1 {
        font-size: var(--text-xl);
    }
</style>
