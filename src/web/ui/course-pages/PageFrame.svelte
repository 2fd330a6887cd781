<script lang="ts">
    import Search from "@lucide/svelte/icons/search";
    import type { Snippet } from "svelte";
    import { openedLinkId } from "../../../shared/browser/profile";
    import { t } from "../../../shared/i18n/translate";
    import { addressOfPage } from "../routes/address";
    import { getClassSlots } from "../class/slots";
    import Later from "../common/Later.svelte";
    import type { Settings } from "../common/settings.svelte";
    import Mark from "../header/Mark.svelte";
    import ThemeButton from "../header/ThemeButton.svelte";
    import OfflineButton from "../offline/OfflineButton.svelte";
    import type { LessonSearch } from "../search/lesson-search.svelte";
    import SearchDialog from "../search/SearchDialog.svelte";
    import { searchKey } from "../search/search-key";
    import LanguageButton from "../translation/LanguageButton.svelte";
    import type { CourseOnShow } from "./course-list";

    /** What the pages outside the lessons have in common. `inCourse`: the course that the page belongs to. */
    let {
        search,
        settings,
        inCourse,
        children,
    }: { search: LessonSearch; settings: Settings; inCourse: CourseOnShow | undefined; children: Snippet } = $props();
    const inClass = getClassSlots();
</script>

<svelte:window
    onkeydown={event => {
        if (!settings.screenReader && searchKey(event)) search.shown = true;
    }}
/>

<div class="page">
    <header>
        <a class="brand" href="#/" aria-label={t("Drydock: all courses")}><Mark /><span>Drydock</span></a>
        {#if inCourse}
            <span class="slash" aria-hidden="true">/</span>
            <a class="course" href={addressOfPage("course", inCourse.id)} lang={inCourse.language}>{inCourse.title}</a>
        {/if}
        <span class="space"></span>
        {#if inClass}<inClass.Tools />{/if}
        <button class="button search" onclick={() => (search.shown = true)} aria-keyshortcuts="/">
            <Search size={14} aria-hidden="true" /><span>{t("Search", undefined, "button")}</span>
            <kbd aria-hidden="true">/</kbd>
        </button>
        <OfflineButton />
        <LanguageButton />
        <ThemeButton {settings} />
    </header>
    {#if openedLinkId()}<Later load={() => import("../links/LinkStrip.svelte")} />{/if}
    {#if inClass}<inClass.Strip />{/if}
    <main>{@render children()}</main>
</div>
<SearchDialog {search} />

<style>
    .page {
        height: 100%;
        overflow-y: auto;
        background: var(--paper);
        color: var(--ink);
        scrollbar-gutter: stable;
        scroll-padding-top: 54px; /* or the header would cover the focus */
    }
    header {
        position: sticky;
        z-index: 5;
        top: 0;
        display: flex;
        align-items: center;
        gap: 8px;
        height: 46px;
        padding: 0 10px 0 14px;
        border-bottom: 1px solid var(--line);
        background: var(--chrome);
    }
    header a {
        color: var(--ink);
        text-decoration: none;
    }
    header a:hover {
        color: var(--accent-strong);
    }
    .brand {
        display: flex;
        align-items: center;
        gap: 8px;
        font-size: 15px;
        font-weight: 650;
        letter-spacing: -0.01em;
    }
    .slash {
        color: var(--line-strong);
    }
    .course {
        min-width: 0;
        overflow: hidden;
        font-weight: 500;
        text-overflow: ellipsis;
        white-space: nowrap;
    }
    .space {
        flex: 1;
    }
    .search {
        color: var(--ink-2);
        font-weight: 400;
    }
    main {
        max-width: 1120px;
        margin: 0 auto;
        padding: 32px 24px 64px;
    }
    main :global(h1) {
        letter-spacing: -0.012em;
    }
    /* headings get the focus so that a screen reader begins there; nobody can press them */
    main :global(h1:focus-visible) {
        outline: none;
    }
    @media (max-width: 799px) {
        main {
            padding: 20px 14px 40px;
        }
        .search kbd {
            display: none;
        }
    }
    @media (max-width: 519px) {
        header {
            gap: 2px;
        }
        /* the icon is enough, and screen readers keep the name */
        .search span {
            position: absolute;
            width: 1px;
            height: 1px;
            overflow: hidden;
            clip-path: inset(50%);
        }
        .brand span {
            display: none;
        }
    }
    @media print {
        header {
            display: none;
        }
        .page {
            height: auto;
            overflow: visible;
        }
        main {
            max-width: none;
            padding: 0;
        }
    }
</style>
