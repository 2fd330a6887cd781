<script lang="ts">
    import Search from "@lucide/svelte/icons/search";
    import Share from "@lucide/svelte/icons/share-2";
    import { t } from "../../../shared/i18n/translate";
    import { getClassSlots } from "../class/slots";
    import { oneByOne } from "../common/one-by-one.svelte";
    import { getWorkbench } from "../context";
    import TimeLeft from "../lesson/timer/TimeLeft.svelte";
    import OfflineButton from "../offline/OfflineButton.svelte";
    import LanguageButton from "../translation/LanguageButton.svelte";
    import CourseMenu from "./CourseMenu.svelte";
    import HelpButton from "./HelpButton.svelte";
    import Mark from "./Mark.svelte";
    import ResetMenu from "./ResetMenu.svelte";
    import SideButton from "./SideButton.svelte";
    import StepsMenu from "./StepsMenu.svelte";
    import ThemeButton from "./ThemeButton.svelte";

    const workbench = getWorkbench();
    const inClass = getClassSlots();
    const { settings, startPage } = workbench;
    const menus = oneByOne(3);
</script>

{#snippet brand()}<Mark /><span class="name">Drydock</span>{/snippet}

<header class="header">
    {#if startPage}
        <a class="brand" href="#/" aria-label={t("Drydock: all courses")}>{@render brand()}</a>
    {:else}
        <span class="brand">{@render brand()}</span>
    {/if}
    {#if menus.made > 0}<CourseMenu />{/if}
    <span class="space"></span>
    {#if menus.made > 1 && !workbench.playground}<StepsMenu />{/if}
    <div class="tools">
        {#if workbench.lesson.timer}<TimeLeft timer={workbench.lesson.timer} />{/if}
        {#if inClass}<inClass.Tools />{/if}
        {#if startPage && !workbench.panes.narrow}
            <button
                class="icon-button"
                aria-label={t("Search the lessons")}
                title={t("Search the lessons (/)")}
                onclick={() => (startPage.search.shown = true)}><Search size={17} /></button
            >
        {/if}
        {#if workbench.canShare && !workbench.panes.narrow}
            <button
                class="icon-button"
                aria-label={t("Share")}
                title={t("Share a link")}
                onclick={() => (workbench.shareShown = true)}><Share size={17} /></button
            >
        {/if}
        {#if menus.made > 2}<ResetMenu />{/if}
        {#if !workbench.panes.narrow}
            <OfflineButton />
            <SideButton />
        {/if}
        <LanguageButton />
        <ThemeButton {settings} />
        <HelpButton />
    </div>
</header>

<style>
    .header {
        display: flex;
        align-items: center;
        gap: 14px;
        height: 46px;
        flex: none;
        padding: 0 10px 0 14px;
        border-bottom: 1px solid var(--line);
        background: var(--chrome);
    }
    .brand {
        display: flex;
        align-items: center;
        gap: 8px;
        min-width: 24px;
        min-height: 24px;
        color: inherit;
        text-decoration: none;
        font-size: 15px;
        font-weight: 650;
        letter-spacing: -0.01em;
    }
    .space {
        flex: 1;
    }
    .tools {
        display: flex;
        align-items: center;
        gap: 2px;
    }
    @media (max-width: 799px) {
        .header {
            gap: 8px;
            padding: 0 6px 0 12px;
        }
        .name {
            display: none;
        }
    }
    @media (max-width: 379px) {
        .header {
            flex-wrap: wrap;
            row-gap: 0;
            height: auto;
            padding-block: 4px;
        }
        .header :global(.course-trigger) {
            flex: 1 1 56px;
        }
    }
</style>
